// Whether a page speaks to customers with a card, or to people with wallets. Pure: no DOM, no network.
import type { Offer, Plan } from '../api/api';

/** A video's facts, or what a page knows in their place. */
export interface Sold {
  offer?: Offer | undefined;
  /** The gate names a token that only wallets can have. */
  for_wallets?: boolean | undefined;
}

export const isOnChain = (plan: Plan): boolean => plan.kind === 'coin' || plan.kind === 'token';

export const cardPlans = (offer: Offer | undefined): Plan[] => offer?.plans?.filter((p) => p.kind === 'card') ?? [];

export const walletsLead = ({ offer, for_wallets: isForWallets }: Sold): boolean =>
  !!isForWallets || !!offer?.missing_prices || !!offer?.plans?.some(isOnChain);

/** Whether nobody needs a wallet, or a word about one. */
export const isSoldByCard = (video: Sold | undefined): boolean =>
  !!video && cardPlans(video.offer).length > 0 && !walletsLead(video);

export function madeFor(video: Sold): 'customers' | 'wallets' | undefined {
  if (walletsLead(video)) return 'wallets';
  return isSoldByCard(video) ? 'customers' : undefined;
}
