// Edges do not renew a session that a site's backend opened, because the site decides how long its viewers may watch,
// and they renew others only up to a limit. So the player opens a successor shortly before the end.
import type { Api, Opened } from './api';

const maxLead = 30_000; // ms
/** An edge renews a session in its last quarter. That of a shorter one is too close to maxLead to wait for the renewal. */
const minRenewedLife = 8 * maxLead;

/** After how many ms a session needs its successor. It goes by the server's times, because the viewer's clock may be wrong. */
export function successorDue({ expires_at, receipt }: Opened): number {
  const life = Date.parse(expires_at) - (receipt ? Date.parse(receipt.decided_at) : Date.now());
  return life - Math.min(maxLead, life / 4);
}

/** Calls `due` when a session needs its successor. Each renewal postpones that. */
export class Handover {
  private timer: ReturnType<typeof setTimeout> | undefined;
  private at: number; // by performance.now()

  constructor(
    private session: Opened,
    renewable: boolean,
    private readonly due: (session: Opened) => void,
  ) {
    const wait = successorDue(session);
    this.at = renewable && wait + maxLead < minRenewedLife ? Number.NaN : performance.now() + wait;
    this.plan();
  }

  /** Takes the session's current end. */
  endsAt(expires_at: string): void {
    const more = Date.parse(expires_at) - Date.parse(this.session.expires_at);
    if (!(more > 0)) return;
    this.session = { ...this.session, expires_at };
    this.at += more;
    this.plan();
  }

  cancel(): void {
    clearTimeout(this.timer);
  }

  private plan(): void {
    this.cancel();
    if (!Number.isNaN(this.at)) this.timer = setTimeout(() => this.due(this.session), this.at - performance.now());
  }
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
