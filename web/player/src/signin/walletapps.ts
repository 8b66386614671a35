// The ways in on a phone whose browser has no wallet: each app opens this video in its own browser,
// where the wallet is.

export interface App {
  name: string;
  /** Opens the page in the app, or the app's download page if it is not installed. */
  link: string;
}

export function walletApps(page: URL): App[] {
  const here = page.origin + page.pathname + page.search;
  const whole = encodeURIComponent(here);
  return [
    { name: 'MetaMask', link: `https://link.metamask.io/dapp/${here.replace(/^https?:\/\//, '')}` },
    { name: 'Coinbase Wallet', link: `https://go.cb-w.com/dapp?cb_url=${whole}` },
    { name: 'Trust Wallet', link: `https://link.trustwallet.com/open_url?coin_id=60&url=${whole}` },
    { name: 'Phantom', link: `https://phantom.app/ul/browse/${whole}?ref=${encodeURIComponent(page.origin)}` },
    { name: 'OKX Wallet', link: `https://web3.okx.com/download?deeplink=${encodeURIComponent(`okx://wallet/dapp/url?dappUrl=${whole}`)}` },
  ];
}

/** Whether the browser runs on a phone or tablet. An iPad says that it is a Mac, but has a touch screen. */
export function isPhone(n: Pick<Navigator, 'userAgent' | 'maxTouchPoints'> = navigator): boolean {
  return /Android|iPhone|iPad|iPod/.test(n.userAgent) || (n.userAgent.includes('Macintosh') && n.maxTouchPoints > 1);
}

/** The button for somebody who has no wallet. */
export const getWallet = {
  label: 'Get a wallet',
  action: 'get-wallet',
  href: 'https://ethereum.org/wallets/find-wallet/',
  newTab: true,
  run: (): void => undefined,
};
