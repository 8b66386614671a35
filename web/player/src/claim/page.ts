// The page of a claim link, which origins serve. Opening it changes nothing: only a button uses the link up.
import { explain as explainForAccount, fieldOf } from '../account/api';
import { startAccount } from '../account/page';
import { Problem } from '../api/api';
import { isTemporary, words } from '../api/errors';
import { startCancelling } from '../cancel/order';
import { t, translate, translated } from '../lang';
import { PasskeyError } from '../passkey/error';
import { make } from '../ui/dom';
import { startBuying } from './buy';
import { showClaimed } from './claimed';
import { watchWallets } from './destination';
import { buyer, claimByEmail } from './email';
import { offersFreePass, readFree } from './free';
import { ask, type Claim } from './link';
import { showOpen } from './open';
import { startRecovery } from './recover';
import { showLogo } from '../ui/logo';
import { whenAvailable } from './retry';
import { choices, lostLink, note, show, view } from './view';
import { pause, waitInWords } from './wait';

let claim: Claim | undefined;
let busy = false;
let timer = 0;

const read = (): Promise<Claim> => (offersFreePass() ? readFree() : ask(':read', { picture: !view.picture }));

function explain(e: unknown): string {
  if (!(e instanceof Problem) || isTemporary(e)) return words(e);
  const field = fieldOf(e);
  if (field === '/email' || e.status === 401) return explainForAccount(e);
  if (field === '/wallet') return t('This is not a wallet’s address. Copy it again.');
  if (field === '/recovery') return t('A recovered pass can move to a wallet only after seven days.');
  if (field === '/resale') return t('It stays on your passkey, and cannot be resold.');
  if (offersFreePass()) {
    if (e.status === 409 && field === '/passkey')
      return buyer.account ? t('You already have this pass.') : t('This passkey has already had its free pass.');
    if (e.status === 409 || e.status === 404) return t('{sentence}.', { sentence: t('The free passes are gone') });
    if (e.status === 429) return t('Too many free passes were claimed today. Try again later.');
  }
  if (e.status === 429 && claim?.state === 'claimed')
    return t('The pass was moved too often today. Try again tomorrow.');
  return e.status === 409
    ? t('This link has been used, or no longer works.')
    : `${t('That did not work')} (${e.message})`;
}

/** Runs what a button does, and shows the result. */
async function act(what: () => Promise<Claim>): Promise<void> {
  if (busy) return;
  busy = true;
  view.problem = '';
  view.triesElsewhere = false;
  show('turn', t('One moment'));
  try {
    claim = await what();
  } catch (e) {
    view.problem = explain(e);
    view.triesElsewhere = e instanceof PasskeyError && e.triesElsewhere;
    if (e instanceof Problem && e.status === 401) buyer.account = undefined;
    claim = await read().catch((again: unknown) => (offersFreePass() && again instanceof Problem ? undefined : claim));
  }
  busy = false;
  if (claim) render();
  else showNoPass();
}

/** Says that a free pass cannot be had. The problem has the reason. */
function showNoPass(): void {
  const back = { label: 'Back', action: 'back', run: () => history.back() };
  show('no', t('You did not get the pass'), choices(history.length > 1 ? [back] : []));
}

function render(): void {
  const c = claim;
  if (!c || busy) return;
  const askSender = note(t('Ask whoever sent you the link.'));
  clearTimeout(timer);
  if (c.state === 'open') showOpen(c, act);
  else if (c.state === 'claimed') showClaimed(c, act);
  else if (c.state === 'failed' && c.free) show('no', t('The free passes are gone'));
  else if (c.state === 'failed') {
    const again = { label: 'Try again', action: 'retry', run: () => void act(() => ask('', { wallet: c.wallet })) };
    show('no', t('You did not get the pass'), askSender, choices([again]));
  } else if (c.state === 'claiming') {
    const wait = make('p', { class: 'soft', role: 'status' }, waitInWords(c));
    show('turn', t('Your pass is on its way'), wait);
    follow(c, wait);
  } else show('no', t('This link no longer works'), askSender, ...lostLink());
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

async function startClaim(): Promise<void> {
  watchWallets(render);
  show('turn', t('One moment'));
  try {
    claim = await whenAvailable(read);
    view.picture = claim.picture ?? '';
    if (claim.email_login || claim.in_account) await buyer.read();
    render();
    if (claim.state === 'open' && claim.email_login && buyer.awaited) claimByEmail(claim, act, buyer.awaited);
  } catch (e) {
    const status = e instanceof Problem ? e.status : 0;
    if (status === 404 && !offersFreePass()) {
      show(
        'no',
        t('This link is incomplete or was replaced'),
        note(t('Ask whoever sent you the link.')),
        ...lostLink(),
      );
    } else {
      view.problem = explain(e);
      const again = { label: 'Try again', action: 'retry', run: () => location.reload() };
      if (offersFreePass() && [404, 409, 429].includes(status)) showNoPass();
      else show('no', t('Something went wrong'), choices([again]));
    }
  }
}

addEventListener('hashchange', () => location.reload());
document.querySelectorAll<HTMLImageElement>('img.logo').forEach(showLogo);
await translated();
translate(document);
const legalTitle = document.querySelector('.legal h1')?.textContent; // the origin has written that page
document.title = `${legalTitle ?? document.title} · ${document.querySelector('.name')?.textContent ?? ''}`;
const otherPages: Record<string, () => Promise<void>> = {
  '/recover': startRecovery,
  '/buy': startBuying,
  '/account': startAccount,
  '/cancel': startCancelling,
  '/withdraw': startCancelling,
};
if (!legalTitle) await (otherPages[location.pathname] ?? startClaim)();
