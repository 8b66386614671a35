// How a viewer gets a pass: prices, what is left, and the creator's link.
import type { Offer, PublicSale, SaleLists, TokenPrice } from '../api/api';
import { t } from '../lang';
import { duration } from '../text/duration';
import { coinOf } from './coin';
import { century } from './ending';
import { decimal } from './rule';

/** An amount of a token's smallest unit in whole tokens. Nothing is rounded. */
export function units(n: bigint, decimals = 0): string {
  const digits = n.toString().padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  return decimal(`${digits.slice(0, point)}.${digits.slice(point).replace(/0+$/, '')}`);
}

export const isFree = (s: PublicSale): boolean => s.price_wei === '0';

export const priceOf = ({ price, price_wei: wei = '0', chain }: PublicSale): string =>
  price ? tokenText(price.amount, price) : `${units(BigInt(wei), 18)} ${coinOf(chain)}`;

export const tokenText = (amount: string, { decimals, symbol }: TokenPrice): string =>
  `${units(BigInt(amount), decimals)} ${symbol}`;

/** The sales of both kinds. Undefined if the edge has described none. */
export const salesOf = <T>({ sales, token_sales: forTokens }: SaleLists<T> = {}): T[] | undefined =>
  sales || forTokens ? [...(forTokens ?? []), ...(sales ?? [])] : undefined;

/** What a buyer must know before paying. Empty if all passes are free. */
export const takeBackText = (sales: PublicSale[]): string =>
  sales.every(isFree) ? '' : t('The seller can take the pass back, for example after a refund.');

const validityOf = ({ lasts_seconds: seconds }: PublicSale): string =>
  seconds && seconds < century ? t('valid for {time}', { time: duration(seconds) }) : t('does not expire');

/** A sale, for a viewer who has not signed in: "Workshop Pass: 0.02 ETH, valid for 30 days, 5 of 5 left". */
export function termsText(s: PublicSale): string {
  const price = isFree(s) ? t('free') : priceOf(s);
  const terms = { price, validity: validityOf(s), left: s.supply - s.sold, supply: s.supply };
  return t('{name}: {price}, {validity}, {left} of {supply} left', { name: s.pass_name || t('Pass'), ...terms });
}

export const openSales = (offer: Offer | undefined): PublicSale[] => salesOf(offer)?.filter((s) => s.open) ?? [];

/** The button that gets a pass. */
export function saleWords(s: PublicSale): string {
  const terms = { name: s.pass_name || t('a pass'), validity: validityOf(s) };
  return isFree(s)
    ? t('Get {name} for free ({validity})', terms)
    : t('Buy {name} for {price} ({validity})', { ...terms, price: priceOf(s) });
}
