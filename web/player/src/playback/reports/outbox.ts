// Sends CMCD events to the edge. Those that fail are kept, or the statistics would miss the worst connections.

/** An edge reads this many lines of a request. */
const maxKept = 64;

/** The URL for reports, next to the master playlist. */
export function target(master: string): string {
  return new URL('cmcd', master).href;
}

/** The line for an event that happens now. */
export const eventLine = (keys: string): string => `${keys},ts=${Date.now()},v=2\n`;

/** Sends lines, also while the page unloads. Resolves to false if the edge was not reached. */
export async function send(url: string, body: string): Promise<boolean> {
  try {
    await fetch(url, { method: 'POST', headers: { 'Content-Type': 'application/cmcd' }, body, keepalive: true });
    return true;
  } catch {
    return false;
  }
}

export class Outbox {
  private unsent: string[] = [];
  private held = false;

  /** `to` returns the URL at the edge in use. */
  constructor(private readonly to: () => string) {}

  async post(lines: string[]): Promise<void> {
    if (lines.length === 0) return;
    const sent = !this.held && (await send(this.to(), lines.join('')));
    if (!sent) this.unsent = [...this.unsent, ...lines].slice(-maxKept);
  }

  /** Sends nothing until retry(). A request into a tunnel may fail and still arrive, and would count twice. */
  hold(): void {
    this.held = true;
  }

  retry(): void {
    this.held = false;
    void this.post(this.unsent.splice(0));
  }
}
