// A program for the client of 0.6, with pin/latest. It names a value that needs a pin, and constructs a token sale.
import { type components, createClient, type Event } from '@streamgate/client';
import type {} from '@streamgate/client/pin/latest';

const { ORIGIN = '', KEY, PASS: contract = '' } = process.env;
const gate = createClient({ url: ORIGIN, key: KEY });

const isWithdrawal = (event: Event) => event.type === 'order.withdrawn';
const { events } = await gate.listEvents();
console.log('withdrawals', events.filter(isWithdrawal).length);

const { token_sales } = await gate.listPassSales({ contract });
const { price_wei: _, ...withoutCoinPrice } = token_sales[0];
const sale: components['schemas']['PassSale'] = withoutCoinPrice;
console.log(sale.price_wei ?? `${sale.price?.amount} of a token`);
