// Asks the device for the signatures of passkeys. Loaded on first use.
import { type Hex, hashMessage, keccak256, toHex } from 'viem';
import { t } from '../lang';
import { PasskeyError } from './error';
import { type Hint, type Passkey, remember } from './known';
import { accountOf, challengeOf, signatureOf, signersOf } from './signature';
import { descriptors, isDeviceBound, prompt, random } from './webauthn';

/** Signs up to two hashes. With `only`, the browser offers just the passkey with that id. */
async function assert(domain: string, hashes: Hex[], only?: string) {
  const challenge = hashes.length > 0 ? challengeOf(hashes) : random();
  const { id, response } = await prompt<AuthenticatorAssertionResponse>(() =>
    navigator.credentials.get({
      publicKey: { rpId: domain, challenge, allowCredentials: descriptors(only), userVerification: 'required' },
    }),
  );
  return { id, assertion: response, signers: signersOf(response) };
}

/**
 * Signs the message for the account of whichever passkey the viewer chooses. The key of the hint takes one prompt.
 * Otherwise the first prompt yields two candidates, and the second signs a message for each.
 */
export async function sign(
  domain: string,
  messageFor: (address: string) => Promise<string>,
  hint: Hint,
): Promise<{ passkey: Passkey; address: string; signature: string }> {
  let keys = hint.key ? [hint.key] : [];
  let only = hint.id;
  for (let prompts = 0; prompts < 2; prompts++) {
    const hashes: Hex[] = [];
    for (const key of keys) hashes.push(hashMessage(await messageFor(accountOf(key))));
    const { id, assertion, signers } = await assert(domain, hashes, only);
    const key = keys.find((k) => signers.includes(k));
    if (key) {
      const deviceBound = isDeviceBound(new Uint8Array(assertion.authenticatorData));
      const address = accountOf(key);
      const passkey = remember(domain, { key, id, deviceBound }, address);
      return { passkey, address, signature: signatureOf(key, assertion, hashes[1 - keys.indexOf(key)]) };
    }
    keys = signers;
    only = id;
  }
  throw new PasskeyError();
}

/** A passkey that the viewer has. */
export const identify = async (domain: string, hint: Hint): Promise<Passkey> =>
  (await sign(domain, async () => toHex(random()), hint)).passkey;

/** Signs the move of a pass from a passkey to a wallet, or to the account of another passkey. */
export async function signMove(domain: string, from: Passkey, nonce: string, to: string): Promise<string> {
  const hash = keccak256(toHex(`move ${nonce} to ${to.toLowerCase()}`));
  const { assertion, signers } = await assert(domain, [hash], from.id);
  if (!signers.includes(from.key)) throw new Error(t('The pass is on another passkey.'));
  return signatureOf(from.key, assertion);
}
