// The page of a claim link, which origins serve. Opening it changes nothing: only a button uses the link up.
import { Problem } from '../api/api';
import { words } from '../api/errors';
import { spoken, t, translate, translated } from '../lang';
import { getWallet } from '../signin/walletapps';
import { short } from '../text/short';
import { el, make } from '../ui/dom';
import { addressForm, type Chosen, choices, hasTyped, walletChoices, watchWallets } from './destination';
import { ask, type Claim } from './link';
import { domainOf, moveTo, passkeyChoices } from './passkey';
import { pause, waitInWords } from './wait';

const main = el('main');
let claim: Claim | undefined;
let picture = '';
let problem = '';
let busy = false;
let timer = 0;

const note = (text: string): HTMLElement => make('p', { class: 'soft' }, text);

function show(sign: string, title: string, ...rest: Node[]): void {
  const top =
    picture && sign !== 'no' && sign !== 'turn'
      ? make('img', { class: 'picture', alt: '', src: `data:image/jpeg;base64,${picture}` })
      : make('span', { class: `ring big ${sign}`, 'aria-hidden': 'true' });
  const heading = make('h1', { tabindex: '-1', dir: 'auto' }, title);
  const alert = problem ? [make('p', { class: 'error', role: 'alert' }, problem)] : [];
  main.replaceChildren(top, heading, ...alert, ...rest);
  heading.focus();
}

function explain(e: unknown): string {
  if (!(e instanceof Problem)) return words(e);
  if (e.status === 400) return t('This is not a wallet’s address. Copy it again.');
  return e.status === 409
    ? t('This link has been used, or no longer works.')
    : `${t('That did not work')} (${e.message})`;
}

/** Runs what a button does, and shows the result. */
async function act(what: () => Promise<Claim>): Promise<void> {
  if (busy) return;
  [busy, problem] = [true, ''];
  show('turn', t('One moment'));
  try {
    claim = await what();
  } catch (e) {
    problem = explain(e);
    claim = await ask(':read').catch(() => claim);
  }
  busy = false;
  render();
}

const claimFor: Chosen = (address) => void act(async () => ask('', { wallet: await address() }));

function validity(seconds: number): string {
  const [unit, size] = seconds < 86_400 ? ['hour', 3_600] : ['day', 86_400];
  const format = new Intl.NumberFormat(spoken(), {
    style: 'unit',
    unit,
    unitDisplay: 'long',
    maximumFractionDigits: 1,
  });
  return t('It is valid for {time} from when you claim it.', { time: format.format(seconds / size) });
}

function offer(c: Claim): void {
  const passkeys = passkeyChoices(c, act);
  const ways = [...walletChoices((wallet) => t('Claim with {wallet}', { wallet }), claimFor), ...passkeys];
  const elsewhere = make(
    'details',
    {},
    make('summary', {}, t('Enter a wallet’s address')),
    addressForm(t('Claim the pass'), claimFor),
    choices([{ ...getWallet, main: false }]),
  );
  elsewhere.open = ways.length === 0 || hasTyped();
  const terms = [
    t('This pass is waiting for you. Claiming it is free.'),
    c.lasts_seconds && !c.replaces ? validity(c.lasts_seconds) : '',
  ];
  const about = t('A passkey signs you in with your fingerprint, face or screen lock. You need no password or app.');
  show('', c.pass_name, note(terms.join(' ')), choices(ways), ...(passkeys.length > 0 ? [note(about)] : []), elsewhere);
}

function moveChoices(): HTMLElement {
  const move: Chosen = (address) => void act(async () => moveTo(await address()));
  const wallets = walletChoices((wallet) => t('Move it to {wallet}', { wallet }), move).map((c) => ({
    ...c,
    main: false,
  }));
  const all = make(
    'details',
    {},
    make('summary', {}, t('Move the pass to a wallet')),
    note(t('Afterwards you sign in with that wallet, and no longer with the passkey.')),
    choices(wallets),
    addressForm(t('Move the pass'), move),
  );
  all.open = problem !== '';
  return all;
}

function claimed(c: Claim): void {
  const key = c.passkey ? `#passkey=${c.passkey}` : ''; // saves a prompt
  const videos = c.videos.map((v) => ({
    label: t('Watch “{title}”', { title: v.title }),
    action: 'watch',
    href: v.url + key,
    run: () => undefined,
  }));
  const where = c.passkey
    ? t('The pass is on your passkey. Keep this link: it leads to your videos on any device.')
    : t('The pass went to the wallet {wallet}. Sign in with it to watch.', { wallet: short(c.wallet ?? '') });
  if (c.not_moved) problem ||= `${t('The pass could not be moved.')} ${t('Ask whoever sent you the link.')}`;
  show(
    'in',
    c.pass_name,
    note(where),
    videos.length > 0 ? choices(videos) : note(t('Its videos will appear here once they are published.')),
    ...(c.passkey && domainOf(c) ? [moveChoices()] : []),
  );
}

function render(): void {
  const c = claim;
  if (!c || busy) return;
  const askSender = note(t('Ask whoever sent you the link.'));
  clearTimeout(timer);
  if (c.state === 'open') offer(c);
  else if (c.state === 'claimed') claimed(c);
  else if (c.state === 'failed') {
    const again = { label: 'Try again', action: 'retry', run: () => claimFor(async () => c.wallet ?? '') };
    show('no', t('You did not get the pass'), askSender, choices([again]));
  } else if (c.state === 'claiming') {
    const wait = make('p', { class: 'soft', role: 'status' }, waitInWords(c));
    show('turn', t('Your pass is on its way'), wait);
    follow(c, wait);
  } else show('no', t('This link no longer works'), askSender);
}

/** Asks until the state has changed, and keeps the expected wait up to date. */
function follow(c: Claim, wait: HTMLElement): void {
  timer = window.setTimeout(async () => {
    const next = await ask(':read').catch(() => undefined);
    if (!wait.isConnected) return; // the page was drawn again meanwhile, and asks by itself
    claim = next ?? c;
    if (claim.state !== c.state) return render();
    const text = next && waitInWords(next);
    if (text !== undefined && text !== wait.textContent) wait.textContent = text; // screen readers read each change
    follow(claim, wait);
  }, pause(c));
}

addEventListener('hashchange', () => location.reload());
await translated();
translate(document);
watchWallets(render);
show('turn', t('One moment'));
try {
  claim = await ask<Claim>(':read', { picture: true });
  picture = claim.picture ?? '';
  render();
} catch (e) {
  if (e instanceof Problem && e.status === 404) {
    show('no', t('This link is incomplete or was replaced'), note(t('Ask whoever sent you the link.')));
  } else {
    problem = explain(e);
    show(
      'no',
      t('Something went wrong'),
      choices([{ label: 'Try again', action: 'retry', run: () => location.reload() }]),
    );
  }
}
