// The latest rollout, node by node, and the release that waits for the next one.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Confirm, Fault, Notice, Ring } from '../ui/bits';
import { sentence } from '../errors';
import { list } from '../format';
import { t } from '../lang';
import { useAct, useLoad } from '../use';
import { ended, finished, type NodeReleases, progressOf, type Rollout, type Staged, stagedOf, summaryOf } from './release';

const shownFor = 86_400_000; // ms after a rollout has ended

/** The section "Release". It is absent while there is nothing to start or to follow. */
export function Release({ may }: { may: boolean }): JSX.Element | null {
  const rollouts = useLoad<{ rollouts: Rollout[] }>('/v1/rollouts', 2_000);
  const all = rollouts.data?.rollouts ?? [];
  const latest = all[0];
  const active = latest !== undefined && !ended(latest);
  const releases = useLoad<{ releases: NodeReleases[] }>(rollouts.data && !active ? '/v1/releases?page_size=200' : null, 10_000);
  const staged = releases.data && stagedOf(releases.data.releases, all);
  const shown = latest && (active || latest.version === staged?.version || Date.now() - Date.parse(latest.since) < shownFor);
  if (!shown && !staged) return null;
  const changed = (r: Rollout): void => void rollouts.set({ rollouts: [r, ...all.filter((other) => other.id !== r.id)] });
  return (
    <section class="release lower" aria-label={t('Release')}>
      {shown && <Progress key={latest.id} rollout={latest} may={may} changed={changed} />}
      {active && !!rollouts.error && <p class="note" role="status">{t('The origin does not answer, so this may be out of date. It restarts during a rollout.')}</p>}
      {staged && <Start key={staged.version} staged={staged} may={may} changed={changed} />}
    </section>
  );
}

interface Controls {
  may: boolean;
  changed: (r: Rollout) => void;
}

function Progress({ rollout: r, may, changed }: Controls & { rollout: Rollout }): JSX.Element {
  const act = useAct();
  const [asked, setAsked] = useState<'undo' | 'commit'>();
  const s = summaryOf(r);
  const mayUndo = may && ['running', 'paused', 'done'].includes(r.state);
  const send = (verb: 'undo' | 'commit'): void => void act.run(async () => changed(await call('POST', `/v1/rollouts/${encodeURIComponent(r.id)}:${verb}`, {})));
  const close = (): void => setAsked(undefined);
  const buttons = mayUndo && !asked && (
    <>
      {r.state === 'done' && <button type="button" class="main" disabled={act.busy} onClick={() => setAsked('commit')}>{t('Commit')}</button>}
      <button type="button" disabled={act.busy} onClick={() => setAsked('undo')}>{t('Undo')}</button>
    </>
  );
  return (
    <>
      <Notice sign={s.sign} done={(100 * finished(r)) / Math.max(1, r.nodes.length)} bad={!!s.bad} title={s.title} buttons={buttons}>{s.note}</Notice>
      {mayUndo && asked === 'undo' && <Confirm question={t('Return all nodes to their previous release?')} yes={t('Undo the rollout')} does={() => send('undo')} close={close} />}
      {mayUndo && asked === 'commit' && <Confirm question={t('Commit {version}? This cannot be undone.', { version: r.version })} yes={t('Commit the release')} does={() => send('commit')} close={close} />}
      <Fault error={act.error} />
      {r.state !== 'committed' && (
        <ol class="sheet">
          {r.nodes.map((n) => {
            const p = progressOf(n, r);
            return (
              <li key={n.name}>
                <p><b>{n.name}</b> <span class="note">{n.region}</span></p>
                <p class="state"><Ring is={p.sign} /><span>{p.title}</span>{p.note && <small>{p.note}</small>}</p>
              </li>
            );
          })}
        </ol>
      )}
    </>
  );
}

function Start({ staged: { version, missing, problems }, may, changed }: Controls & { staged: Staged }): JSX.Element {
  const act = useAct();
  const [strategy, setStrategy] = useState('canary');
  const ready = missing.length === 0 && problems.length === 0;
  const start = (): void => void act.run(async () => changed(await call('POST', '/v1/rollouts', { strategy, version })));
  const strategies = [
    { id: 'canary', name: t('Canary'), does: t('One edge goes first, then each region in steps.') },
    { id: 'blue-green', name: t('Blue-green'), does: t('Spare edges take over at once. Each region needs one.') },
  ];
  return (
    <form class="panel" onSubmit={(e) => { e.preventDefault(); start(); }}>
      <h2>{t('{version} is staged', { version })}</h2>
      {missing.length > 0 && <p class="up1">{t('Install it on {names} too, with node.staged_upgrades set.', { names: list(missing) })}</p>}
      {problems.map((p) => <p class="up1 stop" key={p.node}>{t('{node} refuses it.', { node: p.node })} {sentence(p.problem)}</p>)}
      {ready && !may && <p class="up1 soft">{t('An operator can start its rollout.')}</p>}
      {ready && may && (
        <>
          <fieldset class="up1">
            <legend class="unseen">{t('Strategy')}</legend>
            {strategies.map((s) => (
              <label class="choice" key={s.id}>
                <input type="radio" name="strategy" checked={strategy === s.id} onChange={() => setStrategy(s.id)} />
                <span><b>{s.name}</b> <span class="soft">{s.does}</span></span>
              </label>
            ))}
          </fieldset>
          <button type="submit" class="main up1" disabled={act.busy}>{t('Start the rollout')}</button>
        </>
      )}
      <Fault error={act.error} />
    </form>
  );
}
