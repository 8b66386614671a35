// A link that nobody has used, or a free pass: the ways to claim it.
import { lacksPasskeys } from '../browser/inapp';
import { t } from '../lang';
import { century } from '../pass/ending';
import { getWallet } from '../signin/walletapps';
import { duration } from '../text/duration';
import { together } from '../text/words';
import { make } from '../ui/dom';
import { addressForm, type Chosen, hasTyped, walletChoices } from './destination';
import { buyer, emailWay } from './email';
import { type Act, ask, type Claim } from './link';
import { passkeyChoices, passkeysOfViewer } from './passkey';
import { choices, fold, linkToCopy, note, secondary, show, view } from './view';

export function showOpen(c: Claim, act: Act): void {
  const forWallet: Chosen = (address) => act(async () => ask('', { wallet: await address() }));
  // On this page, a free sale gives passes only to passkeys. Wallets claim on the video's page.
  const takesWallets = (!c.free || c.replaces) && !c.no_resale;
  const wallets = takesWallets ? walletChoices((wallet) => t('Claim with {wallet}', { wallet }), forWallet) : [];
  const byAddress = takesWallets ? [addressForm(t('Claim the pass'), forWallet), secondary([getWallet])] : [];
  const passkeys = passkeyChoices(c, act);
  const otherWays = (open: boolean, ...content: Node[]): Node[] =>
    content.length > 0 ? [fold(t('Other ways to claim it'), open || hasTyped(), ...content)] : [];
  const page = (...content: Node[]): void => show('', c.pass_name, note(termsOf(c)), ...content);

  if (c.email_login) {
    const usable = lacksPasskeys() ? [] : passkeys;
    const hasPasskey = usable.length > 0 && passkeysOfViewer(c).length > 0 && !buyer.account;
    const byEmail = emailWay(c, act, !hasPasskey);
    const [first, ...others] = usable;
    const main = hasPasskey && first ? [choices([first]), ...byEmail] : [...byEmail, secondary(usable.slice(0, 1))];
    page(...main, ...otherWays(false, secondary([...others, ...wallets]), ...byAddress));
    return;
  }
  if (c.passkey_domain && lacksPasskeys() && wallets.length === 0) {
    page(
      make('h2', {}, t('Open in Safari or Chrome')),
      note(t('Passkeys do not work in this browser. Copy the link, and paste it into Safari or Chrome.')),
      linkToCopy(true),
      ...otherWays(false, ...(passkeys.length > 0 ? [secondary(passkeys)] : []), ...byAddress),
    );
    return;
  }
  const elsewhere = view.triesElsewhere ? [linkToCopy()] : [];
  const [existing, ...rest] = passkeys;
  if (existing && passkeysOfViewer(c).length > 0 && !lacksPasskeys()) {
    page(
      choices([existing]),
      note(t('You already have a passkey here. Use it again to keep your passes together.')),
      ...elsewhere,
      ...otherWays(view.problem !== '', secondary([...rest, ...wallets]), ...byAddress),
    );
    return;
  }
  const about = t('A passkey signs you in with your fingerprint, face or screen lock. You need no password or app.');
  page(
    choices([...wallets, ...passkeys]),
    ...(passkeys.length > 0 ? [note(about)] : []),
    ...elsewhere,
    ...otherWays(wallets.length + passkeys.length === 0, ...byAddress),
  );
}

function termsOf({ lasts_seconds: seconds, replaces, free }: Claim): string {
  const validity =
    seconds &&
    seconds < century &&
    !replaces &&
    t('It is valid for {time} from when you claim it.', { time: duration(seconds) });
  // Whoever was sent a link may have paid for it.
  const waiting = free ? t('This pass is waiting for you. Claiming it is free.') : t('This pass is waiting for you.');
  return together(waiting, validity || '');
}
