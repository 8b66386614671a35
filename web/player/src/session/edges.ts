// Chooses the edge that serves a session. Paths are the same at every edge, so a failover only
// changes the origin of the URL.

interface OpenedUrls {
  events: string;
  /** Missing without a wallet, and in a preview. */
  position?: string;
}

/**
 * Where a session's position is read and written, with its newest ticket. That stays at the edge that has offered it,
 * which has the route, until the session moves.
 */
export function positionUrlOf({ events, position }: OpenedUrls, route: Route): string | undefined {
  if (!position) return undefined;
  const now = new URL(route.here(events));
  const hasMoved = now.origin !== new URL(events).origin;
  return new URL(new URL(position).pathname + now.search, hasMoved ? now : position).href;
}

/** The edges that accept a session's ticket, and the one in use. */
export class Route {
  private readonly edges: string[];
  private at = 0;
  /** The ticket of the session's latest renewal. Other edges reject the first one once it has expired. */
  ticket = '';

  /** `url` is any URL of the session, `others` are alternative edges. */
  constructor(url: string, others: readonly string[] = []) {
    const home = new URL(url).origin;
    this.edges = [home, ...others.map((e) => new URL(e).origin).filter((e) => e !== home)];
  }

  /** The edge in use. */
  get edge(): string {
    return this.edges[this.at] ?? '';
  }

  /** Points a URL to the edge in use, with the newest ticket. URLs of other servers stay unchanged. */
  here(url: string): string {
    const u = new URL(url);
    if (!this.edges.includes(u.origin)) return url;
    const path = u.pathname + u.search;
    return this.edge + (this.ticket ? path.replace(/(^\/play\/|[?&]ticket=)[^/&]+/, (_, before: string) => before + this.ticket) : path);
  }

  /** Switches to the given edge. Returns false if it is already in use. */
  to(edge: string): boolean {
    const origin = new URL(edge).origin;
    if (origin === this.edge) return false;
    const i = this.edges.indexOf(origin);
    this.at = i >= 0 ? i : this.edges.push(origin) - 1;
    return true;
  }

  /** Switches to the next edge in turn. Returns false if there is no other. */
  next(): boolean {
    if (this.edges.length < 2) return false;
    this.at = (this.at + 1) % this.edges.length;
    return true;
  }
}
