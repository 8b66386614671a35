// Proving an address: the field for it, and then the page for its code.
import { Problem } from '../api/api';
import { note, show, view } from '../claim/view';
import { t } from '../lang';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { call, explain, readAccount } from './api';

const stored = 'streamgate:code';
const codeTime = 600_000; // ms
/** The origin sends an address one email a minute. */
const resendAfter = 62_000; // ms
/** So many wrong codes end the right one, which the origin does not tell, because anybody can guess. */
const mostGuesses = 5;

/** An email whose code has not been entered. Apps reload their page while it is read. */
interface Pending {
  email: string;
  at: number;
}

function notePending(pending?: Pending): void {
  try {
    if (pending) localStorage.setItem(stored, JSON.stringify(pending));
    else localStorage.removeItem(stored);
  } catch {
    // After a reload, the email's link continues.
  }
}

function pending(): Pending | undefined {
  try {
    const last: Pending | null = JSON.parse(localStorage.getItem(stored) ?? 'null');
    return last && Date.now() - last.at < codeTime ? last : undefined;
  } catch {
    return undefined;
  }
}

/** The address whose code this browser is waiting for, if any. */
export const awaitedAddress = (): string => pending()?.email ?? '';

export const forgetAwaited = (): void => notePending();

// One element for the whole visit, so that an error does not delete what was typed. Browsers refuse some real addresses
// in a field of the type email.
const addressInput = make('input', {
  id: 'mail',
  required: '',
  inputmode: 'email',
  autocomplete: 'email',
  autocapitalize: 'off',
  autocorrect: 'off',
  spellcheck: 'false',
});

function form(submit: () => void, ...content: Node[]): HTMLElement {
  const element = make('form', {}, ...content);
  element.addEventListener('submit', (e) => {
    e.preventDefault();
    submit();
  });
  return element;
}

export function emailForm(label: string, submit: (email: string) => void, hint = '', main = true): HTMLElement {
  return form(
    () => submit(addressInput.value.trim()),
    make('label', { for: 'mail' }, t('Your email address')),
    addressInput,
    ...(hint ? [make('small', { class: 'soft' }, hint)] : []),
    make('button', { type: 'submit', class: main ? 'main' : '', 'data-action': 'email' }, label),
  );
}

export interface Proof {
  email: string;
  /** The path with which the email's link continues. */
  next: string;
  /** The device is signed in already, and must show a new code. */
  confirms?: boolean;
}

/** How it has ended. With `link`, another tab has used the email's link. */
export type Outcome = 'code' | 'link' | 'back';

/** Emails a code, and takes over the page until it is entered. Fails if the origin refuses the address. */
export async function prove(proof: Proof): Promise<Outcome> {
  const page = new CodePage(proof);
  if (proof.confirms || awaitedAddress() !== proof.email) await page.send();
  return page.run();
}

class CodePage {
  private readonly digits = make('input', {
    id: 'code',
    class: 'digits',
    required: '',
    inputmode: 'numeric',
    autocomplete: 'one-time-code',
  });
  private readonly off = new AbortController();
  private sentAt = pending()?.at ?? 0;
  private isDelayed = false;
  private isChecking = false;
  private guesses = 0;
  private end: (outcome: Outcome) => void = () => undefined;

  constructor(private readonly proof: Proof) {}

  async send(): Promise<void> {
    const { email, next, confirms } = this.proof;
    this.isDelayed = (await call<{ delayed?: boolean }>('sendCode', { email, next })).delayed ?? false;
    this.sentAt = Date.now();
    this.guesses = 0;
    if (!confirms) notePending({ email, at: this.sentAt });
  }

  async run(): Promise<Outcome> {
    const ended = new Promise<Outcome>((done) => (this.end = done));
    addressInput.value = this.proof.email;
    if (!this.proof.confirms) await this.watchOtherTabs();
    this.draw();

    const outcome = await ended;
    this.off.abort();
    notePending();
    view.problem = '';
    show('turn', t('One moment'));
    return outcome;
  }

  private async watchOtherTabs(): Promise<void> {
    const before = (await readAccount().catch(() => undefined))?.wallet;
    const look = async (): Promise<void> => {
      const now = document.hidden ? undefined : await readAccount().catch(() => undefined);
      if (now && now.wallet !== before && !this.isChecking) this.end('link');
    };
    addEventListener('focus', look, { signal: this.off.signal });
    document.addEventListener('visibilitychange', look, { signal: this.off.signal });
  }

  private async check(): Promise<void> {
    if (this.isChecking) return;
    this.isChecking = true;
    try {
      await call('verify', { email: this.proof.email, code: this.digits.value });
      this.end('code');
    } catch (e) {
      this.isChecking = false;
      if (e instanceof Problem && e.status === 403) this.guesses++;
      view.problem = this.guesses < mostGuesses ? explain(e) : t('There were too many wrong codes. Ask for a new one.');
      this.draw();
      this.digits.select();
    }
  }

  private async resend(): Promise<void> {
    const isTooSoon = Date.now() - this.sentAt < resendAfter && this.guesses < mostGuesses;
    view.problem = isTooSoon ? t('The email can take a minute. Wait for it before you ask for another.') : '';
    if (!isTooSoon) await this.send().catch((e: unknown) => (view.problem = explain(e)));
    this.draw(view.problem ? '' : t('A new code is on its way.'));
  }

  private draw(news = ''): void {
    if (this.off.signal.aborted) return;
    const { email, confirms } = this.proof;
    const delayed = t('Emails from this site are delayed right now. If none arrives, try again later.');
    const back = confirms ? t('Cancel') : t('Use another address');

    show(
      'mail',
      t('Check your email'),
      note(news || t('We have sent a code to {email}. It works for 10 minutes.', { email })),
      ...(this.isDelayed ? [make('p', { class: 'notice' }, delayed)] : []),
      form(
        () => void this.check(),
        make('label', { for: 'code' }, t('8-digit code')),
        this.digits,
        make('button', { type: 'submit', class: 'main', 'data-action': 'verify' }, t('Continue')),
      ),
      make(
        'div',
        { class: 'split' },
        button({ label: t('Send a new code'), action: 'resend', run: () => void this.resend() }),
        button({ label: back, action: 'back', run: () => this.end('back') }),
      ),
      note(t('Nothing yet? Look in your spam folder. The link in any of today’s emails works too.')),
    );
    this.digits.focus();
  }
}
