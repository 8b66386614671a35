// Passkeys on Chromium's virtual authenticator.

/** Gives a page an authenticator, and counts its prompts. Its passkeys sync, unless `options` say otherwise. */
export async function authenticator(page, credentials, options = {}) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('WebAuthn.enable');
  const abilities = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const syncs = { defaultBackupEligibility: true, defaultBackupState: true };
  const id = await cdp.send('WebAuthn.addVirtualAuthenticator', { options: { ...abilities, ...syncs, ...options } });
  for (const credential of credentials) await cdp.send('WebAuthn.addCredential', { ...id, credential });
  const made = { prompts: 0, credentials: async () => (await cdp.send('WebAuthn.getCredentials', id)).credentials };
  made.unplug = () => cdp.send('WebAuthn.removeVirtualAuthenticator', id);
  cdp.on('WebAuthn.credentialAsserted', ({ authenticatorId }) => {
    if (authenticatorId === id.authenticatorId) made.prompts++;
  });
  return made;
}

/** Like Windows Hello. */
export const deviceBound = { defaultBackupEligibility: false, defaultBackupState: false };

/**
 * Runs in the page: a password manager between it and the authenticator. `window.manager` holds its quirks, and gets
 * what the page asks for.
 */
export function passwordManager(quirks) {
  const manager = { ...quirks, calls: [] };
  window.manager = manager;
  const denied = () => {
    throw new Error('Permission denied to access object');
  };
  for (const method of ['create', 'get']) {
    const real = navigator.credentials[method].bind(navigator.credentials);
    navigator.credentials[method] = async ({ publicKey }) => {
      const named = publicKey.excludeCredentials ?? publicKey.allowCredentials ?? [];
      manager.calls.push({ method, named: named.length });
      if (manager.rejects?.[method]) throw new DOMException('', manager.rejects[method]);
      // The viewer has chosen another device in the browser's dialog, which has none of the excluded passkeys.
      const options = manager.otherDevice ? { ...publicKey, excludeCredentials: [] } : publicKey;
      const credential = await real({ publicKey: options });
      if (method === 'get') return credential;
      const { id, response } = credential;
      return {
        id,
        response: {
          getPublicKey: manager.emptyKey ? () => new ArrayBuffer(0) : denied,
          get attestationObject() {
            return manager.noAttestation ? denied() : response.attestationObject;
          },
        },
      };
    };
  }
}
