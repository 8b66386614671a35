import { expect, it, vi } from 'vitest';
import { Api, type Refusal } from '../src/api/api';
import { passActions } from '../src/card/actions';
import type { Parts } from '../src/parts';

const sale = { chain: 1, contract: '0x5a', price_wei: '0', supply: 5, sold: 1, ended: false, open: true };

function refused(refusal: Refusal, backend = '') {
  const session = { open: vi.fn() };
  const about = { facts: { offer: { sales: [sale] } } };
  const api = new Api('https://edge.test');
  const parts = { id: 'v', api, host: { backend }, store: { now: { refusal } }, about, session, login: {} };
  return { choices: passActions(parts as unknown as Parts), session };
}

it("a viewer whom a site's backend refuses gets a pass on the watch page", () => {
  const { choices } = refused({}, 'https://school.test/session');
  expect(choices).toMatchObject([
    { label: 'Get a pass for free (does not expire)', href: 'https://edge.test/watch/v', newTab: true },
  ]);
});

it('the edge is asked again for a sale that it could not read in time', () => {
  const { choices, session } = refused({});
  choices[0]?.run();
  expect(session.open).toHaveBeenCalledOnce();
});

it('a sale that is closed for this wallet is not offered', () => {
  expect(refused({ sales: [{ ...sale, open: false, per_wallet: 1, taken: 1 }] }).choices).toEqual([]);
});
