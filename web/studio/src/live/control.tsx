// The part of a video's page that runs its show.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { clock } from '../../../player/src/text/clock';
import type { Activity } from '../activity/events';
import { call } from '../api';
import { sentence } from '../errors';
import { number, time } from '../format';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { ConfirmButton, Copy, Fault, Notice } from '../ui/bits';
import { useLoad } from '../use';
import type { SectionProps } from '../video/section';
import { Says, showStatus } from '../video/status';
import { type Show, streamKeys } from './show';

export function ShowControl(props: SectionProps): JSX.Element {
  const { video: v, may, save } = props;
  const { data: show, error } = useLoad<Show>(`/v1/shows/${v.id}`, 2_000);
  const end = (): void => void save(() => call('POST', `/v1/shows/${v.id}:end`).then(() => undefined));
  return (
    <section class="panel stack show" aria-label={t('Live show')}>
      <div role="status">
        <Says status={showStatus(v)} />
      </div>
      <Fault error={error} />
      {show && show.state !== 'waiting' && <Figures show={show} />}
      {show?.refusal && (
        <Notice bad sign="cut" title={t('An encoder was refused at {time}', { time: time(show.refusal.at, true) })}>
          {sentence(show.refusal.reason)}
        </Notice>
      )}
      {show?.warnings?.map((warning) => (
        <Notice key={warning} sign="no" title={t('Check this')}>
          {sentence(warning)}
        </Notice>
      ))}
      {may && show && <Encoder {...props} servers={show.servers ?? []} />}
      {may && show && show.state !== 'waiting' && (
        <div class="buttons">
          <ConfirmButton
            label={t('End the show')}
            question={t('End it for good? Its link then plays the recording.')}
            yes={t('End')}
            does={end}
          />
        </div>
      )}
    </section>
  );
}

function Figures({ show }: { show: Show }): JSX.Element {
  const activity = useLoad<Activity>(useMay('sessions:read') ? '/v1/activity' : null, 3_000).data;
  const e = show.encoder;
  const figures = [
    [t('Watching now'), activity && number(activity.videos.find((a) => a.video === show.id)?.watching ?? 0)],
    [t('Recorded'), clock(show.duration_seconds)],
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

/** What to paste into OBS. The key stays covered, because creators share their screens. */
function Encoder({ video: v, save, servers }: SectionProps & { servers: string[] }): JSX.Element {
  const [key, setKey] = useState(streamKeys.get(v.id));
  const [visible, setVisible] = useState(false);
  const reset = (): void =>
    void save(async () => {
      const { stream_key = '' } = await call<Show>('POST', `/v1/shows/${v.id}:resetKey`);
      streamKeys.set(v.id, stream_key);
      setKey(stream_key);
      return undefined;
    });
  return (
    <div>
      <h2>{t('Your encoder')}</h2>
      <p class="note">
        {t(
          'In OBS, paste these under Settings, Stream, with the service Custom. Under Output, set the keyframe interval to 2 s.',
        )}
      </p>
      <h3 class="up2">{t('Server')}</h3>
      {servers.map((server) => (
        <Copy key={server} text={server} of={t('Server')} />
      ))}
      <h3 class="up2">{t('Stream key')}</h3>
      {key && <Copy text={key} shown={visible ? key : '•'.repeat(24)} of={t('Stream key')} />}
      <p class="note up1">
        {key
          ? t('Copy it now: it cannot be shown after you close this tab.')
          : t('The key was shown when it was made. If you do not have it, reset it.')}
      </p>
      <div class="buttons up1">
        {key && (
          <button type="button" onClick={() => setVisible(!visible)}>
            {visible ? t('Hide the key') : t('Show the key')}
          </button>
        )}
        <ConfirmButton
          label={t('Reset the key')}
          question={t('Reset it? An encoder with the old key is disconnected.')}
          yes={t('Reset')}
          does={reset}
        />
      </div>
    </div>
  );
}
