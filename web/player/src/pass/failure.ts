// What a buyer reads when a purchase fails.
import type { SaleOffer } from '../api/api';
import { words } from '../api/errors';
import { t } from '../lang';
import { WalletError } from '../signin/walleterror';
import { chainName } from './chainname';
import { coinOf } from './coin';
import { isFree } from './offertexts';

export const lacksCoins = (e: WalletError): boolean =>
  /insufficient|not enough|exceeds (the )?balance/i.test(e.message);

export const needsCoinsText = ({ chain }: SaleOffer): string =>
  t('This wallet needs some {coin} on {chain} for the network fee.', { coin: coinOf(chain), chain: chainName(chain) });

/** Why there is no pass, in our words. Those of the wallet go under Details. */
export function failureText(e: unknown, sale: SaleOffer): string {
  if (!(e instanceof WalletError)) return words(e);
  // Such a wallet is asked all the same, because somebody else may pay its gas. If not, its owner can only decline.
  if (sale.price && !sale.claim && sale.coins_wei === '0') return needsCoinsText(sale);
  if (e.why === 'declined') return words(e);
  if (!lacksCoins(e)) return t('Your wallet could not complete the request. Try again.');

  if (sale.price && /transfer amount|allowance/i.test(e.message)) return t('The purchase did not go through.'); // not about coins
  const coin = { coin: coinOf(sale.chain) };
  const paysOnlyTheFee = isFree(sale) || !!sale.price;
  return paysOnlyTheFee
    ? t('This wallet does not have enough {coin} for the network fee. Add some, and try again.', coin)
    : t('This wallet does not have enough {coin} for the price and the network fee. Add some, and try again.', coin);
}
