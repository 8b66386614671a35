// A gate in a sentence.
import type { JSX } from 'preact';
import { isForSale } from '../course/symbols';
import { list } from '../format';
import { t } from '../lang';
import type { Gate } from '../types';
import { type Found, nameOf, useContracts, whole } from './names';
import { type Condition, read } from './rules';

const mostIds = 5; // in a sentence

/** What a condition asks for, as a thing that one holds: "Workshop Pass", "50 Yard Hours". */
export function thing(c: Condition, f: Found | undefined): string {
  const name = nameOf(f, c.contract);
  const amount = c.kind === 'erc20' ? whole(c.min, f?.decimals) : c.min;
  const some = c.ids.length > 0 ? t('{name} no. {id}', { name, id: list(c.ids.length > mostIds ? [...c.ids.slice(0, mostIds), '…'] : c.ids, 'disjunction') }) : name;
  switch (c.kind) {
    case 'erc4907_user':
      return t('a rented {name}', { name: some });
    case 'erc5643':
      return t('an active subscription to {name}', { name: some });
  }
  return amount === '1' ? some : `${amount} ${some}`;
}

/** Whether a gate admits only the passes that the studio makes for selling. Undefined until they are known. */
export function useIsPaid(gate: Gate | undefined): boolean | undefined {
  const conditions = (gate && read(gate)?.ways.flat()) ?? [];
  const found = useContracts(conditions);
  if (conditions.length === 0 || conditions.some((c) => c.kind !== 'erc5643')) return false;
  return found.includes(undefined) ? undefined : found.every((f) => isForSale(f?.symbol));
}

/** Who may watch, in a few words. */
export function Sentence({ gate }: { gate: Gate }): JSX.Element {
  const rules = read(gate);
  const all = rules?.ways.flat() ?? [];
  const found = useContracts(all);
  const isPaid = useIsPaid(gate);
  if (isPaid) return <>{t('People who pay')}</>;
  if (!rules) return <>{t('Wallets that pass a long rule')}</>;
  if (rules.open) return <>{t('Everybody with the link')}</>;
  let at = 0;
  const ways = rules.ways.map((w) => {
    const things = w.map((c) => ({ c, f: found[at++] }));
    const people = things.filter(({ c }) => c.kind === 'allow').map(({ c }) => t('{n} wallets on your list', { n: c.wallets.length }));
    const held = things.filter(({ c }) => c.kind !== 'allow').map(({ c, f }) => thing(c, f));
    return list([...people, ...(held.length > 0 ? [t('holders of {things}', { things: list(held) })] : [])]);
  });
  const text = list(ways, 'disjunction');
  return <>{(text[0] ?? '').toUpperCase() + text.slice(1)}</>;
}
