// Passkeys on Chromium's virtual authenticator.

/** Gives a page an authenticator, and counts its prompts. */
export async function authenticator(page, credentials) {
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('WebAuthn.enable');
  const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const id = await cdp.send('WebAuthn.addVirtualAuthenticator', { options });
  for (const credential of credentials) await cdp.send('WebAuthn.addCredential', { ...id, credential });
  const made = { prompts: 0, credentials: async () => (await cdp.send('WebAuthn.getCredentials', id)).credentials };
  cdp.on('WebAuthn.credentialAsserted', () => made.prompts++);
  return made;
}
