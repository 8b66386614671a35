// The video as others will see it: as a holder, as a stranger, and as somebody who has just sold the pass.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Fault } from '../bits';
import { t } from '../lang';
import { Poster } from '../poster';
import { useAct } from '../use';
import type { SectionProps } from './section';

type PreviewAs = 'holder' | 'stranger' | 'sold';

/** Opens the preview in a tab of its own: it is the page that viewers see. */
export function Preview({ video: v, may }: SectionProps): JSX.Element {
  const [as, setAs] = useState<PreviewAs>('holder');
  const act = useAct();
  const open = !!v.gate?.public;
  const ways: [PreviewAs, string, string][] = [
    ['holder', t('as a holder'), t('It plays for you without a pass.')],
    ['stranger', t('as a stranger'), t('You see what people without a pass are told.')],
    ['sold', t('as somebody who just sold'), t('It plays for some seconds. Then the picture stops, as after a sale.')],
  ];
  const play = (): void => {
    const tab = window.open('about:blank', '_blank'); // at once: browsers open tabs only during a press
    void act.run(async () => {
      const { url } = await call<{ url: string }>('POST', `/v1/videos/${v.id}/previews`, { as: open ? 'holder' : as });
      if (tab) tab.location.replace(url);
      else location.assign(url);
    }).then((done) => done || tab?.close());
  };
  const can = may && v.gate;
  return (
    <section class="try" aria-label={t('Preview')}>
      {can && !open && (
        <fieldset class="oneof">
          <legend>{t('Watch it')}</legend>
          {ways.map(([how, name]) => <label key={how}><input type="radio" name="as" checked={as === how} onChange={() => setAs(how)} />{name}</label>)}
        </fieldset>
      )}
      <div class="frame">
        <Poster video={v} large />
        {can && <button type="button" class="play" aria-label={t('Play the preview in a new tab')} disabled={act.busy} onClick={play} />}
      </div>
      <Fault error={act.error} />
      {can && <p class="says">{!open && ways.find(([how]) => how === as)?.[2]} {t('What you watch here is counted nowhere.')}</p>}
    </section>
  );
}
