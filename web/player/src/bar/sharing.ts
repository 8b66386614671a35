// Buttons that copy the link to a video.
import { make } from '../ui/dom';
import { t } from '../lang';
import type { Parts } from '../parts';

const confirmFor = 2_000; // ms

/** A button that copies the link to the watch page, and a field that shows the link if the browser refuses that. */
export function copyLink({ id, api, screen }: Parts, atCurrentTime: boolean): HTMLElement[] {
  const label = atCurrentTime ? t('Copy link at current time') : t('Copy link');
  const button = make(
    'button',
    { type: 'button', 'data-share': atCurrentTime ? 'moment' : 'video', 'aria-live': 'polite' },
    label,
  );
  const field = make('input', { type: 'text', readonly: '', hidden: '', 'aria-label': label });
  button.onclick = async () => {
    const seconds = atCurrentTime ? Math.floor(screen.video.currentTime) : 0;
    field.value = api.url(`/watch/${encodeURIComponent(id)}${seconds > 0 ? `?t=${seconds}` : ''}`);
    try {
      await navigator.clipboard.writeText(field.value);
    } catch {
      field.hidden = false; // a frame without allow="clipboard-write"
      field.focus();
      field.select();
      return;
    }
    button.style.minWidth = `${button.offsetWidth}px`;
    button.textContent = t('Link copied');
    setTimeout(() => (button.textContent = label), confirmFor);
  };
  return [button, field];
}
