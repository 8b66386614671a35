// The server and the stream key of a show.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { t } from '../lang';
import { ConfirmButton, Copy } from '../ui/bits';
import { type Show, type ShowAction, showPath, streamKeys } from './show';

/** What to paste into OBS. The key stays covered, because creators share their screens. */
export function Encoder({ show, act }: { show: Show; act: ShowAction }): JSX.Element {
  const [key, setKey] = useState(streamKeys.get(show.id));
  const [visible, setVisible] = useState(false);
  const reset = (): void =>
    act(async () => {
      const renewed = await call<Show>('POST', `${showPath(show.id)}:resetKey`);
      streamKeys.set(show.id, renewed.stream_key ?? '');
      setKey(renewed.stream_key);
      return renewed;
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
      {show.servers?.map((server) => (
        <Copy key={server} text={server} of={t('Server')} />
      ))}
      <h3 class="up2">{t('Stream key')}</h3>
      {key && <Copy text={key} shown={visible ? key : '•'.repeat(24)} of={t('Stream key')} />}
      <p class="note up1">{keyNote(show, key)}</p>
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

function keyNote(show: Show, key: string | undefined): string {
  if (key) return t('Copy it now: it cannot be shown after you close this tab.');
  if (show.key_reused) return t('This show has the key of your earlier show, so your encoder needs no change.');
  return t('The key was shown when it was made. If you do not have it, reset it.');
}
