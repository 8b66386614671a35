// Asks the device for passkeys and their signatures. Loaded on first use.
import { type Hex, hashMessage, keccak256, toHex } from 'viem';
import { t } from '../lang';
import { accountOf, challengeOf, type Key, signatureOf, signersOf } from './signature';
import { known, linked, remember } from './known';

const es256 = -7;
const random = (): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(32));

/** Browsers do not say whether the viewer cancelled, or has no passkey. */
async function prompt(asked: Promise<Credential | null>): Promise<PublicKeyCredential> {
  const credential = await asked.catch(() => null);
  if (!credential) throw new Error(t('No passkey was used. Try again, or use a wallet.'));
  return credential as PublicKeyCredential;
}

/** Makes a passkey, which password managers list under `name`. */
export async function create(domain: string, name: string): Promise<Key> {
  const { response } = await prompt(
    navigator.credentials.create({
      publicKey: {
        rp: { id: domain, name: domain },
        user: { id: random(), name, displayName: name }, // the id of an existing passkey would overwrite it
        challenge: random(),
        pubKeyCredParams: [{ type: 'public-key', alg: es256 }],
        authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
      },
    }),
  );
  const spki = (response as AuthenticatorAttestationResponse).getPublicKey?.();
  if (!spki) return identify(domain);
  const key = toHex(new Uint8Array(spki).slice(-64));
  remember(domain, key, accountOf(key));
  return key;
}

async function assert(domain: string, hashes: Hex[], id?: ArrayBuffer) {
  const allowCredentials = id ? [{ type: 'public-key' as const, id }] : [];
  const challenge = hashes.length > 0 ? challengeOf(hashes) : random();
  const { rawId, response } = await prompt(
    navigator.credentials.get({
      publicKey: { rpId: domain, challenge, allowCredentials, userVerification: 'required' },
    }),
  );
  const assertion = response as AuthenticatorAssertionResponse;
  return { rawId, assertion, signers: signersOf(assertion) };
}

export interface Signed {
  key: Key;
  address: string;
  signature: string;
}

/**
 * Signs the message for the account of whichever passkey the viewer chooses. A known key takes one prompt. Otherwise
 * the first prompt yields two candidates, and the second signs a message for each.
 */
export async function sign(domain: string, messageFor: (address: string) => Promise<string>): Promise<Signed> {
  let keys = [linked() ?? known()?.key ?? []].flat();
  let id: ArrayBuffer | undefined;
  for (let prompts = 0; prompts < 2; prompts++) {
    const hashes: Hex[] = [];
    for (const key of keys) hashes.push(hashMessage(await messageFor(accountOf(key))));
    const { rawId, assertion, signers } = await assert(domain, hashes, id);
    const key = keys.find((k) => signers.includes(k));
    if (key) {
      remember(domain, key, accountOf(key));
      return { key, address: accountOf(key), signature: signatureOf(key, assertion, hashes[1 - keys.indexOf(key)]) };
    }
    [keys, id] = [signers, rawId];
  }
  throw new Error(t('No passkey was used. Try again, or use a wallet.'));
}

/** The key of a passkey that the viewer has. */
export const identify = async (domain: string): Promise<Key> => (await sign(domain, async () => toHex(random()))).key;

/** Signs the move of a pass from a passkey to a wallet. */
export async function signMove(domain: string, key: Key, nonce: string, to: string): Promise<string> {
  const { assertion, signers } = await assert(domain, [keccak256(toHex(`move ${nonce} to ${to.toLowerCase()}`))]);
  if (!signers.includes(key)) throw new Error(t('The pass is on another passkey.'));
  return signatureOf(key, assertion);
}
