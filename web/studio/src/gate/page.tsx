// The gate builder: the rule reads as a sentence, and beside it stands how many wallets would pass.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Fault } from '../bits';
import { t } from '../lang';
import { go, to } from '../route';
import type { Gate } from '../types';
import { useAct } from '../use';
import { Answer, TryWallet } from './answer';
import { ChooseWho } from './choose';
import { Conditions } from './conditions';
import { useCount } from './count';
import { FindPass } from './find';
import { People } from './people';
import { type Condition, condition, read, type Rules, write } from './rules';

/** Edits who may watch a video, or all videos of a series. `of` is its title, and `back` its page. `warning` is shown above the rule. */
export function GatePage({ of, back, gate: stored, warning, store }: { of: string; back: string; gate: Gate | undefined; warning?: JSX.Element; store: (gate: Gate) => Promise<unknown> }): JSX.Element {
  const act = useAct();
  const save = (gate: Gate): Promise<boolean> => act.run(() => store(gate));
  const rules = stored && read(stored);
  return (
    <>
      <p class="trail alone"><a href={to('videos')}>{t('Videos')}</a> / <a href={back}>{of}</a></p>
      {warning}
      {!stored ? (
        <div class="first">
          <div class="head"><div><h1>{t('Who may watch?')}</h1></div></div>
          <ChooseWho busy={act.busy} chosen={(gate) => void save(gate).then((done) => done && go(back))} />
          <Fault error={act.error} />
        </div>
      ) : rules ? <Builder key={JSON.stringify(stored)} stored={stored} rules={rules} save={save} busy={act.busy} error={act.error} />
      : <Written gate={stored} />}
    </>
  );
}

/** A rule that is too long for the builder. */
const Written = ({ gate }: { gate: Gate }): JSX.Element => (
  <>
    <div class="head"><div><h1>{t('Who may watch')}</h1><p>{t('This rule is too long to be shown in sentences. Change it with the command line.')}</p></div></div>
    <pre class="panel">{JSON.stringify(gate, null, 2)}</pre>
  </>
);

interface Editing {
  stored: Gate;
  rules: Rules;
  save: (gate: Gate) => Promise<boolean>;
  busy: boolean;
  error: unknown;
}

function Builder({ stored, rules: before, save, busy, error }: Editing): JSX.Element {
  const [rules, setRules] = useState(before);
  const gate = write(rules);
  const count = useCount(rules.open ? undefined : gate);
  const changed = JSON.stringify(gate) !== JSON.stringify(write(read(stored) ?? before));
  const ways = (next: Condition[][]): void => setRules({ ...rules, open: false, ways: next.filter((w) => w.length > 0) });
  return (
    <>
      <div class="head">
        <div><h1>{t('Who may watch')}</h1></div>
        <div class="buttons">
          {changed && <button type="button" onClick={() => setRules(before)}>{t('Undo')}</button>}
          <button type="button" class={changed && gate ? 'main' : ''} disabled={!changed || !gate || busy} onClick={() => gate && void save(gate)}>{changed ? t('Save') : t('Saved')}</button>
        </div>
      </div>
      <Fault error={error} />
      <div class="two builder">
        <div class="stack">
          <section>
            <h2>{rules.open ? t('Everybody with the link may watch') : rules.ways.length > 0 ? t('A wallet may watch if it holds') : t('Nobody may watch')}</h2>
            {rules.open
              ? <p class="up2"><button type="button" onClick={() => ways([])}>{t('Only people with a pass')}</button></p>
              : <Conditions ways={rules.ways} count={count} change={ways} />}
            {!rules.open && rules.ways.length === 0 && <p class="up1 soft">{t('Add a pass or people, or open the video to everybody.')}</p>}
          </section>
          {!rules.open && (
            <section class="panel">
              <FindPass label={t('Add a pass')} actions={(c) => <Join rules={rules} add={c} ways={ways} />} />
            </section>
          )}
          {!rules.open && <FinePoints rules={rules} set={setRules} ways={ways} />}
          <details>
            <summary>{t('The rule as programs read it')}</summary>
            <pre class="panel">{gate ? JSON.stringify(gate, null, 2) : ''}</pre>
          </details>
        </div>
        {gate && !rules.open && (
          <aside class="stack">
            <Answer count={count} />
            <TryWallet gate={gate} />
          </aside>
        )}
      </div>
    </>
  );
}

/** Adds a condition: as another way in, or to all that there are. */
function Join({ rules, add, ways }: { rules: Rules; add: Condition; ways: (next: Condition[][]) => void }): JSX.Element {
  const or = [...rules.ways, [add]];
  const and = rules.ways.map((w) => [...w, add]);
  if (rules.ways.length === 0) return <button type="button" class="main" onClick={() => ways(or)}>{t('Its holders may watch')}</button>;
  return (
    <>
      <span>{t('Add it to the rules above with')}</span>
      <button type="button" class="main" onClick={() => ways(or)}><b>{t('“or”')}</b> <Would ways={or} /></button>
      <button type="button" onClick={() => ways(and)}><b>{t('“and”')}</b> <Would ways={and} /></button>
    </>
  );
}

function Would({ ways }: { ways: Condition[][] }): JSX.Element {
  const count = useCount(write({ open: false, ways, settings: {} }));
  return <small>{count && !count.counting ? t('{n} would pass', { n: count.wallets }) : '…'}</small>;
}

function FinePoints({ rules, set, ways }: { rules: Rules; set: (r: Rules) => void; ways: (next: Condition[][]) => void }): JSX.Element {
  const { settings } = rules;
  const setting = (name: string, value: unknown): void => {
    const { [name]: _, ...others } = settings;
    set({ ...rules, settings: value ? { ...others, [name]: value } : others });
  };
  const at = rules.ways.findIndex((w) => w.length === 1 && w[0]?.kind === 'allow');
  const [naming, setNaming] = useState(false);
  const name = (wallets: string[]): void => {
    const allow = [condition({ kind: 'allow', wallets })];
    ways(at < 0 ? [...rules.ways, allow] : rules.ways.map((w, i) => (i === at ? allow : w)));
    setNaming(false);
  };
  return (
    <section class="fine">
      <h2>{t('Fine points')}</h2>
      <label class="choice"><input type="checkbox" checked={settings.seats_per_token === 1} onChange={(e) => setting('seats_per_token', e.currentTarget.checked ? 1 : 0)} /><span><b>{t('One viewer for each pass at a time.')}</b> <span class="soft">{t('A pass lent to friends lets in one of them.')}</span></span></label>
      <label class="choice"><input type="checkbox" checked={!!settings.delegates} onChange={(e) => setting('delegates', e.currentTarget.checked)} /><span><b>{t('Passes in a vault count.')}</b> <span class="soft">{t('Careful owners keep their passes in one wallet and sign in with another.')}</span></span></label>
      {naming
        ? <People busy={false} now={at < 0 ? [] : (rules.ways[at]?.[0]?.wallets ?? [])} named={name} />
        : <p class="buttons up1">
            <button type="button" onClick={() => setNaming(true)}>{at < 0 ? t('Add people by name') : t('Change the people')}</button>
            <button type="button" class="plain" onClick={() => set({ ...rules, open: true })}>{t('Open it to everybody')}</button>
          </p>}
    </section>
  );
}
