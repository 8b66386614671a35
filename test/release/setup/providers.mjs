// What a site that sells needs from others: a chain, Stripe, mail servers and a bucket, on the host "providers".
import assert from 'node:assert/strict';
import { clientOf } from '../../browser/customers.mjs';
import { eventually } from '../../browser/shop.mjs';
import { server, world } from './fixture.mjs';

export const chain = 31337;
export const rpc = 'https://chain.providers.example.net';
const stripe = 'https://stripe.providers.example.net';
const mailHost = 'mail.providers.example.net';
const bank = clientOf({ rpc });

/** The provider accepts every key that begins with this, unless it has expired. */
export const keyPrefix = 'k3yOfTheProvider';
/** The same chain, 150 ms away and behind a key. */
export const rpcWith = (key) => `${rpc}/v2/${key}`;
export const rpcWithKey = rpcWith(`${keyPrefix}0123456789`);

/** The mail server that requires STARTTLS and a login. */
export const mailAccount = {
  host: 'smtp.providers.example.net',
  port: '587',
  user: 'films@example.org',
  password: 'pa55wordOfTheMailServer/+ #%',
};

export const bucket = {
  endpoint: 'https://s3.providers.example.net',
  region: 'eu-west-1',
  name: 'film-backups',
  accessKey: 'AKIAOFTHEBUCKET',
  secretKey: 's3cretOfTheBucket/K7MDENG+bPxRfiCY',
};

/** Starts the providers, and returns the options with which emptySite uses them. */
export async function startProviders(url = rpc) {
  await world('start_providers', bank.account.address);
  await server.run(`echo 'chains: [{id: ${chain}, name: dev chain, rpc: ["${url}"], block_time: 1s}]' >chains.yaml`);

  return {
    flags: '--chains chains.yaml',
    variables: {
      STREAMGATE_ORIGIN_CARDS_API_URL: stripe,
      STREAMGATE_ORIGIN_MAIL_SERVER: `smtps://${mailHost}`,
      STREAMGATE_ORIGIN_MAIL_FROM: 'passes@example.org',
    },
  };
}

/** Starts the providers and the bucket. With the options that it returns, emptySite leaves them all to the studio. */
export async function startProvidersForStudio() {
  await world('start_providers', bank.account.address);
  await world('start_bucket', bucket.name, bucket.region, bucket.accessKey, bucket.secretKey);

  return {
    variables: {
      STREAMGATE_ORIGIN_CARDS_API_URL: stripe,
      // The studio accepts only public addresses, which those for documentation are not.
      STREAMGATE_ORIGIN_WEBHOOK_NETWORKS: '198.51.100.0/24',
    },
  };
}

/** Sends one coin to an account. */
export async function fund(to) {
  const hash = await bank.sendTransaction({ to, value: 10n ** 18n, chain: null });
  await bank.waitForTransactionReceipt({ hash });
}

/** Breaks a provider, or repairs it. The name is chain, stripe, mail, or one key of the chain. */
export async function setBroken(name, isBroken) {
  const response = await fetch(`https://faults.providers.example.net/${name}`, { method: isBroken ? 'PUT' : 'DELETE' });
  assert.ok(response.ok, await response.text());
}

/** Returns the emails that this address has so far. */
export async function mailsTo(address) {
  const messagesAt = async (host) => (await fetch(`https://${host}/messages`)).json();
  const messages = await Promise.all([mailHost, mailAccount.host].map(messagesAt));
  return messages.flat().filter((m) => m.to.includes(address));
}

/** Waits for an email to this address. */
export const mailTo = (address) => eventually(`${address} has an email`, async () => (await mailsTo(address))[0]);
