// A frame in a sandbox without allow-same-origin, as WordPress makes it from a pasted link. It has no storage, opens no
// windows and follows no links, so nobody can sign in there. It can only say where the video is.
import { t } from '../lang';
import { make } from '../ui/dom';

export const isSandboxed = (): boolean => window.origin === 'null';

/** What the cover has in place of a sign-in. */
export function addressToCopy(address: string): HTMLElement {
  const text = make('output', {}, address);
  const copy = make('button', { type: 'button', 'data-action': 'copy', 'aria-live': 'polite' }, t('Copy link'));
  copy.addEventListener('click', () => {
    // The sandbox has no permission for navigator.clipboard, so a field that is selected for a moment is copied.
    const field = make('input', { readonly: '', value: address });
    copy.after(field);
    field.select();
    if (document.execCommand('copy')) copy.textContent = t('Link copied');
    field.remove();
    copy.focus();
  });
  return make('p', { id: 'address' }, make('label', {}, t('Open this address to watch:'), ' ', text), copy);
}
