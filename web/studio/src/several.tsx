// Changes several videos at once.
import type { JSX } from 'preact';
import { call } from './api';
import { Fault, ConfirmButton } from './bits';
import { t } from './lang';
import { remove } from './publish';
import { useAct, useSeries } from './use';

export function Several({ picked, done }: { picked: string[]; done: () => void }): JSX.Element {
  const series = useSeries();
  const act = useAct();
  const change = (what: Record<string, unknown>): void => void act.run(async () => {
    const answer = await call<{ results: { problem?: { detail: string } }[] }>('POST', '/v1/videos:batch', { videos: picked, ...what });
    const refused = answer.results.flatMap((r) => r.problem?.detail ?? []);
    if (refused.length > 0) throw new Error(t('{n} of {all} were not changed: {why}', { n: refused.length, all: picked.length, why: refused[0] ?? '' }));
  }).then((ok) => ok && done());
  const removeAll = (): void => void act.run(async () => {
    for (const id of picked) await remove(id);
  }).then((ok) => ok && done());
  return (
    <section class="panel lower several" aria-label={t('Change several')}>
      <p><b>{t('{n} videos', { n: picked.length })}</b></p>
      <p class="buttons">
        <button type="button" disabled={act.busy} onClick={() => change({ publish: true })}>{t('Publish')}</button>
        <button type="button" disabled={act.busy} onClick={() => change({ publish: false })}>{t('Take back')}</button>
        {series.length > 0 && (
          <select aria-label={t('Put into a series')} value="" disabled={act.busy} onChange={(e) => change({ patch: { series: e.currentTarget.value === '-' ? '' : e.currentTarget.value } })}>
            <option value="">{t('Put into a series')}</option>
            {series.map((s) => <option key={s.id} value={s.id}>{s.title}</option>)}
            <option value="-">{t('None')}</option>
          </select>
        )}
        <ConfirmButton class="plain" label={t('Delete')} question={t('Delete {n} videos for good? Their links stop working.', { n: picked.length })} yes={t('Delete them')} does={removeAll} />
        <button type="button" class="plain" onClick={done}>{t('Choose none')}</button>
      </p>
      <Fault error={act.error} />
    </section>
  );
}
