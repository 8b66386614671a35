// What a site that sells needs from others: a chain, Stripe and a mail server, on the host "providers".
import { clientOf } from '../../browser/customers.mjs';
import { eventually } from '../../browser/shop.mjs';
import { server, world } from './fixture.mjs';

export const chain = 31337;
export const rpc = 'https://chain.providers.example.net';
const mailHost = 'mail.providers.example.net';
const bank = clientOf({ rpc });

/** Starts the providers, and returns the options with which emptySite uses them. */
export async function startProviders() {
  await world('start_providers', bank.account.address);
  await server.run(`echo 'chains: [{id: ${chain}, name: dev chain, rpc: ["${rpc}"], block_time: 1s}]' >chains.yaml`);

  return {
    flags: '--chains chains.yaml',
    variables: {
      STREAMGATE_ORIGIN_CARDS_API_URL: 'https://stripe.providers.example.net',
      STREAMGATE_ORIGIN_MAIL_SERVER: `smtps://${mailHost}`,
      STREAMGATE_ORIGIN_MAIL_FROM: 'passes@example.org',
    },
  };
}

/** Sends one coin to an account. */
export async function fund(to) {
  await bank.sendTransaction({ to, value: 10n ** 18n, chain: null });
  await eventually(`${to} has money`, () => bank.getBalance({ address: to }));
}

/** Waits for an email to this address. */
export function mailTo(address) {
  return eventually(`${address} has an email`, async () => {
    const messages = await (await fetch(`https://${mailHost}/messages`)).json();
    return messages?.find((m) => m.to.includes(address));
  });
}
