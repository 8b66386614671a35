const coins: Record<number, string> = { 56: 'BNB', 100: 'xDAI', 137: 'POL', 43114: 'AVAX' };

/** The coin in which a chain's prices and fees are paid. */
export const coinOf = (chain: number): string => coins[chain] ?? 'ETH';
