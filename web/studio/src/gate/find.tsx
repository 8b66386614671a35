// Finds a pass by its address, its page at a marketplace, or its name.
import type { ComponentChildren, JSX } from 'preact';
import { useId, useRef, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { Fault, Ring } from '../ui/bits';
import { sentence } from '../errors';
import { t } from '../lang';
import { type Collection, same } from '../passes/pass';
import { useAct, useLoad } from '../use';
import { awaitNewPass } from './deployed';
import { type Answer, type Found, lookUp, nameOf, remember, smallest } from './names';
import { type Condition, condition, type Kind } from './rules';
import { YourPasses } from './yours';

/** The heading for a problem of the look-up. The origin says the rest. */
function problemTitle(kind: string): string {
  const titles: Record<string, string> = {
    wallet: t('This is a wallet, not a pass'),
    other: t('This contract is not a pass'),
    unreadable: t('This is not the address of a pass'),
    'unknown-chain': t('This pass is on another chain'),
    'no-answer': t('The blockchain does not answer right now'),
  };
  return titles[kind] ?? t('No pass was found');
}

/** What can be done with a condition. `clear` empties the search. */
type Actions = (c: Condition, clear: () => void) => ComponentChildren;

/** A field for the pass, and what was found. `actions` are offered for each. */
export function FindPass({ label, actions }: { label: string; actions: Actions }): JSX.Element {
  const [q, setQ] = useState('');
  const [answer, setAnswer] = useState<Answer>();
  const field = useRef<HTMLInputElement>(null);
  const act = useAct();
  const look = (text: string, chain = 0): void => {
    setAnswer(undefined);
    void act.run(async () => {
      await awaitNewPass(text);
      const a = await lookUp(text, chain);
      a.found?.forEach(remember);
      setAnswer(a);
    });
  };
  const clear = (): void => {
    setQ('');
    setAnswer(undefined);
    field.current?.focus(); // the pressed button is gone
  };
  const found = answer?.found ?? [];
  const problem = answer?.problem;
  return (
    <>
      <form class="find-pass" onSubmit={(e) => { e.preventDefault(); look(q.trim()); }}>
        <label for="pass">{label}</label>
        <input id="pass" ref={field} value={q} required spellcheck={false} autocomplete="off" placeholder={t('For example: Workshop Pass')} onInput={(e) => { setQ(e.currentTarget.value); setAnswer(undefined); }} />
        <button type="submit" disabled={act.busy} class={q && found.length === 0 ? 'main' : ''}>{t('Look it up')}</button>
        <p class="note">{t('Paste its address, the link to one of its items at a marketplace, or its name.')}</p>
      </form>
      <YourPasses pick={(p) => { setQ(''); look(p.contract, p.chain); }} />
      <div role="status">
        {act.busy && <p class="verdict"><Ring is="turn" /> {t('Looking for the pass')}</p>}
        {problem && <>{found.length === 0 && <p class="verdict"><Ring is="no" /> {problemTitle(problem.kind)}</p>}<p class="soft up1">{sentence(problem.detail)}</p></>}
        {found.map((f) => <Card key={`${f.chain} ${f.address}`} found={f} actions={(c) => actions(c, clear)} />)}
      </div>
      <Fault error={act.error} />
    </>
  );
}

/** What is known about a pass, in words. */
function about(f: Found): string {
  const n = Number(f.supply ?? 0);
  const what = f.kind === 'erc20' ? t('A coin') : f.kind === 'erc1155' ? t('Passes of several kinds') : n > 0 ? t('{n} passes, each one numbered', { n }) : t('Numbered passes');
  return f.holders ? t('{what}, with {n} owners', { what, n: f.holders }) : what;
}

const known: Kind[] = ['erc721', 'erc1155', 'erc20'];

function Card({ found: f, actions }: { found: Found; actions: (c: Condition) => ComponentChildren }): JSX.Element {
  const [amount, setAmount] = useState('1');
  // The link to one item may mean that item or its collection, so there is no id until the creator has chosen.
  const item = f.kind === 'erc721' ? f.token_id : undefined;
  const [id, setId] = useState(item ? undefined : f.kind === 'erc1155' ? (f.token_id ?? '') : '');
  const group = useId();
  const coins = f.kind === 'erc20';
  const own = useLoad<{ passes: Collection[] }>('/v1/passes?page_size=200');
  const expires = own.data?.passes.some((p) => same(p.contract, f.address) && p.lasts_seconds);
  const kind = expires ? 'erc5643' : (known.find((k) => k === f.kind) ?? 'erc721');
  const min = coins ? smallest(amount, f.decimals) : '1';
  const ready = min !== undefined && id !== undefined && (f.kind !== 'erc1155' || /^\d+$/.test(id));
  return (
    <div class="found">
      <div class="letter" aria-hidden="true">{[...nameOf(f, f.address)][0]}</div>
      <div>
        <h3>{nameOf(f, f.address)}</h3>
        <p>{about(f)}</p>
        <p class="note">{t('On {chain}', { chain: f.chain_name })} · <span class="mono">{short(f.address)}</span></p>
      </div>
      {coins && <p class="ask"><label for="amount">{t('At least how many?')}</label><input id="amount" inputmode="decimal" value={amount} aria-invalid={min === undefined} onInput={(e) => setAmount(e.currentTarget.value)} /></p>}
      {f.kind === 'erc1155' && <p class="ask"><label for="kind">{t('Which kind? Its number')}</label><input id="kind" inputmode="numeric" value={id} onInput={(e) => setId(e.currentTarget.value)} /></p>}
      {item && (
        <fieldset>
          <legend>{t('This link is about no. {id}. Who may watch?', { id: item })}</legend>
          <label class="choice"><input type="radio" name={group} checked={id === ''} onChange={() => setId('')} /><span>{t('All holders of {name}', { name: nameOf(f, f.address) })}</span></label>
          <label class="choice"><input type="radio" name={group} checked={id === item} onChange={() => setId(item)} /><span>{t('Only the holder of no. {id}', { id: item })}</span></label>
        </fieldset>
      )}
      {ready && !!(own.data || own.error) && <div class="how">{actions(condition({ kind, chain: f.chain, contract: f.address, min, ids: id ? [id] : [] }))}</div>}
    </div>
  );
}
