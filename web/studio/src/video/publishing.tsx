// Publishing: now, at a time, or not at all.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { type Change, ConfirmLoss, isHarmless, lossOf, type LossQuestion, PostponeNote } from '../customers/loss';
import { Fault, Ring } from '../ui/bits';
import { day, relative, time } from '../format';
import { spoken, t } from '../lang';
import type { Activity } from '../activity/events';
import { isOpenShow, rehearses } from '../live/show';
import { change, publish, unpublish } from './actions';
import { Choice, type ChoiceProps } from './choice';
import { type Video, videoPath } from '../types';
import { useSeen } from '../saving/conflict';
import { saveBeforePublishing, useUnsaved } from '../saving/unsaved';
import { useAct, useLoad } from '../use';
import { useMay } from '../signin/who';
import type { SectionProps } from './section';

/** A moment as fields of the browser want it, in the creator's time zone. */
export function local(at: Date): string {
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

const unpublishing = (id: string): Change => ({ action: 'unpublish', videos: [id] });

const nextHour = (): Date => new Date(Math.ceil(Date.now() / 3_600_000) * 3_600_000);

/** The creator's time zone at a time, and how far off that is: "Central European Standard Time, in 3 hours". */
export function zoneAndDistance(at: Date): string {
  const zone = new Intl.DateTimeFormat(spoken(), { timeZoneName: 'long' }).formatToParts(at).find((p) => p.type === 'timeZoneName')?.value;
  return `${zone}, ${relative(at)}`;
}

export function Publishing(props: SectionProps): JSX.Element {
  const { video: v } = props;
  const [moving, setMoving] = useState(false);
  const planned = v.publish || v.state === 'published' || v.publish_at;
  return (
    <section class="panel">
      <h2>{t('Publish')}</h2>
      {planned && !(moving && v.publish_at) ? <Planned {...props} move={() => setMoving(true)} /> : <Plan {...props} done={() => setMoving(false)} />}
    </section>
  );
}

/** A video that is published, or will be. */
function Planned({ video: v, save, busy, move }: SectionProps & { move: () => void }): JSX.Element {
  const [asked, setAsked] = useState(false);
  const live = v.state === 'published' || v.playable;
  const at = v.publish_at && new Date(v.publish_at);
  const [title, note] = v.state === 'published' ? [t('Published'), t('Whoever may watch can open the link.')]
    : at ? [t('Scheduled for {when}', { when: `${day(at)}, ${time(at)}` }), zoneAndDistance(at)]
    : !v.gate ? [t('Waiting for a rule'), t('It is published as soon as you choose who may watch.')]
    : rehearses(v) ? [t('Waiting room is open'), t('Viewers wait there until you go live.')]
    : isOpenShow(v) ? [t('Waiting room is open'), t('The show starts as soon as your encoder sends.')]
    : [t('Publishing when ready'), live ? t('Viewers can already watch the part that is prepared.') : t('As soon as the video is prepared.')];
  const stop = (): void => void save(async () => {
    const now = live ? v : await call<Video>('GET', videoPath(v.id));
    if (live || !now.playable) return unpublish(v.id);
    setAsked(true); // it was published meanwhile, so viewers would lose it
    return now;
  });
  const isShown = live || v.announce || v.show;
  const askOrStop = async (): Promise<void> => {
    if (!isShown && isHarmless(await lossOf(unpublishing(v.id)))) stop();
    else setAsked(true);
  };
  const draftQuestion = isShown ? t('Keep it as a draft? Its link stops showing the announcement.') : t('Keep it as a draft?');
  return (
    <>
      <p class="state"><Ring is={live ? 'in' : 'idle'} /><span>{title}</span><small>{note}</small></p>
      {at && !isOpenShow(v) && <Announce on={!!v.announce} disabled={busy} set={(announce) => void save(() => change(v.id, { announce }, v))} />}
      <Choice on={v.listed} disabled={busy} set={(listed) => void save(() => change(v.id, { listed }, v))} title={t('Show on the home page')}>
        {t('Once it is published, anyone can find its title and thumbnail there. Your rule still decides who may watch.')}
      </Choice>
      {at && v.show?.state === 'live' && (
        <p class="up2">
          <button type="button" class="full main" disabled={busy} onClick={() => void save(() => publish(v.id))}>
            {t('Let viewers in now')}
          </button>
        </p>
      )}
      {at && <p class="up2"><button type="button" class="full" disabled={busy} onClick={move}>{t('Change the time')}</button></p>}
      <p class="up2">
        {!asked ? <button type="button" class="full" disabled={busy} onClick={() => void askOrStop()}>
            {live ? t('Unpublish') : at ? t('Cancel the schedule') : t('Keep as a draft')}
          </button>
          : live ? <AskToUnpublish id={v.id} does={stop} close={() => setAsked(false)} />
          : <ConfirmLoss question={draftQuestion} change={unpublishing(v.id)} yes={t('Keep as a draft')} does={stop} close={() => setAsked(false)} />}
      </p>
    </>
  );
}

function AskToUnpublish({ id, does, close }: { id: string; does: LossQuestion['does']; close: () => void }): JSX.Element {
  const activity = useLoad<Activity>(useMay('sessions:read') ? '/v1/activity' : null, 5_000).data;
  const n = activity && (activity.videos.find((a) => a.video === id)?.watching ?? 0);
  const who = n === undefined ? t('Anyone who is watching is stopped at once.') : n === 0 ? t('Nobody is watching now.') : t('{n} people are watching now and will be stopped at once.', { n });
  const question = `${t('Unpublish this video? Its link stops working until you publish it again.')} ${who}`;
  return <ConfirmLoss question={question} change={unpublishing(id)} yes={t('Unpublish')} does={does} close={close} />;
}

/** Publishes a draft, schedules it, or moves its time. */
function Plan({ video: v, save, busy, done }: SectionProps & { done: () => void }): JSX.Element {
  const [later, setLater] = useState(!!v.publish_at);
  const [text, setText] = useState(local(v.publish_at ? new Date(v.publish_at) : nextHour()));
  const [announce, setAnnounce] = useState(!v.publish_at || !!v.announce); // a hidden schedule stays hidden
  const at = new Date(text);
  const ahead = at > new Date();
  useUnsaved(later && (!v.publish_at || text !== local(new Date(v.publish_at))));
  const seen = useSeen(v);
  const act = useAct();
  const go = (): void => void act.run(async () => {
    if (!later) await saveBeforePublishing();
    if (await save(() => (later ? change(v.id, { publish_at: at.toISOString(), announce }, seen.record) : publish(v.id)))) done();
    seen.release();
  });
  return (
    <>
      <fieldset onInput={seen.hold}>
        <legend class="unseen">{t('When')}</legend>
        <label class="choice"><input type="radio" name="when" checked={!later} onChange={() => setLater(false)} /><span><b>{t('Now')}</b></span></label>
        <label class="choice"><input type="radio" name="when" checked={later} onChange={() => setLater(true)} /><span><b>{t('At a time')}</b></span></label>
        {later && <p class="when"><input type="datetime-local" aria-label={t('Day and time')} aria-describedby="zone" aria-invalid={!ahead} min={local(new Date())} value={text} onInput={(e) => setText(e.currentTarget.value)} /></p>}
        {later && <p id="zone" class={ahead ? 'when note' : 'when stop'}>{ahead ? zoneAndDistance(at) : t('Choose a day and time in the future.')}</p>}
      </fieldset>
      {later && v.publish_at && at > new Date(v.publish_at) && <PostponeNote video={v.id} />}
      {later && !isOpenShow(v) && <Announce on={announce} disabled={busy} set={setAnnounce} />}
      {!later && rehearses(v) && (v.publish || v.publish_at) && (
        <p class="note">{t('Publishing ends the rehearsal: viewers get what your encoder sends.')}</p>
      )}
      {!v.gate && <p class="note">{t('First say who may watch.')}</p>}
      <p class="up2"><button type="button" class={v.gate ? 'full main' : 'full'} disabled={busy || act.busy || !v.gate || (later && !ahead)} onClick={go}>{later ? t('Schedule') : t('Publish now')}</button></p>
      <Fault error={act.error} />
      {v.publish_at && <p class="up2"><button type="button" class="full" onClick={done}>{t('Cancel')}</button></p>}
    </>
  );
}

function Announce(props: ChoiceProps): JSX.Element {
  return <Choice {...props} title={t('Announce it')}>{t('Until then, its link shows the title, description, thumbnail and a countdown.')}</Choice>;
}
