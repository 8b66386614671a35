// Redirects a viewer to another edge when this one is full.
import { parseURL } from '../browser/standins';

/** Marks a redirected URL. Such a viewer is not redirected again, so two full edges cannot loop. */
const sent = '#moved';

/** The watch page at the first usable edge. Undefined if there is none or if the viewer was already redirected. */
export function redirectTarget(edges: readonly string[], here: URL): string | undefined {
  if (here.hash === sent) return undefined;
  for (const edge of edges) {
    const to = parseURL(edge);
    if (to?.protocol === here.protocol && to.origin !== here.origin) return to.origin + here.pathname + here.search + sent;
  }
  return undefined;
}

/** Clears the mark after a session opened, so that the viewer can be redirected later. */
export function clearRedirectMark(): void {
  if (location.hash === sent) history.replaceState(history.state, '', location.pathname + location.search);
}

/** Goes to the same page at `url` if the viewer is signed in there. The answer says nothing else about the login. */
export async function goWhereSignedIn(url: string, here: Location): Promise<void> {
  const signedIn = await fetch(`${url}/v1/auth/login`, { credentials: 'include', cache: 'no-store' }).then((r) => r.ok, () => false);
  if (signedIn) here.replace(url + here.pathname + here.search + here.hash);
}
