import { afterEach, expect, it, vi } from 'vitest';
import type { Wallet } from '../../player/src/signin/wallets';
import { Sender } from '../src/passes/wallet';

afterEach(() => vi.useRealTimers());

it.each([
  ['a hash of zero', '0x00', undefined],
  ['a provisional hash', '0xab', '0x6'],
])('waits for the block of an early receipt with %s', async (_, blockHash, head) => {
  vi.useFakeTimers();
  const receipt = { status: '0x1', blockNumber: '0x7', blockHash };
  const answers = new Map<string, unknown>([
    ['eth_estimateGas', '0x1'],
    ['eth_gasPrice', '0x1'],
    ['eth_getTransactionReceipt', receipt],
    ['eth_blockNumber', head],
  ]);
  const wallet = { address: async () => '0x1', chain: async () => 1, request: async (m: string) => answers.get(m) };
  const sender = await Sender.connect(wallet as unknown as Wallet, 1);

  const mined = vi.fn();
  void sender.send({ chain: 1, to: '0x2', data: '0x', does: 'ends the sale' }).then(mined);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(mined).not.toHaveBeenCalled();

  receipt.blockHash = '0xcd';
  answers.set('eth_blockNumber', head && '0x7');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(mined).toHaveBeenCalled();
});
