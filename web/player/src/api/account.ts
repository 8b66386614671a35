// The login of a page at an edge. All players of the page share it.

const key = 'streamgate:login';

export class Account {
  private held = '';
  private readonly listeners = new Set<() => void>();

  /** `inTab` keeps the login in the tab's storage, for pages that have no cookie of the edge. */
  constructor(private readonly inTab = false) {
    if (inTab) this.held = stored();
  }

  /** The bearer token; empty without a login, or if the login is only in a cookie. */
  get token(): string {
    return this.held;
  }

  set token(token: string) {
    if (token === this.held) return;
    this.held = token;
    if (this.inTab) store(token);
    for (const tell of [...this.listeners]) tell();
  }

  /** Calls `tell` when somebody signs in or out, until `off`. */
  listen(tell: () => void, off: AbortSignal): void {
    this.listeners.add(tell);
    off.addEventListener('abort', () => this.listeners.delete(tell));
  }
}

function stored(): string {
  try {
    return sessionStorage.getItem(key) ?? '';
  } catch {
    return ''; // the browser keeps nothing for frames
  }
}

function store(token: string): void {
  try {
    if (token) sessionStorage.setItem(key, token);
    else sessionStorage.removeItem(key);
  } catch {
    // The login lasts until the page is left.
  }
}
