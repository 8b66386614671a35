// A list that drops down from a word.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

/** Closes on Escape, on a click or focus elsewhere, and when the page changes. */
export function Menu(props: { class: string; label: string; children: ComponentChildren }): JSX.Element {
  const menu = useRef<HTMLDetailsElement>(null);
  useEffect(() => {
    const off = new AbortController();
    const close = (): void => menu.current?.removeAttribute('open');
    const elsewhere = (e: Event): void => {
      if (!(e.target instanceof Node && menu.current?.contains(e.target))) close();
    };
    const onKey = (e: KeyboardEvent): void => {
      if (e.key !== 'Escape' || !menu.current?.open) return;
      close();
      menu.current.querySelector('summary')?.focus();
    };

    addEventListener('hashchange', close, { signal: off.signal });
    addEventListener('pointerdown', elsewhere, { signal: off.signal });
    addEventListener('focusin', elsewhere, { signal: off.signal });
    addEventListener('keydown', onKey, { signal: off.signal });
    return () => off.abort();
  }, []);

  // The address does not change if a link leads to the present page.
  const closeAfterLink = (e: Event): void => {
    if (e.target instanceof HTMLAnchorElement) menu.current?.removeAttribute('open');
  };
  return (
    <details class={`menu ${props.class}`} ref={menu} onClickCapture={closeAfterLink}>
      <summary>{props.label}</summary>
      <div>{props.children}</div>
    </details>
  );
}
