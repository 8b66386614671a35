// A program for the client of 0.6, with that pin. It keeps both kinds of sales in one list, and has an exhaustive switch.
import { createClient, type Item } from '@streamgate/client';
import type {} from '@streamgate/client/pin/0.6';

const { ORIGIN = '', KEY, PASS: contract = '' } = process.env;
const gate = createClient({ url: ORIGIN, key: KEY });

const { sales, token_sales } = await gate.listPassSales({ contract });
for (const sale of sales.concat(token_sales))
  console.log(sale.price_wei === undefined ? `${sale.price?.amount} of a token` : `${sale.price_wei} wei`);

function costOf(source: NonNullable<Item<'listPassHolders'>['source']>): string {
  switch (source) {
    case 'card':
    case 'link':
    case 'sale':
      return 'paid';
    case 'gift':
      return 'free';
  }
}
console.log('cards are', costOf('card'));
