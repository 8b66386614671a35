// The page /account. It signs a device in, and then shows its account or returns a login to the page that has sent it.
import { secret } from '../claim/link';
import { whenAvailable } from '../claim/retry';
import { choices, note, secondary, show, view } from '../claim/view';
import { t } from '../lang';
import { type Account, call, explain, readAccount } from './api';
import { awaitedAddress, emailForm, forgetAwaited, prove } from './code';
import { showOverview } from './overview';

const query = new URLSearchParams(location.search);
const destination = query.get('return') ?? '';
const state = query.get('state');
const prompt = query.get('prompt');
/** The site whose player has opened this window. */
const site = window.opener && query.get('site');

/** The email's link may open in another browser, where the state is worthless. The video's page then asks anew. */
const next = destination ? `/account?${new URLSearchParams({ return: destination.replace(/\?.*/, '') })}` : '/account';

interface Login {
  host: string;
  message?: string;
  signature?: string;
}

/** Runs a step, and starts over with its problem if it fails. */
async function attempt(step: () => Promise<void>): Promise<void> {
  view.problem = '';
  show('turn', t('One moment'));
  try {
    await step();
  } catch (e) {
    view.problem = explain(e);
    showForm();
  }
}

function showForm(): void {
  const about = t('One code opens everything that you bought. Your other devices stay signed in.');
  const form = emailForm(t('Email me a code'), (email) => void attempt(() => signIn(email)));
  const back = { label: 'Back', action: 'back', run: () => history.back() };
  const canGoBack = destination && history.length > 1;
  show('laptop', t('Sign in with email'), note(about), form, secondary(canGoBack ? [back] : []));
}

async function signIn(email: string): Promise<void> {
  const outcome = await prove({ email, next });
  const account = outcome === 'back' ? undefined : await readAccount(!destination);
  if (account) await proceed(account);
  else showForm();
}

async function proceed(account: Account): Promise<void> {
  if (!destination) showOverview(account, () => void start());
  else await returnLogin(account, false);
}

async function returnLogin(account: Account, confirmed: boolean): Promise<void> {
  if (!site && !state) return leaveWith('email');

  const video = /\/watch\/([^/?]+)/.exec(destination)?.[1];
  const to = site ? { return: site, video } : { return: destination };
  const { host, message, signature = '' } = await call<Login>('signIn', { ...to, confirmed });
  if (!message) return askToConfirm(account, host);

  if (site) window.opener.postMessage({ emailLogin: { message, signature } }, site);
  else leaveWith(`${new URLSearchParams({ email_state: state ?? '', message, signature })}`);
}

const leaveWith = (fragment: string): void => location.replace(`${destination}#${fragment}`);

function askToConfirm(account: Account, host: string): void {
  const go = (): void => void attempt(() => returnLogin(account, true));
  show(
    '',
    t('Sign in at {host}?', { host }),
    note(t('Signed in as {email}', { email: account.email })),
    choices([
      { label: 'Continue', action: 'confirm', run: go },
      { label: 'Use another address', action: 'other-email', run: showForm },
    ]),
  );
}

/** Only the button uses the link, so opening it is harmless. */
async function offerLink(link: string): Promise<void> {
  history.replaceState(null, '', location.pathname);
  const { email } = await whenAvailable(() => call<{ email: string }>('readLink', { link }));
  const use = async (): Promise<void> => {
    const verified = await call<{ next: string }>('verify', { link });
    forgetAwaited();
    location.replace(verified.next || '/account');
  };

  const label = t('Continue as {email}', { email });
  show('', t('Sign in with email'), choices([{ label, action: 'use-link', run: () => void attempt(use) }]));
}

const start = (): Promise<void> =>
  attempt(async () => {
    const account = await whenAvailable(() => readAccount(!destination));
    if (account && prompt !== 'other') await proceed(account);
    else if (prompt === 'quiet') leaveWith(`email_state=${encodeURIComponent(state ?? '')}`);
    else if (awaitedAddress()) await signIn(awaitedAddress());
    else showForm();
  });

export async function startAccount(): Promise<void> {
  document.title = `${t('Your account')} · ${document.querySelector('.name')?.textContent ?? ''}`;
  addEventListener('pageshow', (e) => e.persisted && location.reload());
  try {
    // Otherwise this page would lead to any address that a link names.
    if (destination) await whenAvailable(() => call('read', { return: destination }));
  } catch (e) {
    show('no', t('This link no longer works'), note(explain(e)));
    return;
  }

  const link = secret();
  await (link ? attempt(() => offerLink(link)) : start());
}
