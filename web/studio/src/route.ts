// Which page the address names: /#/video/ID/gate is ['video', 'ID', 'gate']. Pages read a query themselves.
import { useLayoutEffect, useState } from 'preact/hooks';
import { anyUnsaved, mayLeave } from './saving/unsaved';

const parts = (): string[] => location.hash.replace(/^#\/?|\?.*/g, '').split('/').filter(Boolean).map(decodeURIComponent);

/** The address of a page, for links. */
export const to = (...path: string[]): string => `#/${path.map(encodeURIComponent).join('/')}`;

/** The address that may be shown without asking about unsaved work. */
let agreed: string | undefined;

/** Shows another page. With `instead`, the Back button skips the current one. */
export function go(address: string, instead = false): void {
  agreed = address;
  if (instead) location.replace(address);
  else location.assign(address);
}

/** The parts of the address, renewed when it changes. */
export function useRoute(): string[] {
  const [route, setRoute] = useState(parts);
  // A plain effect would listen only after the first paint, and miss a change before it.
  useLayoutEffect(() => {
    const off = new AbortController();
    // A link asks before it is followed, which leaves the history as it is.
    addEventListener('click', (e) => {
      const address = e.target instanceof Element ? e.target.closest('a[href^="#/"]')?.getAttribute('href') : undefined;
      if (!address || address === location.hash || e.ctrlKey || e.metaKey || e.shiftKey) return;
      if (!anyUnsaved()) return;
      e.preventDefault();
      void mayLeave().then((may) => may && go(address));
    }, { signal: off.signal });
    let shown = location.href;
    addEventListener('hashchange', async () => {
      const free = agreed === location.hash || !anyUnsaved();
      agreed = undefined;
      if (free || (await mayLeave())) {
        shown = location.href;
        setRoute(parts());
      } else if (location.href !== shown) history.pushState(null, '', shown);
    }, { signal: off.signal });
    return () => off.abort();
  }, []);
  return route;
}
