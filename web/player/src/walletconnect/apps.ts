// Wallet apps that a phone opens with a code of WalletConnect.
import type { App } from '../signin/walletapps';

const pages = { MetaMask: 'link.metamask.io', 'Trust Wallet': 'link.trustwallet.com', Rainbow: 'rnbwapp.com', Zerion: 'wallet.zerion.io' };

/** The apps by their links, and last whichever app the phone opens such codes with. */
export function appsFor(uri: string): App[] {
  const known = Object.entries(pages).map(([name, host]) => ({ name, link: `https://${host}/wc?uri=${encodeURIComponent(uri)}` }));
  return [...known, { name: 'Another app', link: uri }];
}
