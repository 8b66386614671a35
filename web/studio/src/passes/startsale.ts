// The steps that start a sale. Repeating them with the same terms continues the same sale.
import type { Wallet } from '../../../player/src/signin/wallets';
import { call } from '../api';
import { t } from '../lang';
import { type Pass, pathOf, type Sale, type Schemas } from './pass';
import { Sender } from './wallet';

export type Terms = Pick<
  Sale,
  'creator' | 'price_wei' | 'price' | 'number' | 'per_wallet' | 'ends_at' | 'lasts_seconds'
>;

/** Adds a sale to the videos of its pass. Returns why some of them do not offer it, if so. */
export async function offer(pass: Pass, sale: string): Promise<string | undefined> {
  const { full, warnings = [] } = await call<{ full: number; warnings?: { detail: string }[] }>(
    'POST',
    pathOf(pass, `/sales/${sale}:offer`),
  );
  if (full > 0) throw new Error(t('A pass can offer four sales. End one and collect its money, then try again.'));
  return warnings[0]?.detail;
}

/** Starts a sale of a pass that the studio made, and returns its address. Without `payer`, the operator pays. */
export async function sellOwn(pass: Pass, terms: Terms, payer?: Sender): Promise<string> {
  const sale = await call<Sale>('POST', `/v1/passes/${pass.contract}/sales`, { ...terms, by_wallet: !!payer });
  if (payer && sale.deploy && !(await payer.exists(sale.contract))) await payer.send(sale.deploy);
  return sale.contract;
}

/** Starts and offers a sale of the creator's own contract. `earlier` are the sales that it has. */
export async function sellOther(
  pass: Pass,
  terms: Terms,
  wallet: Wallet | undefined,
  earlier: Sale[],
): Promise<string> {
  const sender = await Sender.connect(wallet, pass.chain);
  // Far above ids that are counted from 1: a buyer pays gas for each existing id that the sale skips.
  const first_id = 1_000_000 * (earlier.length + 1) + 1;
  const body = { ...terms, creator: terms.creator || sender.account, chain: pass.chain, pass: pass.contract, first_id };
  const headers = { 'Idempotency-Key': `sale after ${earlier.at(-1)?.contract ?? 'none'}` };
  const { contract, transactions } = await call<Schemas['PreparedSale']>('POST', '/v1/sales:prepare', body, {
    headers,
  });
  const [, grant] = transactions;
  if (!grant || !(await sender.accepts(grant))) {
    throw new Error(t('This account is not an admin of the pass, so it cannot sell it. Nothing was paid.'));
  }
  await sender.send(...((await sender.exists(contract)) ? [grant] : transactions));
  await offer(pass, contract);
  return contract;
}
