// Creates a pass with a sale for the chain's coin and one for a token, and prints its address.
import { setTimeout } from 'node:timers/promises';
import { createClient } from '@streamgate/client';

const gate = createClient({ url: process.env.ORIGIN, key: process.env.KEY });
const creator = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8';

const { contract } = await gate.createPasses({ name: 'Rowers' });
await gate.sellPasses({ contract, creator, number: 5, price_wei: '7000' });
await gate.sellPasses({ contract, creator, number: 5, price: { symbol: 'USDC', amount: '9000000' } });

const signal = AbortSignal.timeout(120_000);
while (!(await gate.listPassSales({ contract })).sales[0].transactions) await setTimeout(200, undefined, { signal });
console.log(contract);
