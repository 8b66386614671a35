// The ways in, with "or" between them and "and" inside.
import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import type { Count } from './count';
import { type Found, nameOf, smallest, useContracts, whole } from './names';
import { type Condition, pointer } from './rules';

export function Conditions({ ways, count, change }: { ways: Condition[][]; count: Count | undefined; change: (ways: Condition[][]) => void }): JSX.Element {
  const found = useContracts(ways.flat());
  let n = 0;
  const set = (way: number, at: number, now?: Condition): void =>
    change(ways.map((w, i) => (i !== way ? w : now ? w.map((c, j) => (j === at ? now : c)) : w.filter((_, j) => j !== at))));
  return (
    <div class="ways">
      {ways.map((way, i) => {
        const name = pointer(ways, i, 0);
        return (
          <Fragment key={name}>
            {i > 0 && <div class="join or">{t('or')}</div>}
            <div class="panel way">
              {way.map((c, j) => {
                const at = pointer(ways, i, j);
                const wallets = count?.rules?.find((r) => r.pointer === at)?.wallets;
                return (
                  <Fragment key={at}>
                    {j > 0 && <div class="join">{t('and')}</div>}
                    <Row c={c} found={found[n++]} wallets={wallets} set={(now) => set(i, j, now)} />
                  </Fragment>
                );
              })}
            </div>
          </Fragment>
        );
      })}
    </div>
  );
}

function Row({ c, found, wallets, set }: { c: Condition; found: Found | undefined; wallets: number | undefined; set: (now?: Condition) => void }): JSX.Element {
  const name = c.kind === 'allow' ? t('your list of {n} wallets', { n: c.wallets.length }) : nameOf(found, c.contract);
  return (
    <div class="rule">
      <p><Sentence c={c} found={found} name={name} set={set} /></p>
      {wallets !== undefined && c.kind !== 'allow' && <span class="count">{t('{n} wallets', { n: wallets })}</span>}
      <button type="button" class="plain flush" aria-label={t('Remove {name}', { name })} onClick={() => set()}>{t('Remove')}</button>
    </div>
  );
}

function Sentence({ c, found, name, set }: { c: Condition; found: Found | undefined; name: string; set: (now: Condition) => void }): JSX.Element {
  const numbers = c.ids.length > 0 && ` ${t('no. {ids}', { ids: c.ids.join(', ') })}`;
  switch (c.kind) {
    case 'allow':
      return <>{t('is on')} <b>{name}</b></>;
    case 'erc4907_user':
      return <>{t('rents')} <b>{name}</b>{numbers}</>;
    case 'erc5643':
      return <>{t('has an active subscription to')} <b>{name}</b>{numbers}</>;
  }
  return <>{t('holds at least')} <Amount c={c} decimals={c.kind === 'erc20' ? found?.decimals : 0} name={name} set={set} /> <b>{name}</b>{numbers}{c.admitsExpired && t(', expired or not')}</>;
}

/** How many, which can be changed in place. */
function Amount({ c, decimals, name, set }: { c: Condition; decimals: number | undefined; name: string; set: (now: Condition) => void }): JSX.Element {
  const [text, setText] = useState<string>();
  const now = whole(c.min, decimals);
  const min = text === undefined ? c.min : smallest(text, decimals);
  const typed = (value: string): void => {
    setText(value);
    const next = smallest(value, decimals);
    if (next !== undefined && next !== c.min) set({ ...c, min: next });
  };
  return (
    <>
      <input
        class="pick" inputmode="decimal" size={Math.max(2, (text ?? now).length)} value={text ?? now} aria-invalid={min === undefined}
        aria-label={t('How many of {name}', { name })} onInput={(e) => typed(e.currentTarget.value)} onBlur={() => setText(undefined)}
      />
      {text && min === undefined && <span class="stop note" role="alert"> {decimals ? t('Enter an amount above 0.') : t('Enter a whole number above 0.')}</span>}
    </>
  );
}
