// What the API says about passes, and where it has them.
import type { components } from '../../../client/package/schema';
import { coinOf } from '../../../player/src/pass/coin';
import { whole } from '../gate/names';
import { spoken } from '../lang';
import { to } from '../route';

export type Schemas = components['schemas'];
export type Collection = Schemas['PassCollection'];
export type Pass = Schemas['PassDetails'];
export type Sale = Schemas['PassSale'];

/** Where a pass is. */
export interface PassAt {
  chain: number;
  contract: string;
}

export const secondsPerDay = 86_400;

/** A route that also works for contracts that the studio did not make. */
export const pathOf = (p: PassAt, route = ''): string => `/v1/passes/${p.contract}${route}?chain=${p.chain}`;

/** The address of a pass's page. */
export const pageOf = (p: PassAt, ...part: string[]): string => to('pass', `${p.chain}-${p.contract}`, ...part);

export const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** An amount in wei, in the chain's coin. */
export const money = (wei: string | bigint, chain: number): string => `${whole(String(wei), 18)} ${coinOf(chain)}`;

/** The same, to three digits. */
export const roughly = (wei: string | number, chain: number): string =>
  `${new Intl.NumberFormat(spoken(), { maximumSignificantDigits: 3 }).format(Number(wei) / 1e18)} ${coinOf(chain)}`;
