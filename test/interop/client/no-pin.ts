// A program for the client of 0.6, without a pin. It reads price_wei from any sale, and has an exhaustive switch.
import { type components, createClient, type Item } from '@streamgate/client';

const { ORIGIN = '', KEY, CHAIN, PASS: contract = '' } = process.env;
const gate = createClient({ url: ORIGIN, key: KEY });
const priceOf = (sale: components['schemas']['PassSale']) => BigInt(sale.price_wei);

const { sales } = await gate.listPassSales({ contract });
console.log('prices', sales.map(priceOf).join());

const sale = await gate.getSale({ contract: sales[0].contract, chain: Number(CHAIN) });
console.log('two cost', String(2n * BigInt(sale.price_wei)));

const link = await gate.createClaimLink({ contract, order_id: '1001', name: 'Ada' });
console.log('order', link.order_id, link.name, link.state);

for await (const grant of gate.each('listGrants', { kind: 'claim_link' })) {
  if (grant.id.startsWith(contract.toLowerCase())) await gate.endGrant({ kind: grant.kind, grant: grant.id });
}
for await (const order of gate.each('listClaimLinks', { contract })) console.log('order', order.order_id, order.state);

function costOf(source: NonNullable<Item<'listPassHolders'>['source']>): string {
  switch (source) {
    case 'link':
    case 'sale':
      return 'paid';
    case 'gift':
      return 'free';
  }
}
console.log('gifts are', costOf('gift'));
