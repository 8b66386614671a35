// Publishing: now, at a time, or not at all.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Ring } from '../bits';
import { moment, relative } from '../format';
import { t } from '../lang';
import { change, publish, unpublish } from '../publish';
import type { SectionProps } from './section';

/** A moment as fields of the browser want it, in the creator's time zone. */
function local(at: Date): string {
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

const inAnHour = (): string => local(new Date(Math.ceil(Date.now() / 3_600_000) * 3_600_000));

export function Publishing({ video: v, save, busy }: SectionProps): JSX.Element {
  const [later, setLater] = useState(false);
  const [at, setAt] = useState(inAnHour);
  const wanted = v.publish || v.state === 'published';
  const when = v.publish_at && new Date(v.publish_at) > new Date() ? v.publish_at : '';
  if (wanted || when) {
    const [title, note] = v.state === 'published' ? [t('Published'), t('Whoever may watch can open the link.')]
      : when ? [t('Goes out {when}', { when: moment(when) }), relative(when)]
      : !v.gate ? [t('Waits for your rule'), t('Say who may watch, and it goes out.')]
      : [t('Goes out by itself'), t('As soon as the video is prepared.')];
    return (
      <section class="panel">
        <h2>{t('Publish')}</h2>
        <p class="state"><Ring is={v.state === 'published' ? 'in' : 'idle'} /><span>{title}</span><small>{note}</small></p>
        <p class="up2"><button type="button" class="full" disabled={busy} onClick={() => void save(async () => (when ? change(v.id, { publish_at: null }) : unpublish(v.id)))}>{when ? t('Do not publish it then') : v.state === 'published' ? t('Take it back') : t('Do not publish it')}</button></p>
        {v.state === 'published' && <label class="choice"><input type="checkbox" checked={v.listed} disabled={busy} onChange={(e) => { const listed = e.currentTarget.checked; void save(() => change(v.id, { listed })); }} /><span><b>{t('List it')}</b> <span class="soft">{t('on the first page that viewers see.')}</span></span></label>}
      </section>
    );
  }
  const go = (): void => void save(() => (later ? change(v.id, { publish_at: new Date(at).toISOString() }) : publish(v.id)));
  return (
    <section class="panel">
      <h2>{t('Publish')}</h2>
      <fieldset>
        <legend class="unseen">{t('When')}</legend>
        <label class="choice"><input type="radio" name="when" checked={!later} onChange={() => setLater(false)} /><span><b>{t('Now')}</b></span></label>
        <label class="choice"><input type="radio" name="when" checked={later} onChange={() => setLater(true)} /><span><b>{t('At a time')}</b></span></label>
        {later && <p class="when"><input type="datetime-local" aria-label={t('Day and time')} min={local(new Date())} value={at} onInput={(e) => setAt(e.currentTarget.value)} /></p>}
        {later && at && <p class="in note">{relative(new Date(at))}</p>}
      </fieldset>
      {!v.gate && <p class="note">{t('First say who may watch.')}</p>}
      <p class="up2"><button type="button" class={v.gate ? 'full main' : 'full'} disabled={busy || !v.gate || (later && !at)} onClick={go}>{later && at ? t('Publish it {when}', { when: moment(new Date(at)) }) : t('Publish it now')}</button></p>
    </section>
  );
}
