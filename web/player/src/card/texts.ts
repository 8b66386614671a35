// What the page tells the viewer in each state.
import { type Context, revokedText } from './cutofftexts';
import { t } from '../lang';
import { deniedText } from './refusaltexts';
import { short } from '../text/short';
import { type Page, removed, type Unsigned } from '../state';
import { sentence, together } from '../text/words';

/** The card's text for a state. */
export function textOf(p: Page, known: Context = {}): { title: string; text: string } {
  switch (p.phase) {
    case 'loading':
      return { title: t('Loading'), text: '' };
    case 'signed-out':
      return signInText(p);
    case 'opening':
      return { title: t('One moment'), text: t('Checking whether you may watch.') };
    case 'asking':
      if (!p.wallet) return { title: t('Sign in in the window that has opened'), text: t('It closes by itself, and the video starts here.') };
      return { title: t('Your wallet has a question for you'), text: t('Answer it in {wallet}. Its window may be behind this one.', { wallet: p.wallet }) };
    case 'unsigned':
      return p.unsigned ? unsignedText(p.unsigned) : { title: '', text: '' };
    case 'signing':
      return { title: t('Waiting for signatures'), text: p.detail };
    case 'unanswered':
      return { title: t('Waiting for the server'), text: t('The server has not yet confirmed that you may watch. The video starts by itself when it does. You can also sign in.') };
    case 'active':
    case 'pairing': // code.ts shows the code and what to do
      return { title: '', text: '' };
    case 'suspended':
      return { title: t('Waiting for the chain'), text: t('The server cannot reach the blockchain right now. The video continues by itself.') };
    case 'revoked':
      return revokedText(p, known);
    case 'claiming':
      return p.wallet
        ? { title: t('Your wallet has a question for you'), text: t('Answer it in {wallet}. Its window may be behind this one.', { wallet: p.wallet }) }
        : { title: t('Your pass is on its way'), text: p.detail || t('It takes one or two blocks of the chain. Then the video starts by itself.') };
    case 'denied':
      return deniedText(p, known);
    case 'full':
      return { title: t('All seats of your pass are taken'), text: together(t('Another viewer is using it.'), t('Stop watching elsewhere, or wait until another viewer stops.'), t('The video then starts by itself.')) };
    case 'expired':
      return { title: t('Renewing'), text: t('Your session has expired. Opening a new one.') };
    case 'closed':
      if (p.detail === removed) return { title: t('This video is no longer published'), text: t('Its creator has unpublished or deleted it.') };
      return { title: t('The session has ended'), text: t('It was closed, or the video was opened on another device. Open it again to continue watching.') };
    case 'lost':
      return { title: t('Connection lost'), text: t('The server has not answered for a while, so the video has stopped. It continues as soon as the server answers.') };
    case 'failed':
      if (p.retries) return { title: t('Temporarily unavailable'), text: together(p.detail, t('This page tries again by itself.')) };
      return { title: t('Something went wrong'), text: p.detail };
  }
}

/** What to do without a login, which depends on the wallets that the browser has. */
function signInText({ wallet, ways, detail }: Page): { title: string; text: string } {
  if (wallet) return { title: t('{wallet} is opening', { wallet }), text: t('Sign in there, and the video starts there. If the app does not open, copy the link and paste it into the browser inside {wallet}.', { wallet }) };
  switch (ways) {
    case 'wallets':
      return { title: t('Sign in to watch'), text: t('Choose a wallet and sign a message. It costs nothing and moves nothing.') };
    case 'link':
      return { title: t('Link your wallet to your account here'), text: t('Choose the wallet that has your pass and sign a message, once. It costs nothing and moves nothing.') };
    case 'apps':
      return { title: t('Open this video in the app that has your pass'), text: t('The app asks you to sign a message, which costs nothing, and the video starts there.') };
    case 'window':
      return { title: t('Sign in to watch'), text: t('A window opens in which you sign in. It closes by itself.') };
    case 'passkey':
      return { title: t('Sign in to watch'), text: t('Your passkey asks for your fingerprint, face or screen lock.') };
    case 'passkey-failed':
      return { title: t('Sign in to watch'), text: detail };
    case 'email':
      return { title: t('Sign in to watch'), text: t('Use the email address that you ordered with.') };
    case 'free':
      return { title: t('Get a free pass to watch'), text: t('A passkey signs you in with your fingerprint, face or screen lock. You need no password or app.') };
    case 'buy':
      return { title: t('Get a pass to watch'), text: t('You need a wallet to get one here. If you already have a pass, sign in.') };
    case 'elsewhere':
      return { title: t('Open in Safari or Chrome'), text: t('Passkeys do not work in this browser. Copy the link, and paste it into Safari or Chrome.') };
    case 'either':
      return { title: t('Sign in to watch'), text: t('Use the passkey or the wallet that has your pass. On a new device, your passkey asks twice.') };
    case 'none':
      return { title: t('This browser has no wallet'), text: t('A wallet is an app or a browser extension that holds your passes. Yours may be on your phone or in another browser.') };
  }
}

/** What happened in the wallet, and what to do. */
function unsignedText({ why, wallet, detail, asked = '', signed = '' }: Unsigned): { title: string; text: string } {
  switch (why) {
    case 'declined':
      return { title: t('You declined in your wallet'), text: t('Nothing was signed. The message only proves that the wallet is yours: it costs nothing and moves nothing.') };
    case 'pending':
      return { title: t('Your wallet has a question open'), text: t('Open {wallet}, answer the question there, and then ask again here.', { wallet }) };
    case 'locked':
      return { title: t('Your wallet is locked'), text: t('Unlock {wallet}, allow it to share an account with this page, and ask again.', { wallet }) };
    case 'unsupported':
      return { title: t('This wallet cannot sign messages'), text: t('Use another wallet that has your pass.') };
    case 'same-account':
      return { title: t('The wallet still shows the same account'), text: t('Switch from {account} to another account in {wallet}, and ask again.', { account: short(asked), wallet }) };
    case 'other-account':
      return { title: t('You signed with another account'), text: t('This page asked {asked}, and {signed} signed. You can watch with either, if it has the pass.', { asked: short(asked), signed: short(signed) }) };
    case 'broken':
      return { title: t('{wallet} could not sign', { wallet }), text: together(sentence(detail ?? ''), t('Ask again, or use another wallet.')) };
  }
}
