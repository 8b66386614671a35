// Claims with a passkey, and moves from one. Only the origin's page does either, because edges are trusted less.
import { t } from '../lang';
import { identify, signMove } from '../passkey/authenticator';
import { create } from '../passkey/create';
import { PasskeyError } from '../passkey/error';
import { known, type Passkey, worksAt } from '../passkey/known';
import { accountOf } from '../passkey/signature';
import type { Choice } from '../ui/choice';
import { claimFor } from './free';
import { type Act, ask, type Claim, credentialOf, passkeyOf } from './link';

/** The domain of passkeys, if the cluster's names and this browser allow them. */
export const domainOf = ({ passkey_domain: domain }: Claim): string | undefined =>
  domain && worksAt(location.href, domain) ? domain : undefined;

/** The passkeys that the viewer is known to have. The one of this browser may be what a replacement link replaces. */
export function passkeysOfViewer(c: Claim): Passkey[] {
  const isUsable = !c.replaces && known()?.domain === c.passkey_domain;
  return [passkeyOf(c.earlier_passkey), isUsable ? known() : undefined].filter((p) => !!p);
}

/** Whether the viewer was asked for the expected passkey. If that did not work, they may choose among all of theirs. */
let hasTriedExpected = false;

/** The buttons that claim with a passkey, the likelier one first. One passkey can have many passes. */
export function passkeyChoices(c: Claim, act: Act): Choice[] {
  const domain = domainOf(c);
  if (!domain) return [];
  const theirs = passkeysOfViewer(c);
  const ids = theirs.map((p) => p.id);
  const existing = (): Promise<Passkey> => {
    const hint = { key: theirs[0]?.key, id: hasTriedExpected ? undefined : ids[0] };
    hasTriedExpected = true;
    return identify(domain, hint);
  };
  const claim = (choose: () => Promise<Passkey>) => (): void =>
    act(async () => claimFor(c, credentialOf(await choose())));
  const both = [
    { label: 'Claim with a new passkey', action: 'new-passkey', run: claim(() => create(domain, c.pass_name, ids)) },
    { label: 'Use the passkey that I have', action: 'passkey', run: claim(existing) },
  ];
  return theirs.length > 0 ? both.reverse() : both;
}

/** The buttons that move a pass to another passkey. The viewer first chooses that, and then confirms with the old one. */
export function moveChoices(c: Claim, domain: string, act: Act): Choice[] {
  const move = (choose: () => Promise<Passkey>) => (): void =>
    act(async () => {
      const to = await choose();
      if (to.key === c.passkey) throw new Error(t('The pass is already on this passkey.'));
      return moveTo(accountOf(to.key), credentialOf(to));
    });
  const fresh = (): Promise<Passkey> => create(domain, c.pass_name, [c.credential_id, known()?.id]);
  return [
    { label: 'Move it to a new passkey', action: 'move-to-new', run: move(fresh) },
    { label: 'Move it to a passkey that I have', action: 'move-to-mine', run: move(() => identify(domain, {})) },
  ];
}

/** Moves the pass to an account, which `recipient` names for the origin. */
export async function moveTo(account: string, recipient: object = { wallet: account }): Promise<Claim> {
  const c = await ask(':read'); // for a fresh nonce
  const from = passkeyOf(c);
  if (!from || !c.move_nonce || !c.passkey_domain) return c;

  // The browser allows a former domain only if its /.well-known/webauthn lists this page (Related Origin Requests).
  const signature = await signMove(c.stranded_at ?? c.passkey_domain, from, c.move_nonce, account).catch(
    (e: unknown) => {
      if (c.stranded_at && e instanceof PasskeyError)
        throw new Error(t('Your old passkey could not be used here, so the pass has not moved.'));
      throw e;
    },
  );
  return ask(':move', { ...recipient, nonce: c.move_nonce, signature });
}
