// Why a wallet cannot buy from an open sale.
import type { SaleOffer } from '../api/api';
import { t } from '../lang';
import { chainName } from './chainname';
import { priceOf, tokenText } from './offertexts';

/** Why a wallet cannot pay a token now. Empty if it can. */
export function obstacleText(s: SaleOffer): string {
  if (!s.price || !s.obstacle) return '';
  const token = { token: s.price.symbol };
  if (s.obstacle === 'paused')
    return t('The issuer of {token} has stopped payments to this sale. Try again later.', token);
  if (s.obstacle === 'blocked') return t('The issuer of {token} has blocked this wallet.', token);
  const amounts = { funds: tokenText(s.funds ?? '0', s.price), price: priceOf(s), chain: chainName(s.chain) };
  return t('This wallet has {funds} on {chain}, and the pass costs {price}. Add some, and then buy it.', amounts);
}

/** Says so if only its limit keeps a wallet from a sale. */
export function limitText(sales: SaleOffer[]): string {
  const sale = sales.find((s) => s.taken >= s.per_wallet && s.sold < s.supply && !s.ended);
  return sale
    ? t('This wallet has reached the sale’s limit of {limit} for each wallet.', { limit: sale.per_wallet })
    : '';
}
