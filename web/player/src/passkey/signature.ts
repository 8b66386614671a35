// The account of a passkey, and its signatures. internal/security/passkey reads what this writes.
import { p256 } from '@noble/curves/nist';
import {
  concat,
  encodeAbiParameters,
  getCreate2Address,
  type Hex,
  keccak256,
  serializeErc6492Signature,
  sha256,
  toHex,
  zeroHash,
} from 'viem';

const factory = '0x933249871A2D14dE4214a03685eb359BCdD96cC2';
const implementation = '0xAD6B38Da4CF629c6f7f9785b6f5FaAE867297Ac0';
const create = '0x634bc7db'; // the selector of the factory's function

/** A P-256 public key: x, then y. */
export type Key = Hex;

/** The address of an ERC-1167 clone with the key appended. */
export function accountOf(key: Key): string {
  const bytecode = concat([
    '0x61006d3d81600a3d39f3363d3d373d3d3d363d73',
    implementation,
    '0x5af43d82803e903d91602b57fd5bf3',
    key,
  ]);
  return getCreate2Address({ from: factory, salt: zeroHash, bytecode });
}

/** What a passkey signs for up to two hashes. */
export const challengeOf = ([a = zeroHash, b = zeroHash]: Hex[]): Uint8Array<ArrayBuffer> =>
  new Uint8Array(keccak256(concat([a, b].sort()), 'bytes'));

const bytes = (b: ArrayBuffer): Uint8Array => new Uint8Array(b);

/** The contract refuses a high s, which half of all signatures have. */
const numbersOf = (a: AuthenticatorAssertionResponse) => p256.Signature.fromDER(bytes(a.signature)).normalizeS();

/** The two keys that could have made an assertion. Browsers tell a public key only when it is created. */
export function signersOf(a: AuthenticatorAssertionResponse): Key[] {
  const digest = sha256(concat([bytes(a.authenticatorData), sha256(bytes(a.clientDataJSON), 'bytes')]), 'bytes');
  return [0, 1].map((bit) =>
    toHex(numbersOf(a).addRecoveryBit(bit).recoverPublicKey(digest).toRawBytes(false).slice(1)),
  );
}

/** The signature of one of the challenge's hashes; `other` is the second one. */
export function signatureOf(key: Key, a: AuthenticatorAssertionResponse, other: Hex = zeroHash): Hex {
  const { r, s } = numbersOf(a);
  const client = new TextDecoder('latin1').decode(a.clientDataJSON); // one character for each byte
  const [number, data] = [{ type: 'uint256' }, { type: 'bytes' }] as const;
  const at = (field: string): bigint => BigInt(client.indexOf(field));
  const fields = encodeAbiParameters(
    [number, number, number, number, data, data],
    [
      r,
      s,
      at('"challenge":"'),
      at('"type":"webauthn.get"'),
      toHex(bytes(a.authenticatorData)),
      toHex(bytes(a.clientDataJSON)),
    ],
  );
  return serializeErc6492Signature({
    address: factory,
    data: concat([create, key]),
    signature: concat([fields, other]),
  });
}
