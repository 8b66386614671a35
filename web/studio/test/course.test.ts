import { expect, it } from 'vitest';
import { admits, withPasses } from '../src/course/gates';
import { choicesOf, isChanged, type Market, ownPlans } from '../src/course/plans';
import type { CardSale } from '../src/course/records';
import { amountOf, forever } from '../src/course/selling';
import { bundleSymbol, courseSymbol, isForSale, membershipSymbol, videoSymbol } from '../src/course/symbols';
import type { Collection } from '../src/passes/pass';
import type { Series } from '../src/types';

const at = (contract: string) => ({ chain: 1, contract });
const pass = (contract: string, symbol: string) => ({ ...at(contract), symbol, name: symbol }) as Collection;
const sale = (id: string, contract: string, terms: Partial<CardSale>) => ({ id, contract, ...terms }) as CardSale;
const passes = [pass('0xA', courseSymbol('oars')), pass('0xB', membershipSymbol), pass('0xC', 'OLD')];

function marketOf(allSeries: Series[], sales: CardSale[]): Market {
  return { allSeries, passes, sales, cards: { unfulfilled: 0 }, canMakePasses: true, hasEmailLogin: true };
}

const course = (id: string, ...contracts: string[]): Series => ({
  id,
  title: id,
  gate: withPasses(undefined, contracts.map(at)),
});

it('symbols never change, because existing passes are found by them', () => {
  const symbols = [courseSymbol('oars'), videoSymbol('oars'), bundleSymbol('sails', 'oars')];
  expect(symbols).toMatchInlineSnapshot(`
    [
      "C0FRLI99UWQ",
      "V0FRLI99UWQ",
      "B03MYZBSSS0",
    ]
  `);
  expect(bundleSymbol('oars', 'sails')).toBe(symbols[2]);
  expect([...symbols, membershipSymbol, 'MEMBERSHIP', undefined].map(isForSale)).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
  ]);
});

it('a pass joins a gate without changing its rules or settings', () => {
  const both = { all: [{ erc721: at('0xA') }, { allow: ['0x1'] }] };
  const gate = withPasses({ ...both, seats_per_token: 2 }, [at('0xA')]);
  expect(gate).toEqual({ any: [both, { erc5643: at('0xA') }], seats_per_token: 2 });
  expect(withPasses(gate, [at('0xa')])).toEqual(gate);
  expect(withPasses(gate, [], at('0xA'))).toEqual({ ...both, seats_per_token: 2 });
});

it('a pass that is not enough by itself is not admitted', () => {
  expect(admits({ erc721: { ...at('0xA'), min: 1 } }, at('0xA'))).toBe(true);
  expect(admits({ erc721: { ...at('0xA'), min: 2 } }, at('0xA'))).toBe(false);
  expect(admits({ erc5643: { ...at('0xA'), token_ids: ['1'] } }, at('0xA'))).toBe(false);
  expect(admits({ erc721: { chain: 2, contract: '0xA' } }, at('0xA'))).toBe(false);
});

it('an amount has at most two decimals, and is above zero', () => {
  expect(['79', ' 9,5', '9.50'].map(amountOf)).toEqual([79, 9.5, 9.5]);
  expect(['', '0', '0.00', '-1', '1.200', '1,200.00', '1e3', '€9'].map(amountOf).filter(Boolean)).toEqual([]);
});

it('a course without edits has no changes, even if its plans have different options and currencies', () => {
  const oars = course('oars', '0xA', '0xB', '0xC');
  const market = marketOf(
    [oars],
    [
      sale('1', '0xA', { price: '79 EUR', ...forever, tax: true }),
      sale('2', '0xB', { price: '9.50 USD', every: 'month', trial_days: 7 }),
      sale('3', '0xC', { price: '5 EUR', lasts_seconds: 86_400, no_resale: true }),
    ],
  );
  expect(choicesOf(oars, market, {}).filter(isChanged)).toEqual([]);

  const changed = choicesOf(oars, market, { plans: { 3: { amount: '6' } } }).filter(isChanged);
  expect(changed.map((c) => c.terms)).toEqual([{ price: '6 EUR', lasts_seconds: 86_400, no_resale: true }]);
});

it('an interrupted change of price is finished, also in another browser', () => {
  const oars = course('oars', '0xA');
  const sales = ['89 EUR', '79 EUR'].map((price) => sale(price, '0xA', { price, ...forever }));
  const changed = choicesOf(oars, marketOf([oars], sales), {}).filter(isChanged);
  expect(changed.map((c) => c.terms?.price)).toEqual(['89 EUR']);
});

it('a membership ends with its last course, and a pass from elsewhere with none', () => {
  const oars = course('oars', '0xB', '0xC');
  const sales = [sale('1', '0xB', { price: '9 EUR', every: 'month' }), sale('2', '0xC', { price: '5 EUR' })];
  expect(ownPlans(oars, marketOf([oars], sales)).map((p) => p.key)).toEqual(['month']);
  expect(ownPlans(oars, marketOf([oars, course('sails', '0xB')], sales))).toEqual([]);
});
