// Claims with a passkey, and moves from one. Only the origin's page does either, because edges are trusted less.
import { create, identify, signMove } from '../passkey/authenticator';
import { known, worksAt } from '../passkey/known';
import type { Choice } from '../ui/choice';
import { ask, type Claim } from './link';

/** The domain of passkeys, if the cluster's names and this browser allow them. */
export const domainOf = ({ passkey_domain: domain }: Claim): string | undefined =>
  domain && worksAt(location.href, domain) ? domain : undefined;

/** The buttons that claim with a passkey, the likelier one first. One passkey can have many passes. */
export function passkeyChoices(c: Claim, act: (what: () => Promise<Claim>) => void): Choice[] {
  const domain = domainOf(c);
  if (!domain) return [];
  const claim = (key: () => Promise<string>) => (): void => act(async () => ask('', { passkey: await key() }));
  const both = [
    { label: 'Claim with a new passkey', action: 'new-passkey', run: claim(() => create(domain, c.pass_name)) },
    { label: 'Use the passkey that I have', action: 'passkey', run: claim(() => identify(domain)) },
  ];
  return known() && !c.replaces ? both.reverse() : both;
}

export async function moveTo(wallet: string): Promise<Claim> {
  const c = await ask(':read'); // for a fresh nonce
  if (!c.passkey || !c.move_nonce || !c.passkey_domain) return c;
  const signature = await signMove(c.passkey_domain, c.passkey, c.move_nonce, wallet);
  return ask(':move', { wallet, nonce: c.move_nonce, signature });
}
