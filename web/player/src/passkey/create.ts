// Makes a passkey. Only the origin's claim page does that.
import { p256 } from '@noble/curves/nist';
import { sha256, toBytes, toHex } from 'viem';
import { spoken } from '../lang';
import { identify } from './authenticator';
import { type Passkey, remember } from './known';
import { accountOf, type Key } from './signature';
import { descriptors, isDeviceBound, prompt, random } from './webauthn';

const es256 = -7;
/** Authenticators may cut a name after 64 bytes, and the date and the tag must fit. */
const nameBytes = 32;

/** The id of a passkey that was saved, but whose key is not known yet. */
let unfinished: string | undefined;

/** Makes a passkey for a pass. It fails on a device that has one of the `existing` ones, given by their ids. */
export async function create(domain: string, pass: string, existing: (string | undefined)[]): Promise<Passkey> {
  if (!unfinished) {
    const name = nameFor(pass);
    const { id, response } = await prompt<AuthenticatorAttestationResponse>(() =>
      navigator.credentials.create({
        publicKey: {
          rp: { id: domain, name: domain },
          user: { id: random(), name, displayName: name }, // the id of an existing passkey would overwrite it
          challenge: random(),
          pubKeyCredParams: [{ type: 'public-key', alg: es256 }],
          authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
          excludeCredentials: descriptors(...existing),
        },
      }),
    );
    const made = readAttestation(domain, response);
    if (made) return remember(domain, { ...made, id }, accountOf(made.key));
    unfinished = id;
  }
  // Two signatures reveal the key too. If the viewer cancels them, the next attempt must not save another passkey.
  const made = await identify(domain, { id: unfinished });
  unfinished = undefined;
  return made;
}

/** What a password manager lists a passkey as. Two for the same pass must differ. */
function nameFor(pass: string): string {
  const { read } = new TextEncoder().encodeInto(pass, new Uint8Array(nameBytes));
  const date = new Date().toLocaleDateString(spoken(), { dateStyle: 'medium' });
  return `${pass.slice(0, read).trim()} (${date}, ${toHex(random(2)).slice(2)})`;
}

/**
 * Finds the key in the attestation object. getPublicKey() would be simpler, but with some password managers it is
 * missing, throws, or returns nothing.
 */
function readAttestation(domain: string, response: AuthenticatorAttestationResponse): Passkey | undefined {
  try {
    const attestation = toHex(new Uint8Array(response.attestationObject));
    // The authenticator data begin with the domain's hash. Their COSE key has x and y under the labels -2 and -3.
    const data = new RegExp(`(${sha256(toBytes(domain)).slice(2)}(?:..)+?)215820(.{64})225820(.{64})`);
    const [, head, x, y] = data.exec(attestation) ?? [];
    p256.ProjectivePoint.fromHex(`04${x}${y}`); // throws unless it is a point of the curve
    return { key: `0x${x}${y}` as Key, deviceBound: isDeviceBound(toBytes(`0x${head}`)) };
  } catch {
    return undefined;
  }
}
