import { expect, it } from 'vitest';
import { Api, type Refusal } from '../src/api/api';
import { passActions } from '../src/card/actions';
import type { Parts } from '../src/parts';

const sale = { chain: 1, contract: '0x5a', price_wei: '0', supply: 5, sold: 1, ended: false, open: true };
const plan = { kind: 'coin', chain: 1, sale: sale.contract, price: '0 ETH', sufficient: true } as const;

function refused(refusal: Refusal, backend = '') {
  const about = { facts: { offer: { plans: [plan], sales: [sale] } } };
  const api = new Api('https://edge.test');
  const parts = { id: 'v', api, host: { backend }, store: { now: { refusal } }, about, login: {} };
  return passActions(parts as unknown as Parts);
}

it("a viewer whom a site's backend refuses gets a pass on the watch page", () => {
  const choices = refused({}, 'https://school.test/session');
  expect(choices).toMatchObject([
    { label: 'Get a pass for free (does not expire)', href: 'https://edge.test/watch/v', newTab: true },
  ]);
});

it("a sale that a refusal lacks is offered as the video's facts have it", () => {
  expect(refused({ missing_prices: 'reading' })).toMatchObject([{ action: 'get-pass' }]);
});

it('a sale that the video has stopped offering is not taken from its old facts', () => {
  expect(refused({})).toEqual([]);
});

it('each plan names its pass, and an ended membership comes first', () => {
  const card = { kind: 'card', url: 'https://origin.test/buy?sale=a', sufficient: true } as const;
  const choices = refused({
    rules: [{ rule: 'erc5643', contract: '0xc1', enough: false, ended_at: '2026-01-01T00:00:00Z' }],
    plans: [
      { ...card, pass: '0xc0', pass_name: 'Course', price: '79 EUR', sufficient: false },
      { ...card, pass: '0xc1', pass_name: 'Club', price: '9 EUR', every: 'month', video_count: 3 },
    ],
  });
  expect(choices).toMatchObject([
    { label: 'Club · Join for €9 a month · 3 videos', href: `${card.url}&video=v` },
    { label: 'Course · Buy for €79 · not enough by itself' },
  ]);
});

it('a sale that is closed for this wallet is not offered', () => {
  expect(refused({ plans: [plan], sales: [{ ...sale, open: false, per_wallet: 1, taken: 1 }] })).toEqual([]);
});
