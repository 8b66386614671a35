// The browsers inside apps such as Instagram, where links from social networks and some emails open. They have no
// passkeys: the API is missing, or every call fails as if the viewer had cancelled it.

const apps = /FBAN|FBAV|Instagram|musical_ly|Bytedance|Snapchat|LinkedInApp|MicroMessenger|\bLine\/|; wv\)/;

/** Whether the page runs in such a browser. Wallet apps count too. Some apps pass for Safari or Chrome. */
export function isInApp(n: { userAgent: string; standalone?: boolean } = navigator): boolean {
  // On iOS, all real browsers name Safari, except for a site on the home screen.
  const isWebView = /iPhone|iPad/.test(n.userAgent) && !n.userAgent.includes('Safari/') && !n.standalone;
  return isWebView || apps.test(n.userAgent);
}

/** Whether a viewer must go to another browser to use a passkey. */
export const lacksPasskeys = (): boolean => isInApp() || (isSecureContext && !('PublicKeyCredential' in window));
