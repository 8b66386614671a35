// What a preview adds to the player: its mark, and the messages between its frame and the studio.
import { make } from '../ui/dom';
import type { StreamgatePlayer } from '../element';
import { t, translated } from '../lang';
import css from './preview.css?inline';
import type { ToPreview, ToStudio } from './messages';
import { addStyle, type Screen } from '../ui/screen';

/** The buttons that need a viewer's own wallet. A preview's wallet is made up. */
const needWallet = ['window', 'get-pass', 'another-pass', 'another-account', 'phone']
  .map((action) => `[data-action="${action}"]`)
  .concat('[data-action^="wallet:"]')
  .join();

/** Marks the player as a preview. */
export async function markPreview({ frame }: Pick<Screen, 'frame'>): Promise<void> {
  await translated();
  addStyle(frame.getRootNode() as ShadowRoot, css);
  const mark = make('p', { id: 'preview-mark', role: 'status' }, t('Preview'));
  frame.append(mark);
  document.addEventListener(
    'click',
    (e) => {
      if (!e.composedPath().some((at) => at instanceof Element && at.matches(needWallet))) return;
      e.stopPropagation();
      mark.textContent = t('Preview: this button works only for viewers');
    },
    { capture: true },
  );
}

/** Tells the studio where playback is, and seeks when it asks. Only the studio can frame a preview, so any parent is the studio. */
export function followStudio(player: StreamgatePlayer): void {
  const frame = player.shadowRoot?.querySelector<HTMLDivElement>('#frame');
  const video = frame?.querySelector('video');
  if (!frame || !video) return;
  const tell = (message: ToStudio): void => window.parent.postMessage(message, '*');
  void markPreview({ frame });
  tell({ preview: 'loaded' });
  // Without a picture, as after a cut-off, the element is back at 0.
  for (const what of ['timeupdate', 'seeking'])
    video.addEventListener(what, () => video.readyState > 0 && tell({ preview: 'at', seconds: video.currentTime }));
  window.addEventListener('message', ({ source, data }: MessageEvent<ToPreview>) => {
    if (source !== window.parent || !Number.isFinite(data?.seek)) return;
    player.currentTime = data.seek;
    player.play();
  });
}
