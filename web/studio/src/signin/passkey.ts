// A member's passkeys: asks the browser to create one or to sign in with one.
import { descriptors, random } from '../../../player/src/passkey/webauthn';
import { call } from '../api';
import { day, time } from '../format';
import { t } from '../lang';

/** What the origin says about its passkeys, and about the code of an invitation or a recovery link. */
export interface Challenge {
  challenge: string;
  domain: string;
  url: string;
  /** Why the origin's name does not allow passkeys. */
  unavailable?: string;
  /** A member has only passkeys of an earlier name. */
  site_moved?: boolean;
  name?: string;
  recovery?: boolean;
}

/** ES256, EdDSA, and RS256 for older versions of Windows Hello. */
const algorithms = [-7, -8, -257];
/** Authenticators may cut a name after 64 bytes, and the date must fit. */
const nameBytes = 30;

export const getChallenge = (invitation?: string): Promise<Challenge> =>
  call('POST', '/v1/login/passkey/challenge', invitation ? { invitation } : {});

/** Why this page cannot use passkeys; empty if it can. */
export function obstacle(c: Challenge): string {
  if (c.unavailable) {
    return t(
      'Passkeys do not work here, because the studio has no host name. The operator can set one in origin.public_url.',
    );
  }
  if (c.url !== location.origin) return t('Passkeys work only at {url}.', { url: c.url });
  if (!('PublicKeyCredential' in window))
    return t('This browser has no passkeys. Use Safari, Chrome, Edge or Firefox.');
  return '';
}

const decode = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));

const encode = (bytes: ArrayBuffer): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

/** `name` is that of the browser's exception. */
function adviceFor(name: unknown): string {
  switch (name) {
    case 'InvalidStateError':
      return t(
        'This device or password manager has one of your passkeys already. Choose another in the browser’s dialog.',
      );
    case 'SecurityError':
      return t(
        'The browser allows no passkeys at this address. The operator must give the studio a host name and a trusted certificate.',
      );
    case 'NotSupportedError':
    case 'ConstraintError':
      return t(
        'This device cannot create or use a passkey. Set up a screen lock, or choose your phone in the browser’s dialog.',
      );
  }
  // Browsers give one error whether the member cancelled, has no passkey, or has accepted a certificate warning.
  return t(
    'No passkey was used. Try again. If nothing asked you for one, the browser may not trust this site’s certificate.',
  );
}

async function ask<Response>(prompt: () => Promise<Credential | null>): Promise<{ id: string; response: Response }> {
  let credential: Credential | null;
  try {
    credential = await prompt();
  } catch (e) {
    throw new Error(adviceFor((e as Error | undefined)?.name)); // password managers throw objects of their own
  }
  if (!credential) throw new Error(adviceFor(''));
  return { id: credential.id, response: (credential as PublicKeyCredential).response as Response };
}

/** A name for a passkey that is created here. */
export function deviceName(): string {
  const [found] = /iPhone|iPad|Android|Windows|Mac|CrOS/.exec(navigator.userAgent) ?? [t('Computer')];
  return found === 'CrOS' ? 'Chromebook' : found;
}

/** What a password manager lists the passkey as. It must differ from a viewer's, and from one that was replaced. */
function labelFor(person: string): string {
  const { read } = new TextEncoder().encodeInto(person, new Uint8Array(nameBytes));
  return t('Studio: {name} ({when})', { name: person.slice(0, read), when: `${day(new Date())}, ${time(new Date())}` });
}

/** Creates a passkey, unless the device has one of the `existing` ones. It returns the fields that the API wants. */
async function create(c: Challenge, person: string, existing: string[] = []): Promise<Record<string, string>> {
  const label = labelFor(person);
  const { id, response } = await ask<AuthenticatorAttestationResponse>(() =>
    navigator.credentials.create({
      publicKey: {
        rp: { id: c.domain, name: c.domain },
        user: { id: random(), name: label, displayName: label }, // the id of an existing passkey would overwrite it
        challenge: decode(c.challenge),
        pubKeyCredParams: algorithms.map((alg) => ({ type: 'public-key', alg })),
        authenticatorSelection: { residentKey: 'required', requireResidentKey: true, userVerification: 'required' },
        excludeCredentials: descriptors(...existing),
      },
    }),
  );
  return {
    credential_id: id,
    client_data: encode(response.clientDataJSON),
    attestation: encode(response.attestationObject),
  };
}

/** Accepts an invitation or a recovery link. */
export async function joinByPasskey(invitation: string): Promise<void> {
  const c = await getChallenge(invitation);
  await call('POST', '/v1/login/passkey/join', { invitation, name: deviceName(), ...(await create(c, c.name ?? '')) });
}

export async function addPasskey(name: string, person: string, existing: string[]): Promise<void> {
  await call('POST', '/v1/passkeys', { name, ...(await create(await getChallenge(), person, existing)) });
}

/** Signs in with one of the `allowed` passkeys, or with any if none is named. */
export async function byPasskey(allowed: string[] = []): Promise<void> {
  const c = await getChallenge();
  const { id, response } = await ask<AuthenticatorAssertionResponse>(() =>
    navigator.credentials.get({
      publicKey: {
        rpId: c.domain,
        challenge: decode(c.challenge),
        userVerification: 'required',
        allowCredentials: descriptors(...allowed),
      },
    }),
  ).catch((e: unknown) => {
    if (!c.site_moved) throw e;
    throw new Error(
      t(
        'No passkey was used. If yours is from an earlier address of the studio, it does not work here: ask an owner or the operator for a recovery link.',
      ),
    );
  });
  await call('POST', '/v1/login/passkey/verify', {
    credential_id: id,
    client_data: encode(response.clientDataJSON),
    authenticator_data: encode(response.authenticatorData),
    signature: encode(response.signature),
  });
}
