// The name of whoever is signed in, and the menu behind it.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { t } from '../lang';
import { to } from '../route';
import { signOut } from './login';
import type { Me } from '../types';
import { mayLeave } from '../saving/unsaved';

async function leave(): Promise<void> {
  if (!(await mayLeave())) return;
  await signOut();
  location.reload();
}

/** Closes on Escape, on a click or focus elsewhere, and when the page changes. */
export function AccountMenu({ me, children }: { me: Me; children: ComponentChildren }): JSX.Element {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const off = new AbortController();
    const close = (): void => menu.current?.removeAttribute('open');
    const elsewhere = (e: Event): void => {
      if (!(e.target instanceof Node && menu.current?.contains(e.target))) close();
    };
    addEventListener('hashchange', close, { signal: off.signal });
    addEventListener('pointerdown', elsewhere, { signal: off.signal });
    addEventListener('focusin', elsewhere, { signal: off.signal });
    addEventListener(
      'keydown',
      (e) => {
        if (e.key !== 'Escape' || !menu.current?.open) return;
        close();
        menu.current.querySelector('summary')?.focus();
      },
      { signal: off.signal },
    );
    return () => off.abort();
  }, []);
  return (
    <details class="account" ref={menu}>
      <summary>{me.name || (me.wallet ? short(me.wallet) : t('Operator'))}</summary>
      <div>
        {children}
        {me.kind === 'member' && <a href={to('passkeys')}>{t('Your passkeys')}</a>}
        <button type="button" onClick={() => void leave()}>
          {t('Sign out')}
        </button>
      </div>
    </details>
  );
}
