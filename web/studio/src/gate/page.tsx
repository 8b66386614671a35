// The page on which creators say who may watch. It asks before a rule opens videos or shuts people out.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { isConflict } from '../api';
import { isHarmless, lossOf } from '../customers/loss';
import { Fault } from '../ui/bits';
import { t } from '../lang';
import { go, to } from '../route';
import { Conflict, useSeen } from '../saving/conflict';
import type { Gate } from '../types';
import { useAct } from '../use';
import { Builder } from './builder';
import { ChooseWho } from './choose';
import { affected, impactOf } from './impact';
import { openingOf } from './opening';
import { read } from './rules';
import { Sentence } from './sentence';
import { type Consequences, RuleWarning } from './warning';

interface Props {
  /** The title of the video or the series. */
  of: string;
  /** Its page, such as #/series/ID. */
  back: string;
  /** The video or the series, as the origin has sent it. */
  record: object;
  gate: Gate | undefined;
  /** Is shown above the rule. */
  warning?: JSX.Element | undefined;
  /** Resolves once `record` has the new gate. */
  store: (gate: Gate, seen: object) => Promise<unknown>;
  /** Opens only the episode from whose page the creator has come. */
  makeFree?: () => Promise<void>;
}

/** Edits who may watch a video, or all videos of a series. */
export function GatePage({ of, back, record, gate: latest, warning, store, makeFree }: Props): JSX.Element {
  const seen = useSeen({ record, gate: latest });
  const stored = seen.record.gate;
  const [refused, setRefused] = useState<{ gate: Gate; error: unknown }>();
  const [, kind = '', id = ''] = back.split('/');
  const act = useAct();
  const [asked, setAsked] = useState<Consequences & { gate: Gate; over: object }>();
  const [saved, setSaved] = useState<Gate>();
  const [waiting, setWaiting] = useState<boolean>(); // whether a video is published as soon as it has a rule
  const first = !stored;
  useEffect(() => {
    if (first) void affected(kind, id).then((all) => setWaiting(all.some((v) => v.publish && !v.gate)), () => setWaiting(false));
  }, [first, kind, id]);
  const commit = async (gate: Gate, over: object): Promise<void> => {
    setAsked(undefined);
    try {
      await store(gate, over);
    } catch (error) {
      if (!isConflict(error)) throw error;
      setRefused({ gate, error });
      return;
    }

    seen.release();
    setSaved(gate);
    if (first) go(back);
  };
  const save = (gate: Gate, over = seen.record.record): void => void act.run(async () => {
    seen.hold();
    setRefused(undefined);
    const videos = await affected(kind, id);
    const target = kind === 'series' ? { series: id } : { videos: [id] };
    const [impact, opened, loss] = await Promise.all([impactOf(videos, gate), openingOf(gate, target), lossOf({ action: 'set_gate', gate, ...target })]);
    const isOwnDraft = kind !== 'series' && opened?.published === 0; // publishing it is a step of its own
    const opening = isOwnDraft ? undefined : opened;
    const own = first ? videos.filter((v) => v.gate && JSON.stringify(v.gate) !== JSON.stringify(gate)).length : 0;
    const replaces = own > 0 ? t('The rule of “{series}” replaces that of {n} videos.', { series: of, n: own }) : '';
    if (impact || opening || replaces || !isHarmless(loss)) setAsked({ gate, over, impact, opening, loss, replaces });
    else await commit(gate, over);
  });
  const cancel = (): void => setAsked(undefined);
  const edited = (): void => {
    seen.hold();
    setRefused(undefined);
    cancel();
  };
  const discard = (): void => {
    seen.release();
    setRefused(undefined);
  };
  const onlyThis = makeFree && asked?.opening?.everybody ? (): void => void act.run(makeFree) : undefined;
  const status = (
    <>
      {asked && <RuleWarning {...asked} save={() => void act.run(() => commit(asked.gate, asked.over))} onlyThis={onlyThis} cancel={cancel} />}
      {refused && (
        <Conflict error={refused.error} overwrite={() => save(refused.gate, record)} discard={discard}>
          {latest && <StoredRule gate={latest} />}
        </Conflict>
      )}
      <Fault error={act.error} />
    </>
  );
  const rules = stored && read(stored);
  return (
    <>
      <p class="trail alone"><a href={to('videos')}>{t('Videos')}</a> / <a href={back}>{of}</a></p>
      {warning}
      {!stored ? (
        <div class="first">
          <div class="head"><div><h1>{t('Who may watch?')}</h1></div></div>
          {waiting !== undefined && <ChooseWho of={kind === 'series' ? { series: id } : { video: id }} busy={act.busy} outcome={waiting ? 'publish' : 'save'} chosen={(gate) => save(gate)} />}
          {status}
        </div>
      ) : rules ? <Builder key={JSON.stringify(stored)} rules={rules} saved={saved} save={(gate) => save(gate)} edited={edited} discarded={discard} busy={act.busy || !!asked}>{status}</Builder>
      : <Written gate={stored} />}
    </>
  );
}

/** A rule in words, and in full for what the words leave out. */
const StoredRule = ({ gate }: { gate: Gate }): JSX.Element => (
  <>
    <p><Sentence gate={gate} /></p>
    {!!gate.seats_per_token && <p>{t('Viewers for each pass at a time:')} {String(gate.seats_per_token)}</p>}
    <details>
      <summary>{t('The whole rule')}</summary>
      {JSON.stringify(gate, null, 2)}
    </details>
  </>
);

/** A rule that is too long for the builder. */
const Written = ({ gate }: { gate: Gate }): JSX.Element => (
  <>
    <div class="head"><div><h1>{t('Who may watch')}</h1><p>{t('This rule is too long to be shown in sentences. Change it with the command line.')}</p></div></div>
    <pre class="panel">{JSON.stringify(gate, null, 2)}</pre>
  </>
);
