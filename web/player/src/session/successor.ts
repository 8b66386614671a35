// Edges do not renew a session that a site's backend opened, because the site decides how long its viewers may watch,
// and they renew others only up to a limit. So the player opens a successor shortly before the end.
import type { Api, Opened } from '../api/api';

const maxLead = 30_000; // ms
/** An edge renews a session in its last quarter. That of a shorter one is too close to maxLead to wait for the renewal. */
const minRenewedLife = 8 * maxLead;
/** A life is measured from the receipt, so it is slightly shorter than edge.session_ttl. */
const lifeTolerance = 5_000; // ms

/** After how many ms a session needs its successor. It goes by the server's times, because the viewer's clock may be wrong. */
export function successorDue({ expires_at, receipt }: Opened): number {
  const life = Date.parse(expires_at) - (receipt ? Date.parse(receipt.decided_at) : Date.now());
  return life - Math.min(maxLead, life / 4);
}

/** Takes the session's current end, which each renewal postpones. Without one, it cancels the handover. */
export type Handover = (expiresAt?: string) => void;

/** Calls `due` when a session needs its successor. It keeps the session's `expires_at` up to date. */
export function planHandover(session: Opened, renewable: boolean, due: () => void): Handover | undefined {
  const wait = successorDue(session);
  if (renewable && wait < minRenewedLife - lifeTolerance - maxLead) return;
  let at = performance.now() + wait;
  let timer = setTimeout(due, wait);
  return (end = '') => {
    const more = Date.parse(end) - Date.parse(session.expires_at);
    if (more <= 0) return;
    clearTimeout(timer);
    if (!end) return;
    at += more;
    session.expires_at = end;
    timer = setTimeout(due, at - performance.now());
  };
}

/** The part of a session's id that names its file (docs/formats.md). */
const fileOf = ({ session }: Opened): string => (session[12] === '9' ? session.slice(13, 16) : '');

/** Opens a session that can take over from `old` in the middle of playback. Returns nothing if there is none. */
export async function successorOf(old: Opened, api: Pick<Api, 'open' | 'info' | 'closeOnUnload'>): Promise<Opened | undefined> {
  let next: Opened | undefined;
  try {
    next = await api.open(old.video);
    if (Date.parse(next.expires_at) > Date.parse(old.expires_at) && fileOf(next) === fileOf(old) && (await api.info(next.events)).state === 'active') return next;
  } catch {
    // The old session plays to its end. Opening the next one then shows the reason.
  }
  if (next) api.closeOnUnload(next.events);
  return undefined;
}
