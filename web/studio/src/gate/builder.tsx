// The gate builder: the rule reads as a sentence, and beside it stands how many wallets would pass.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { t } from '../lang';
import type { Gate } from '../types';
import { useUnsaved } from '../saving/unsaved';
import { Answer } from './answer';
import { Conditions } from './conditions';
import { useCount } from './count';
import { FindPass } from './find';
import { People } from './people';
import { type Condition, condition, type Rules, write } from './rules';
import { PassTerms } from './terms';
import { TryWallet } from './try';

interface Editing {
  rules: Rules;
  /** What was saved last. The origin may store it in another spelling. */
  saved: Gate | undefined;
  save: (gate: Gate) => void;
  edited: () => void;
  discarded: () => void;
  busy: boolean;
  /** Shown below the heading. */
  children: ComponentChildren;
}

export function Builder({ rules: before, saved, save, edited, discarded, busy, children }: Editing): JSX.Element {
  const [rules, setDraft] = useState(before);
  const setRules = (next: Rules): void => {
    setDraft(next);
    edited();
  };
  const discard = (): void => {
    setRules(before);
    discarded();
  };
  const [naming, setNaming] = useState(false); // a list of wallets is open, which saving would discard
  const gate = write(rules);
  const count = useCount(rules.open ? undefined : gate);
  const changed = ![write(before), saved ?? write(before)].some((g) => JSON.stringify(g) === JSON.stringify(gate));
  useUnsaved(changed);
  const ways = (next: Condition[][]): void =>
    setRules({ ...rules, open: false, ways: next.filter((w) => w.length > 0) });
  return (
    <>
      <div class="head">
        <div>
          <h1>{t('Who may watch')}</h1>
        </div>
        <div class="buttons">
          {naming && <span class="note">{t('Finish the list of wallets first.')}</span>}
          {changed && !naming && (
            <button type="button" onClick={discard}>
              {t('Discard changes')}
            </button>
          )}
          <button
            type="button"
            class={changed && gate ? 'main' : ''}
            disabled={!changed || !gate || busy || naming}
            onClick={() => gate && save(gate)}
          >
            {changed || naming ? t('Save') : t('Saved')}
          </button>
        </div>
      </div>
      {children}
      <div class="two builder">
        <div class="stack">
          <section>
            <h2>
              {rules.open
                ? t('Everybody with the link may watch')
                : rules.ways.length > 0
                  ? t('A wallet may watch if it')
                  : t('Nobody may watch')}
            </h2>
            {rules.open ? (
              <p class="up2">
                <button type="button" onClick={() => ways([])}>
                  {t('Only people with a pass')}
                </button>
              </p>
            ) : (
              <Conditions ways={rules.ways} count={count} change={ways} />
            )}
            {!rules.open && rules.ways.length === 0 && (
              <p class="up1 soft">{t('Add a pass or wallets, or open the video to everybody.')}</p>
            )}
          </section>
          {!rules.open && (
            <section class="panel">
              <FindPass
                label={t('Add a pass')}
                actions={(c, clear) => (
                  <Join
                    rules={rules}
                    add={c}
                    ways={(next) => {
                      ways(next);
                      clear();
                    }}
                  />
                )}
              />
            </section>
          )}
          {!rules.open && (
            <FinePoints
              rules={rules}
              before={before}
              set={setRules}
              ways={ways}
              naming={naming}
              setNaming={setNaming}
            />
          )}
          <details>
            <summary>{t('The rule as JSON')}</summary>
            <pre class="panel">{gate ? JSON.stringify(gate, null, 2) : ''}</pre>
          </details>
        </div>
        {gate && !rules.open && (
          <aside class="stack">
            <Answer count={count} />
            <TryWallet gate={gate} conditions={rules.ways.flat()} />
          </aside>
        )}
      </div>
    </>
  );
}

const same = (a: Condition, b: Condition): boolean =>
  JSON.stringify([a.kind, a.chain, a.contract.toLowerCase(), a.min, a.ids]) ===
  JSON.stringify([b.kind, b.chain, b.contract.toLowerCase(), b.min, b.ids]);

/** Adds a condition: as another way in, or to all that there are. */
function Join({
  rules,
  add,
  ways,
}: {
  rules: Rules;
  add: Condition;
  ways: (next: Condition[][]) => void;
}): JSX.Element {
  const or = [...rules.ways, [add]];
  const and = rules.ways.map((w) => [...w, add]);
  if (rules.ways.flat().some((c) => same(c, add))) return <span>{t('The rule has this pass already.')}</span>;
  if (rules.ways.length === 0)
    return (
      <button type="button" class="main" onClick={() => ways(or)}>
        {t('Its holders may watch')}
      </button>
    );
  return (
    <>
      <span>{t('Add it to the rules above with')}</span>
      <button type="button" class="main" onClick={() => ways(or)}>
        <b>{t('“or”')}</b> <Would ways={or} />
      </button>
      <button type="button" onClick={() => ways(and)}>
        <b>{t('“and”')}</b> <Would ways={and} />
      </button>
    </>
  );
}

function Would({ ways }: { ways: Condition[][] }): JSX.Element {
  const count = useCount(write({ open: false, ways, settings: {} }));
  return <small>{count && !count.counting ? t('{n} would pass', { n: count.wallets }) : '…'}</small>;
}

function FinePoints({
  rules,
  before,
  set,
  ways,
  naming,
  setNaming,
}: {
  naming: boolean;
  setNaming: (open: boolean) => void;
  rules: Rules;
  before: Rules;
  set: (r: Rules) => void;
  ways: (next: Condition[][]) => void;
}): JSX.Element {
  const { settings } = rules;
  const setting = (name: string, value: unknown): void => {
    const { [name]: _, ...others } = settings;
    set({ ...rules, settings: value ? { ...others, [name]: value } : others });
  };
  const at = rules.ways.findIndex((w) => w.length === 1 && w[0]?.kind === 'allow');
  const name = (wallets: string[]): void => {
    const allow = [condition({ kind: 'allow', wallets })];
    ways(at < 0 ? [...rules.ways, allow] : rules.ways.map((w, i) => (i === at ? allow : w)));
    setNaming(false);
  };
  return (
    <section class="fine">
      <h2>{t('More options')}</h2>
      <PassTerms rules={rules} before={before} set={set} />
      <label class="choice">
        <input
          type="checkbox"
          checked={!!settings.delegates}
          onChange={(e) => setting('delegates', e.currentTarget.checked)}
        />
        <span>
          <b>{t('Passes in a vault count.')}</b>{' '}
          <span class="soft">{t('Careful owners keep their passes in one wallet and sign in with another.')}</span>
        </span>
      </label>
      {naming ? (
        <People
          now={at < 0 ? [] : (rules.ways[at]?.[0]?.wallets ?? [])}
          actions={(wallets) => (
            <>
              <button type="button" class="main" disabled={wallets.length === 0} onClick={() => name(wallets)}>
                {at < 0 ? t('Add to the rule') : t('Update the list')}
              </button>
              <button type="button" onClick={() => setNaming(false)}>
                {t('Cancel')}
              </button>
            </>
          )}
        />
      ) : (
        <p class="buttons up1">
          <button type="button" onClick={() => setNaming(true)}>
            {at < 0 ? t('Add wallets') : t('Edit the wallets')}
          </button>
          <button type="button" class="plain" onClick={() => set({ ...rules, open: true })}>
            {t('Open it to everybody')}
          </button>
        </p>
      )}
    </section>
  );
}
