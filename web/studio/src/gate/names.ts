// What contracts are called. A gate only has their addresses.
import { useEffect, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call } from '../api';
import { useLoad } from '../use';

/** A contract that the origin found. */
export interface Found {
  chain: number;
  chain_name: string;
  address: string;
  kind: string;
  name: string;
  symbol?: string;
  supply?: string | number;
  holders?: number;
  token_id?: string;
  decimals?: number;
}

/** What looking for a contract answers. */
export interface Answer {
  found?: Found[];
  problem?: { kind: string; detail: string };
}

/** Looks for a contract by its address, its page at a marketplace, or its name. */
export const lookUp = (q: string, chain = 0): Promise<Answer> => call('GET', `/v1/contracts:lookup?q=${encodeURIComponent(q)}${chain ? `&chain=${chain}` : ''}`);

const known = new Map<string, Promise<Found | undefined>>();
const atOnce = 50; // contracts in one question

/** Contracts whose names are wanted, by chain. They are asked for together, because a page may have many gates. */
const wanted = new Map<number, Map<string, (f: Found | undefined) => void>>();

function ask(): void {
  for (const [chain, contracts] of wanted) {
    const all = [...contracts];
    for (let i = 0; i < all.length; i += atOnce) {
      const some = all.slice(i, i + atOnce);
      const answer = call<Answer>('GET', `/v1/contracts:lookup?chain=${chain}&${some.map(([address]) => `contract=${address}`).join('&')}`).catch(() => undefined);
      void answer.then((a) => {
        for (const [address, tell] of some) {
          const found = a?.found?.find((f) => f.address.toLowerCase() === address);
          if (!found) known.delete(key(chain, address)); // perhaps the chain does not answer: ask again next time
          tell(found);
        }
      });
    }
  }
  wanted.clear();
}

const key = (chain: number, address: string): string => `${chain} ${address.toLowerCase()}`;

/** Remembers a contract, so that it is not asked for again. */
export const remember = (f: Found): void => void known.set(key(f.chain, f.address), Promise.resolve(f));

function about(chain: number, address: string): Promise<Found | undefined> {
  const at = key(chain, address);
  let answer = known.get(at);
  if (!answer) {
    answer = new Promise((tell) => {
      if (wanted.size === 0) queueMicrotask(ask);
      wanted.set(chain, (wanted.get(chain) ?? new Map()).set(address.toLowerCase(), tell));
    });
    known.set(at, answer);
  }
  return answer;
}

/** The contracts of some conditions, by the order given. Those without an answer yet are undefined. */
export function useContracts(all: { chain: number; contract: string }[]): (Found | undefined)[] {
  const wanted = all.map((c) => key(c.chain, c.contract)).join();
  const [found, setFound] = useState<{ of: string; all: (Found | undefined)[] }>({ of: '', all: [] });
  useEffect(() => {
    let current = true;
    void Promise.all(all.map((c) => (c.contract ? about(c.chain, c.contract) : undefined))).then((f) => current && setFound({ of: wanted, all: f }));
    return () => {
      current = false;
    };
  }, [wanted]); // which has what matters of `all`
  return found.of === wanted ? found.all : all.map(() => undefined);
}

/** The name of a contract, or the ends of its address. */
export const nameOf = (f: Found | undefined, address: string): string => f?.name || f?.symbol || short(address);

/** What the contracts in all gates of the studio are called, by their short addresses, as they stand in sentences. */
export function useNames(): Map<string, string> {
  const all = useLoad<{ contracts: { chain: number; contract: string }[] }>('/v1/contracts?page_size=200&fields=chain,contract').data?.contracts ?? [];
  const found = useContracts(all);
  return new Map(all.flatMap((c, i) => (found[i]?.name ? [[short(c.contract.toLowerCase()), found[i].name]] : [])));
}

/** An amount in whole coins, for people: 1500000 with 6 decimals is 1.5. */
export function whole(amount: string, decimals = 0): string {
  const digits = amount.padStart(decimals + 1, '0');
  const rest = decimals > 0 ? digits.slice(-decimals).replace(/0+$/, '') : '';
  return digits.slice(0, digits.length - decimals) + (rest && `.${rest}`);
}

/** An amount in the smallest unit, from one in whole coins. Undefined if it is no such amount. */
export function smallest(amount: string, decimals = 0): string | undefined {
  const m = /^(\d{1,60})(?:[.,](\d+))?$/.exec(amount.trim());
  if (!m || (m[2] ?? '').replace(/0+$/, '').length > decimals) return undefined;
  const text = `${m[1]}${(m[2] ?? '').slice(0, decimals).padEnd(decimals, '0')}`.replace(/^0+/, '');
  return text || undefined;
}
