// Gets a pass from a sale: the wallet sends a transaction, or signs a claim that the operator pays for.
// Loaded when a viewer asks for a pass.
import { type ClaimStatus, Problem, type SaleOffer } from '../api/api';
import { t } from '../lang';
import type { Parts } from '../parts';
import { WalletError } from '../signin/walleterror';
import type { Wallet } from '../signin/wallets';
import { said } from '../text/words';

const askEvery = 1_000; // ms between questions about a claim
const askFor = 360_000; // ms: longer than the server tries

export async function buy(p: Parts, sale: SaleOffer, account: string): Promise<void> {
  if (p.login.isPasskey(account)) throw new Error(t('A passkey gets passes only through claim links. To get one here, sign in with a wallet.'));
  const wallet = await p.login.walletOf(account);
  if (!wallet?.request) throw new Error(t('This needs the wallet that you signed in with. Open the page in a browser that has it.'));
  const broke = sale.coins_wei === '0';
  if (sale.claim && (broke || !sale.transaction)) return await claim(p, sale, wallet, account);
  try {
    await send(p, sale, wallet, account);
  } catch (e) {
    if (!sale.claim || !(e instanceof WalletError) || !/insufficient|not enough/i.test(e.message)) throw e;
    await claim(p, sale, wallet, account); // its coins do not cover the fee
  }
}

/** Has the wallet send the transaction. */
async function send(p: Parts, { transaction: tx }: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  if (!tx) throw new Error(t('The sale has just ended.'));
  await onChain(wallet, tx.chainId);
  asks(p, wallet);
  const { chainId: _, ...call } = tx;
  await wallet.request?.('eth_sendTransaction', [{ ...call, from: account }]);
  onItsWay(p);
}

/** Has the wallet sign the claim, and the operator pay for it. */
async function claim(p: Parts, sale: SaleOffer, wallet: Wallet, account: string): Promise<void> {
  if (!sale.claim) throw new Error(t('The sale has just ended.'));
  await onChain(wallet, `0x${sale.chain.toString(16)}`); // wallets refuse typed data of another chain
  asks(p, wallet);
  const signature = (await wallet.request?.('eth_signTypedData_v4', [account, JSON.stringify(sale.claim.typed_data)])) as string;
  onItsWay(p);
  let status = await p.api.call<ClaimStatus>('POST', claimsOf(p.id), { chain: sale.chain, contract: sale.contract, deadline: sale.claim.deadline, signature });
  for (const end = Date.now() + askFor; Date.now() < end && p.store.now.phase === 'claiming'; ) {
    if (status.state === 'failed') throw new Error(said(status.detail ?? '', t('The claim failed.')));
    if (status.state === 'done') return;
    await new Promise((done) => setTimeout(done, askEvery));
    status = await again(p, status);
  }
}

async function again(p: Parts, status: ClaimStatus): Promise<ClaimStatus> {
  try {
    return await p.api.call<ClaimStatus>('GET', `${claimsOf(p.id)}/${encodeURIComponent(status.id)}`);
  } catch (e) {
    if (e instanceof Problem && e.status === 404) throw e;
    return status; // asked again soon
  }
}

/** Moves the wallet to the sale's chain. */
async function onChain(wallet: Wallet, chainId: string): Promise<void> {
  const now = await wallet.chain?.();
  if (now === undefined || now === Number(chainId)) return;
  await wallet.request?.('wallet_switchEthereumChain', [{ chainId }]);
}

/** Shows that the wallet waits for an answer. */
function asks(p: Parts, { name }: Wallet): void {
  p.store.send({ type: 'claiming', wallet: name });
  const back = (): void => {
    p.store.send({ type: 'not-claimed', detail: '' });
    p.login.offer();
  };
  p.screen.showChoices([{ label: 'Back', action: 'back', run: back }]);
}

/** Shows that nothing is left to do but wait. */
function onItsWay(p: Parts): void {
  p.store.send({ type: 'claiming', wallet: '' });
  p.screen.showChoices([]);
}

/** The path at which the operator is asked to pay for free passes. */
function claimsOf(video: string): string {
  return `/v1/videos/${encodeURIComponent(video)}/claims`;
}
