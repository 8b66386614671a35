// What a viewer reads whose video has stopped because the right to watch it ended.
import type { Transfer } from '../api/api';
import { clock } from '../text/clock';
import { spoken, t } from '../lang';
import { endedText, renewalText } from '../pass/ending';
import { type Needs, numbered } from '../pass/rule';
import { gateChanged, offSite, type Page } from '../state';
import { together } from '../text/words';

/** What the texts know besides the state. */
export interface Context {
  /** The sentence about who may watch, with its full stop. */
  audience?: string;
  needs?: Needs;
  /** Where the video stopped, in seconds. */
  at?: number;
  /** Whether the viewer has signed in with a passkey. */
  passkey?: boolean;
  /** Whether that is the one of an email account. */
  email?: boolean;
  /** Whether the card has a button that leads to a pass. */
  isOffered?: boolean;
}

/** Whether the pass was destroyed, which is how its issuer takes it back. */
export const isBurnt = (transfer: Transfer | undefined): boolean =>
  !!transfer?.token_id && /^(0x0+)?$/.test(transfer.to);

export function revokedText(
  p: Page,
  { audience = '', needs, at = 0, passkey, email, isOffered }: Context,
): { title: string; text: string } {
  if (p.reason === offSite)
    return {
      title: t('This site may no longer show the video'),
      text: t('Its creator has taken the site off the list. You can still watch on the video’s own page.'),
    };
  const position = { position: clock(at) };
  const again = p.waits
    ? t('Once you may watch again, the video starts here by itself.')
    : t('Once you may watch again, the video continues from {position}.', position);
  const holder = passkey ? t('This passkey does not meet the new rule.') : t('This wallet does not meet the new rule.');
  const unmet = email ? t('{sentence}.', { sentence: t('This account has no valid pass for this video') }) : holder;
  if (p.reason === gateChanged)
    return {
      title: t('The creator changed who may watch'),
      text: together(unmet, audience, again),
    };
  if (isBurnt(p.transfer))
    return {
      title: t('This pass was cancelled or replaced'),
      text: t('If you did not expect this, ask whoever gave you the pass.'),
    };
  if (p.transfer && p.waits) return { title: t('Your pass has moved on'), text: again };
  if (p.transfer) {
    const left = t('{pass} left this wallet at {time}, so the video stopped.', {
      pass: movedText(p.transfer, needs),
      time: timeOfDay(p.receipt?.decided_at),
    });
    return {
      title: t('Your pass has moved on'),
      text: together(left, t('If it comes back, the video continues from {position}.', position)),
    };
  }
  const kind = needs?.kind;
  if (p.endsAt && kind !== 'rental')
    return { title: endedText(p.endsAt), text: together(isOffered ? '' : renewalText(), again) };
  const title =
    kind === 'subscription'
      ? t('Your subscription has ended')
      : kind === 'rental'
        ? t('Your rental has ended')
        : t('You no longer hold the pass');
  return { title, text: together(audience, again) };
}

/** The rules of a summary that name a contract. */
export const leavesOf = (n: Needs | undefined): Needs[] => n?.of?.flatMap(leavesOf) ?? (n?.contract ? [n] : []);

/** What has left the wallet, such as "Workshop Pass no. 212". */
export function movedText({ chain, contract, token_id }: Transfer, needs: Needs | undefined): string {
  const name =
    leavesOf(needs).find((n) => n.chain === chain && n.contract?.toLowerCase() === contract.toLowerCase())?.name ||
    t('Your pass');
  return token_id ? numbered(name, token_id) : name;
}

/** A time as on the viewer's clock; the present one by default. */
export const timeOfDay = (time?: string): string =>
  new Date(time ?? Date.now()).toLocaleTimeString(spoken(), { timeStyle: 'short' });
