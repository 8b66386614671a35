// One video in the list.
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import { Fault } from '../ui/bits';
import { CancelUpload } from '../upload/cancel';
import { Continue } from '../upload/continue';
import { Sentence } from '../gate/sentence';
import { number } from '../format';
import { t } from '../lang';
import { Poster } from '../video/poster';
import { publish } from '../video/actions';
import { to } from '../route';
import { prepared, Says, statusOf, useProgress } from '../video/status';
import { duration, type Video } from '../types';
import type { ActiveUpload } from '../upload/uploads';
import { useAct } from '../use';
import { useMay } from '../signin/who';

interface Props {
  video: Video;
  /** Its upload in this tab. */
  sending: ActiveUpload | undefined;
  reload: () => void;
  /** Its recent plays and what happens to it now, if that is known. */
  now: { plays: number; watching: number; revoked_today: number } | undefined;
  /** Whether it is one of several that will be changed together. */
  pick: { picked: boolean; set: (on: boolean) => void } | undefined;
}

export function Row({ video: v, sending, reload, now, pick }: Props): JSX.Element {
  const progress = useProgress(v, sending);
  const write = useMay('videos:write');
  const act = useAct();
  const state = progress?.state;
  useEffect(() => {
    if (state && state !== v.state) reload();
  }, [state, v.state, reload]);
  const status = statusOf(v, progress, sending);
  const length = duration(v);
  const next = (): JSX.Element | null => {
    if (!write) return null;
    switch (status.wants) {
      case 'publish':
        return <button type="button" class="plain flush" disabled={act.busy} onClick={() => void act.run(() => publish(v.id)).then(reload)}>{t('Publish')}</button>;
      case 'gate':
        return <a href={to('new', v.id)}>{t('Who may watch?')}</a>;
      case 'file':
        return <Continue video={v} />;
    }
    return null;
  };
  return (
    <article class="row">
      <div class="poster">
        {prepared(v) && <Poster video={v} />}
        {length > 0 && <span class="length">{clock(length)}</span>}
      </div>
      <div>
        <h2><a href={to('video', v.id)}>{v.title}</a></h2>
        <p class="may">{v.gate ? <Sentence gate={v.gate} /> : t('Nobody may watch yet')}</p>
        <CancelUpload video={v} done={reload} />
        {pick && <label class="pick-row"><input type="checkbox" checked={pick.picked} onChange={(e) => pick.set(e.currentTarget.checked)} /><span class="unseen">{t('Select {title}', { title: v.title })}</span></label>}
      </div>
      <Says status={status}>{next()}</Says>
      {now && <Figure n={now.plays} of={now.plays === 1 ? t('recent play') : t('recent plays')} look="plays" />}
      {now && <Figure n={now.watching} of={t('watching now')} look="watching" />}
      {now && <Figure n={now.revoked_today} of={t('cut off in 24 h')} look="cuts" />}
      <Fault error={act.error} />
    </article>
  );
}

const Figure = ({ n, of, look }: { n: number; of: string; look: string }): JSX.Element => <p class={`num ${look} ${n ? '' : 'none'}`}>{n ? number(n) : '–'}<span> {of}</span></p>;
