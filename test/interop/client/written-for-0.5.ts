// A program for the client of 0.5. It must work unchanged with every later client.
import { createClient, type Event } from '@streamgate/client';

const { ORIGIN = '', KEY, PASS: contract = '' } = process.env;
const gate = createClient({ url: ORIGIN, key: KEY });

const { sales, token_sales } = await gate.listPassSales({ contract });
for (const sale of sales.concat(token_sales))
  console.log(sale.price_wei === undefined ? `${sale.price?.amount} of a token` : `${sale.price_wei} wei`);

const isRefund = (event: Event) => event.type === 'order.refunded';
const { events } = await gate.listEvents();
console.log('refunds', events.filter(isRefund).length);
