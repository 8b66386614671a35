import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type ClaimStatus, Problem, type SaleOffer, type WalletTransaction } from '../src/api/api';
import { pay } from '../src/pass/pay';
import type { Checkout } from '../src/pass/purchase';
import { WalletError } from '../src/signin/walleterror';
import type { Wallet } from '../src/signin/wallets';

const call = (data: string): WalletTransaction => ({ data }) as WalletTransaction;
const forCoins = {
  chain: 1,
  contract: '0xc0',
  pass: '0xaa',
  open: true,
  taken: 0,
  transaction: call('buy'),
} as SaleOffer;
const price = { amount: '9', symbol: 'USDC', decimals: 0 };
const forTokens = { ...forCoins, contract: '0x70', price, approvals: [call('approve')] } as SaleOffer;
const sponsored = { ...forTokens, claim: { deadline: '', typed_data: {} } };
const sent: ClaimStatus = { id: 'c1', state: 'sent' };
let accounts = 0;

/** A buyer at some sales, which tests change as the chain would. */
function buyerAt(...offered: SaleOffer[]) {
  const account = `0x${++accounts}`;
  const b = {
    sales: structuredClone(offered),
    prompts: [] as string[],
    reads: {} as Record<string, unknown>,
    errors: [] as string[],
    send: vi.fn(async () => '0xhash'),
    edge: vi.fn(async () => sent),
    slow: vi.fn<(payAgain?: () => void) => void>(),
    hasPass: vi.fn(async () => false),
    change: (to: Partial<SaleOffer>) => Object.assign(b.sales[0] ?? {}, to),
    wait: (seconds = 10) => vi.advanceTimersByTimeAsync(seconds * 1000),
    async press(index = 0): Promise<void> {
      pay(page, { ...b.sales[index] } as SaleOffer, wallet, account).catch((e: Error) => b.errors.push(e.message));
      await b.wait();
    },
  };

  async function request(method: string, [first]: WalletTransaction[]): Promise<unknown> {
    if (!method.startsWith('eth_s')) return b.reads[method];
    b.prompts.push(first?.data ?? 'sign');
    return await b.send();
  }
  const wallet = { chain: async () => 1, request } as unknown as Wallet;
  const page: Checkout = {
    video: 'film',
    readSale: async (contract) => structuredClone(b.sales.find((s) => s.contract === contract)),
    hasPass: b.hasPass,
    call: b.edge,
    isWaiting: () => true,
    asks: vi.fn(),
    onItsWay: vi.fn(),
    slow: b.slow,
  };
  return b;
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it.each([new TypeError('Failed to fetch'), new Problem(504, '', 'timeout')])(
  'repeats a claim after %s',
  async (loss) => {
    const b = buyerAt(sponsored, forCoins);
    b.edge.mockRejectedValueOnce(loss).mockRejectedValueOnce(new Problem(429, '', 'too many'));
    await b.press();
    await b.press();
    await b.press(1);
    expect([b.prompts, b.errors]).toEqual([['sign'], []]);
    expect(b.edge).toHaveBeenLastCalledWith('GET', '/v1/videos/film/claims/c1');
  },
);

it('falls back after a refusal, and buys nothing if the pass arrives during the approval', async () => {
  const b = buyerAt(sponsored);
  b.edge.mockResolvedValue({ id: 'c1', state: 'failed' });
  await b.press();
  expect(b.errors).toEqual([expect.stringContaining('pay the network fee yourself')]);

  await b.press();
  b.change({ taken: 1, approvals: [] });
  await b.wait();
  expect(b.prompts).toEqual(['sign', 'approve']);
});

it('asks a wallet without coins, and waits for the block of an early receipt', async () => {
  const b = buyerAt({ ...forTokens, coins_wei: '0' });
  b.reads = {
    eth_getTransactionReceipt: { status: '0x1', blockHash: '0xab', blockNumber: '0x9' },
    eth_blockNumber: '0x8',
  };
  await b.press();
  b.change({ approvals: [] });
  await b.wait();
  expect(b.prompts).toEqual(['approve']);

  b.reads.eth_blockNumber = '0x9';
  await b.wait();
  expect(b.prompts).toEqual(['approve', 'buy']);
});

it('sends again after an expired request only if the buyer says so', async () => {
  const b = buyerAt(forCoins);
  b.send.mockRejectedValueOnce(new WalletError({ message: 'Request expired. Please try again.' }));
  await b.press();
  await b.press();
  await b.wait(60);
  expect([b.prompts, b.errors]).toEqual([['buy'], []]);

  b.slow.mock.lastCall?.[0]?.();
  await b.wait();
  expect(b.prompts).toEqual(['buy', 'buy']);
});

it('does not offer to pay again while the transaction is in the pool', async () => {
  const b = buyerAt(forCoins);
  b.reads = { eth_getTransactionByHash: { blockNumber: null } };
  await b.press();
  await b.wait(120);
  expect(b.slow.mock.calls).toEqual([[undefined]]);
});

it('offers that in the end if a mined transaction has bought nothing', async () => {
  const b = buyerAt(forCoins);
  b.reads = { eth_getTransactionByHash: { blockNumber: '0x9' } };
  await b.press();
  await b.wait(700);
  expect(b.slow.mock.calls).toEqual([[undefined], [expect.any(Function)]]);
});

it('asks again after a refusal in the wallet, and next month', async () => {
  const b = buyerAt(forCoins);
  b.send.mockRejectedValueOnce(new WalletError({ code: 4001 }));
  await b.press();
  await b.press();
  b.change({ taken: 1 });
  await b.press();
  expect(b.prompts).toEqual(['buy', 'buy', 'buy']);
});

it('does not pay again when a reorg returns the purchase to the pool', async () => {
  const b = buyerAt(forCoins);
  await b.press();
  b.change({ taken: 1 });
  await b.wait();
  b.change({ taken: 0 });
  await b.press();
  expect(b.prompts).toEqual(['buy']);
});

it('pays nothing for a wallet that may have its pass', async () => {
  const b = buyerAt(forCoins);
  b.hasPass.mockResolvedValueOnce(true).mockRejectedValue(new TypeError('Failed to fetch'));
  await b.press();
  await b.press();
  expect([b.prompts, b.errors]).toEqual([[], [expect.stringContaining('cannot be bought right now')]]);
});
