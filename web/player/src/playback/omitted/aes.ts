// Replaces hls.js' own AES decryption (vite.config.ts). The page is only served over HTTPS, where
// browsers have WebCrypto. hls.js reports an error if that fails.
export default class Unavailable {
  constructor() {
    throw new Error('WebCrypto could not decrypt the segment');
  }
}

/** Removes the padding of PKCS #7. */
export function removePadding(decrypted: Uint8Array): Uint8Array {
  return decrypted.slice(0, decrypted.length - (decrypted.at(-1) ?? 0));
}
