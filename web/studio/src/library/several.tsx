// Changes several videos at once, after saying what that does to viewers.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ConfirmLoss, type LossQuestion } from '../customers/loss';
import { Fault } from '../ui/bits';
import { t } from '../lang';
import type { Activity } from '../activity/events';
import { changeAll, remove } from '../video/actions';
import { joinQuestion } from '../series/join';
import type { Video } from '../types';
import { useAct, useSeries } from '../use';

export function Several({ picked, activity, done }: { picked: Video[]; activity?: Activity | undefined; done: () => void }): JSX.Element {
  const series = useSeries();
  const act = useAct();
  const [asked, ask] = useState<LossQuestion>();
  useEffect(() => ask(undefined), [picked.length]); // the question was about another selection
  const run = (what: () => Promise<void>): void => void act.run(what).then((ok) => ok && done());
  const change = (videos: Video[], what: Record<string, unknown>) => (): void => run(() => changeAll(videos, what));
  const ids = picked.map((v) => v.id);
  const viewers = (activity?.videos ?? []).filter((a) => picked.some((v) => v.id === a.video)).reduce((n, a) => n + a.watching, 0);
  const watching = viewers > 0 ? ` ${t('{n} people are watching now.', { n: viewers })}` : '';
  const publish = (): void => {
    const ruled = picked.filter((v) => v.gate);
    const rest = picked.length - ruled.length;
    const skipped = rest > 0 ? t('{n} videos have no rule yet and stay unpublished. Choose who may watch first.', { n: rest }) : '';
    if (ruled.length === 0) run(() => Promise.reject(new Error(skipped)));
    else ask({ question: `${t('Publish {n} videos now?', { n: ruled.length })} ${skipped}`, yes: t('Publish'), does: change(ruled, { publish: true }) });
  };
  const unpublish = (): void => ask({
    question: t('Unpublish {n} videos? Viewers lose the picture at once.', { n: picked.length }) + watching,
    change: { action: 'unpublish', videos: ids },
    yes: t('Unpublish'),
    does: change(picked, { publish: false }),
  });
  const removeAll = (): void => ask({
    question: t('Move {n} videos to the trash? Their links stop working. You can restore them for 30 days.', { n: picked.length }) + watching,
    change: { action: 'delete', videos: ids },
    yes: t('Delete'),
    does: () => run(async () => {
      for (const v of picked) await remove(v.id);
    }),
  });
  const move = (id: string): void => void act.run(async () => {
    const patch = { patch: { series: id } };
    const question = await joinQuestion(picked, id, series);
    if (question) ask({ ...question, does: change(picked, patch) });
    else await changeAll(picked, patch).then(done);
  });
  return (
    <section class="panel lower several" aria-label={t('Selected videos')}>
      <p><b>{t('{n} videos', { n: picked.length })}</b></p>
      {asked ? <ConfirmLoss {...asked} close={() => ask(undefined)} /> : (
        <p class="buttons">
          <button type="button" disabled={act.busy} onClick={publish}>{t('Publish')}</button>
          <button type="button" disabled={act.busy} onClick={unpublish}>{t('Unpublish')}</button>
          {series.length > 0 && (
            <select aria-label={t('Add to series')} value="" disabled={act.busy} onChange={(e) => move(e.currentTarget.value === '-' ? '' : e.currentTarget.value)}>
              <option value="">{t('Add to series')}</option>
              {series.map((s) => <option key={s.id} value={s.id}>{s.title}</option>)}
              <option value="-">{t('Remove from series')}</option>
            </select>
          )}
          <button type="button" class="plain" disabled={act.busy} onClick={removeAll}>{t('Delete')}</button>
          <button type="button" class="plain" onClick={done}>{t('Clear selection')}</button>
        </p>
      )}
      <Fault error={act.error} />
    </section>
  );
}
