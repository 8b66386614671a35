// How a viewer gets a pass: prices, what is left, and the creator's link.
import type { Offer, PublicSale } from '../api/api';
import { t } from '../lang';
import { coinOf } from './coin';
import { decimal } from './rule';

/** An amount of a token's smallest unit in whole tokens. Nothing is rounded. */
export function units(n: bigint, decimals = 0): string {
  const digits = n.toString().padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  return decimal(`${digits.slice(0, point)}.${digits.slice(point).replace(/0+$/, '')}`);
}

export const isFree = (s: PublicSale): boolean => s.price_wei === '0';

export const priceOf = (s: PublicSale): string => `${units(BigInt(s.price_wei), 18)} ${coinOf(s.chain)}`;

/** What is on sale, for a viewer who has not signed in. Empty if nothing is. */
export function offerText(offer: Offer | undefined): string {
  const sale = offer?.sales?.find((s) => s.open);
  if (!sale) return '';
  const left = { left: sale.supply - sale.sold, supply: sale.supply };
  return isFree(sale)
    ? t('Free to claim, {left} of {supply} left', left)
    : t('{price}, {left} of {supply} left', { price: priceOf(sale), ...left });
}

/** The button that gets a pass. */
export const saleWords = (s: PublicSale): string =>
  isFree(s) ? t('Claim a free pass') : t('Buy a pass for {price}', { price: priceOf(s) });

/** The link to the creator's page: their words, and the host that it leads to. */
export function linkWords({ host, words }: NonNullable<Offer['link']>): string {
  return words ? `${words} (${host})` : t('Get a pass at {host}', { host });
}
