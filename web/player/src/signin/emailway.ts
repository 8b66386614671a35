// An email account as a way to sign in.
import { words } from '../api/errors';
import { t } from '../lang';
import type { Parts } from '../parts';
import type { Choice } from '../ui/choice';
import type { Prompt } from './email';
import { emailAccount, noteEmailAccount, takeCheckoutVisit, takeEmailAnswer } from './emailstate';
import { exchange } from './exchange';

type Signed = { message: string; signature: string };

/** What the login does around each attempt. */
export interface Attempts {
  /** Returns a function that tells whether the viewer has moved on. */
  begin(): () => boolean;
  succeed(address: string): Promise<void>;
}

export class EmailWay {
  /** Only one visit to the origin happens without a press, so that no fault can cause a loop. */
  private hasTried = false;

  constructor(
    private readonly parts: Parts,
    private readonly attempts: Attempts,
  ) {}

  /** A site's backend links wallets, whose messages the origin does not sign. */
  private get page(): string | undefined {
    return this.parts.host.backend ? undefined : this.parts.about.facts?.account_page;
  }

  /** The button, if an email account can open the video. `isRefused` says that one was just refused. */
  choice(isRefused: boolean): Choice | undefined {
    const { page } = this;
    const label = isRefused ? t('Use another email address') : t('Sign in with email');
    const prompt = isRefused ? 'other' : '';
    if (!page) return undefined;
    return {
      label,
      action: 'email',
      run: () => (this.parts.host.foreign ? this.inWindow(page, prompt) : this.leave(page, prompt)),
    };
  }

  /** Acts on what the origin's page has put into this one's address. */
  start(): void {
    const answer = takeEmailAnswer();
    this.hasTried ||= !!answer;
    if (answer === 'none') noteEmailAccount('');
    else if (answer === 'wanted' && this.page) this.leave(this.page, 'sign-in');
    else if (typeof answer === 'object') void this.finish(async () => answer);
  }

  /** Renews a login that has ended, or fetches a buyer's first one. The device stays signed in at the origin. */
  resume(): void {
    const { page } = this;
    const isOwnWindow = !this.parts.host.foreign && window.parent === window && !this.parts.host.insteadOf;
    if (!page || this.hasTried || !isOwnWindow) return;
    if (!takeCheckoutVisit() && !emailAccount()) return;

    this.hasTried = true;
    this.leave(page, 'quiet');
  }

  private leave(page: string, prompt: Prompt): void {
    const isLate = this.attempts.begin();
    this.parts.store.send({ type: 'opening' });
    // The browser's back button restores the page as it was left.
    addEventListener('pageshow', (e) => e.persisted && location.reload(), { once: true });
    import('./email').then((m) => m.goToAccount(page, prompt)).catch((e: unknown) => isLate() || this.fail(e));
  }

  /** Opens the window at once, because browsers allow that only during a press. */
  private inWindow(page: string, prompt: Prompt): void {
    const { api, id } = this.parts;
    const query = new URLSearchParams({ return: api.url(`/watch/${id}`), site: location.origin, prompt });
    const opened = window.open(`${page}?${query}`, '_blank', 'popup,width=480,height=720');
    void this.finish(async () => {
      if (!opened)
        throw new Error(
          t('The browser did not open a window. Allow windows for this page, or watch the video on its own page.'),
        );
      return (await import('./email')).loginFrom(opened, page);
    });
  }

  private async finish(login: () => Promise<Signed>): Promise<void> {
    const { host, store } = this.parts;
    const isLate = this.attempts.begin();
    store.send(host.foreign ? { type: 'asking', wallet: '' } : { type: 'opening' });
    if (host.foreign) this.offerWays('Cancel');

    try {
      const { message, signature } = await login();
      const expiry = /^Expiration Time: (.+)$/m.exec(message)?.[1] ?? '';
      await exchange(this.parts, async () => ({ issued: { message, expires_at: expiry }, signature }), isLate);
      if (isLate()) return;

      const address = message.split('\n')[1] ?? '';
      await this.attempts.succeed(address);
    } catch (e) {
      if (!isLate()) this.fail(e);
    }
  }

  private fail(e: unknown): void {
    this.parts.store.send({ type: 'failed', detail: words(e) });
    this.offerWays('Try again');
  }

  /** In an app, a window may not open or not come back, but the video's own page needs none. */
  private offerWays(label: string): void {
    const { api, host, id, screen, store } = this.parts;
    const back = (): void => {
      this.attempts.begin();
      store.send({ type: 'signed-out' });
    };
    const own = {
      label: 'Watch on its own page',
      action: 'watch',
      href: api.url(`/watch/${id}#email`),
      run: () => undefined,
    };
    screen.showChoices([{ label, action: 'sign-in', main: true, run: back }, ...(host.foreign ? [own] : [])]);
  }
}
