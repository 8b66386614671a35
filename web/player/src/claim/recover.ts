// The page /recover: asks for an email with one's links, or, from that email, moves passes to a new passkey.
import { Problem } from '../api/api';
import { words } from '../api/errors';
import { lacksPasskeys } from '../browser/inapp';
import { t } from '../lang';
import { identify } from '../passkey/authenticator';
import { create } from '../passkey/create';
import { PasskeyError } from '../passkey/error';
import { type Passkey, worksAt } from '../passkey/known';
import { make } from '../ui/dom';
import { call, credentialOf, secret } from './link';
import { choices, linkToCopy, note, secondary, show, view } from './view';

interface Recovery {
  /** They have a `url` once they are moving. */
  passes: { pass_name: string; url?: string }[];
  passkey_domain?: string;
}

// One element for the whole visit, so that an error does not delete what was typed. Browsers refuse some real addresses
// in a field of the type email.
const input = make('input', {
  id: 'mail',
  required: '',
  inputmode: 'email',
  autocomplete: 'email',
  autocapitalize: 'off',
  spellcheck: 'false',
});

function explain(e: unknown): string {
  if (!(e instanceof Problem)) return words(e);
  if (e.status === 400) return t('Enter your email address.');
  if (e.status === 404) return t('This link has expired or was used. Ask for a new email.');
  if (e.status === 409) return t('The pass is already on this passkey.');
  if (e.status === 429) return t('There were too many attempts. Try again later.');
  return `${t('That did not work')} (${e.message})`;
}

/** Runs a step, and calls `failed` once the problem is noted. */
async function attempt(step: () => Promise<void>, failed: (e: unknown) => void): Promise<void> {
  view.problem = '';
  show('turn', t('One moment'));
  try {
    await step();
  } catch (e) {
    view.problem = explain(e);
    failed(e);
  }
}

function showForm(): void {
  const form = make(
    'form',
    {},
    make('label', { for: 'mail' }, t('Your email address')),
    input,
    make('button', { type: 'submit', class: 'main' }, t('Send me my links')),
  );
  const send = async (): Promise<void> => {
    await call(':resend', { mail: input.value.trim() });
    const other = { label: 'Use another address', action: 'back', run: showForm };
    const text = t('If this address has a pass, its links are on their way. Look in your spam folder too.');
    show('in', t('Check your email'), note(text), secondary([other]));
  };
  form.addEventListener('submit', (e) => {
    e.preventDefault();
    void attempt(send, showForm);
  });
  show('', t('Lost your link or passkey?'), note(t('Enter the address that you ordered with.')), form);
}

/** Only a button moves the passes, and it needs a passkey, which no mail scanner has. */
function showOffer(offer: Recovery, token: string): void {
  const [first] = offer.passes;
  const domain = offer.passkey_domain;
  if (!first || !domain || !worksAt(location.href, domain)) {
    show('no', t('This link no longer works'), note(t('Ask whoever sent you the link.')));
    return;
  }
  const move = (choose: () => Promise<Passkey>) => (): void =>
    void attempt(
      async () => showMoving(await call(':recover', { token, ...credentialOf(await choose()) })),
      (e) => {
        view.triesElsewhere = e instanceof PasskeyError && e.triesElsewhere;
        if (e instanceof Problem && e.status === 404) showForm();
        else showOffer(offer, token);
      },
    );
  const inApp = t('Passkeys do not work in this browser. Copy the link, and paste it into Safari or Chrome.');
  show(
    '',
    t('Move your passes to a new passkey'),
    make('ul', {}, ...offer.passes.map((p) => make('li', { dir: 'auto' }, p.pass_name))),
    note(t('Afterwards, your old passkey does not open them.')),
    ...(lacksPasskeys() ? [note(inApp)] : []),
    ...(lacksPasskeys() || view.triesElsewhere ? [linkToCopy(lacksPasskeys())] : []),
    (lacksPasskeys() ? secondary : choices)([
      { label: 'Create a new passkey', action: 'new-passkey', run: move(() => create(domain, first.pass_name, [])) },
      { label: 'Use the passkey that I have', action: 'passkey', run: move(() => identify(domain, {})) },
    ]),
  );
}

/** The page of each pass shows when it has arrived. */
function showMoving({ passes }: Recovery): void {
  const [only] = passes;
  if (passes.length === 1 && only?.url) {
    location.replace(only.url);
    return;
  }
  const links = passes.map((p) => make('li', {}, make('a', { href: p.url ?? '', dir: 'auto' }, p.pass_name)));
  show('in', t('Your passes are on their way'), make('ul', { class: 'course' }, ...links));
}

export async function startRecovery(): Promise<void> {
  const token = secret();
  if (!token) return showForm();
  await attempt(async () => showOffer(await call(':readRecovery', { token }), token), showForm);
}
