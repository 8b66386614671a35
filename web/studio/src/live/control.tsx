// The part of a video's page that runs its show.
import type { JSX } from 'preact';
import { clock } from '../../../player/src/text/clock';
import type { Activity } from '../activity/events';
import { call } from '../api';
import { ConfirmLossButton } from '../customers/loss';
import { sentence } from '../errors';
import { number, time } from '../format';
import { t } from '../lang';
import { Preview } from '../preview/section';
import { to } from '../route';
import { useMay } from '../signin/who';
import { ConfirmButton, Fault, Notice } from '../ui/bits';
import { useLoad } from '../use';
import type { SectionProps } from '../video/section';
import { prepared, Says, showStatus } from '../video/status';
import { Encoder } from './encoder';
import { Interval, PauseLimit } from './interval';
import { type Show, type ShowAction, showPath } from './show';
import { Start } from './start';

/** The picture and the controls of a show that has not ended. */
export function OpenShow(props: SectionProps): JSX.Element {
  const { video: v, may, save, busy } = props;
  const { data: show, error, set } = useLoad<Show>(showPath(v.id), 2_000);
  const act: ShowAction = (request) =>
    void save(async () => {
      set(await request());
      return undefined; // the page loads the video again
    });
  // Each rehearsal needs a preview of its own, and so does the show.
  const picture = prepared(v) ? 'show' : show?.rehearsal?.started_at;
  return (
    <div class="onair">
      {picture && <Preview key={picture} {...props} />}
      <section class="panel stack show" aria-label={t('Live show')}>
        <div role="status">
          <Says status={showStatus(v, show)} />
        </div>
        <Fault error={error} />
        {show && <Interval show={show} act={may ? act : undefined} busy={busy} />}
        {may && show?.state === 'waiting' && <Start video={v} show={show} act={act} busy={busy} />}
        {show && <Figures show={show} />}
        {show && <Refusal show={show} />}
        {show?.warnings?.map((warning) => (
          <Warning key={withoutDurations(warning)} text={warning} />
        ))}
        {may && show && <Encoder show={show} act={act} />}
        {may && show && <PauseLimit show={show} act={act} busy={busy} />}
        {may && show && (
          <div class="buttons">
            <End show={show} act={act} />
          </div>
        )}
      </section>
    </div>
  );
}

function End({ show, act }: { show: Show; act: ShowAction }): JSX.Element {
  const end = (): void => act(() => call('POST', `${showPath(show.id)}:end`));
  if (show.state === 'waiting') {
    return (
      <ConfirmLossButton
        class="plain flush stop"
        label={t('Call off the show')}
        change={{ action: 'unpublish', videos: [show.id] }}
        question={t('Call it off for good? Its link stops working. To postpone it, change its time instead.')}
        yes={t('Call it off')}
        does={end}
      />
    );
  }

  return (
    <ConfirmButton
      label={t('End the show')}
      question={t('End it for good? Its link then plays the recording.')}
      yes={t('End')}
      does={end}
    />
  );
}

/** What remains of the controls after the end. */
export function EndedShow({ video: v, may }: SectionProps): JSX.Element {
  const { data: show } = useLoad<Show>(showPath(v.id), 5_000);
  return (
    <section class="panel stack" aria-label={t('Live show')}>
      <h2>{v.show?.started_at ? t('The show has ended') : t('The show was called off')}</h2>
      {v.show?.reason && <p class="note">{sentence(v.show.reason)}</p>}
      {show && <Refusal show={show} />}
      {may && (
        <p>
          <a class="button full" href={to('show', v.id)}>
            {t('Schedule the next show')}
          </a>
        </p>
      )}
    </section>
  );
}

function Refusal({ show }: { show: Show }): JSX.Element | null {
  if (!show.refusal) return null;
  return (
    <Notice bad sign="cut" title={t('An encoder was refused at {time}', { time: time(show.refusal.at, true) })}>
      {sentence(show.refusal.reason)}
    </Notice>
  );
}

const withoutDurations = (text: string): string => text.replace(/\d[\dhms.]*/g, '');

/** Some warnings count seconds. Screen readers announce a warning when it appears, but not each new number. */
function Warning({ text }: { text: string }): JSX.Element {
  return (
    <Notice sign="no" title={t('Check this')}>
      <span aria-live="off">{sentence(text)}</span>
    </Notice>
  );
}

function Figures({ show }: { show: Show }): JSX.Element {
  const hasBegun = show.state !== 'waiting';
  const activity = useLoad<Pick<Activity, 'watching' | 'waiting'>>(
    useMay('sessions:read') ? `/v1/activity?video=${show.id}&hours=1&fields=watching,waiting` : null,
    3_000,
  ).data;
  const waiting = activity?.waiting ?? 0;
  const e = show.encoder;
  const figures = [
    [t('Watching now'), activity && hasBegun && number(activity.watching)],
    [t('Waiting now'), activity && (!hasBegun || waiting > 0) && number(waiting)],
    [t('Recorded'), hasBegun && clock(show.duration_seconds)],
    [t('Bit rate'), e?.bitrate && t('{rate} Mbit/s', { rate: number(Math.round(e.bitrate / 1e4) / 100) })],
    [t('Picture'), e?.frame_rate && `${e.width} × ${e.height}, ${t('{rate} fps', { rate: number(e.frame_rate) })}`],
  ];
  return (
    <dl class="facts">
      {figures
        .filter(([, value]) => value)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
