// What making and using a passkey have in common.
import { PasskeyError } from './error';

/** Where the authenticator data have their flags, and the one of a passkey that can be synced (WebAuthn, 6.1). */
const [flagsAt, backupEligible] = [32, 0x08];

export const random = (bytes = 32): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(bytes));

export const isDeviceBound = (authenticatorData: Uint8Array): boolean =>
  ((authenticatorData[flagsAt] ?? 0) & backupEligible) === 0;

/** Shows the browser's prompt. The id is in base64url. */
export async function prompt<Response extends AuthenticatorResponse>(
  ask: () => Promise<Credential | null>,
): Promise<{ id: string; response: Response }> {
  let credential: Credential | null;
  try {
    credential = await ask();
  } catch (e) {
    throw new PasskeyError((e as Error | undefined)?.name);
  }
  if (!credential) throw new PasskeyError();
  return { id: credential.id.replaceAll('=', ''), response: (credential as PublicKeyCredential).response as Response };
}

/** Names passkeys by their ids, and leaves out what is no id. */
export function descriptors(...ids: (string | undefined)[]): PublicKeyCredentialDescriptor[] {
  return [...new Set(ids)].flatMap((id) => {
    if (!id || !/^[\w-]+$/.test(id) || id.length % 4 === 1) return [];
    const bytes = atob(id.replaceAll('-', '+').replaceAll('_', '/'));
    return [{ type: 'public-key', id: Uint8Array.from(bytes, (c) => c.charCodeAt(0)) }];
  });
}
