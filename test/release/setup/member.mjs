// A member with a wallet, who must be able to watch after each accident.
import assert from 'node:assert/strict';
import { answersOf, clientOf, purse } from '../../browser/customers.mjs';
import { openWithWallet } from '../../browser/mockwallet.mjs';
import { eventually, phone } from '../../browser/shop.mjs';
import { WatchPage } from '../../browser/watchpage.mjs';
import { execute, publish, server, site, siteURL, studioURL } from './fixture.mjs';
import { chain, fund, rpc } from './providers.mjs';

const wallet = clientOf({ rpc });

export const gateOf = (...passes) => ({
  any: passes.map((contract) => ({ erc5643: { chain, contract } })),
  confirmations: { [chain]: 1 },
});

/** Creates a pass with commands alone, which also work while the server's clock is shifted. */
export async function createPass(name, days) {
  const { contract } = await server.cli(`passes create '${name}' --lasts ${days * 24}h`);
  const isDeployed = async () =>
    (await server.cli('passes list')).passes.some((c) => c.contract === contract && c.state === 'done');
  await eventually(`${name} is deployed`, isDeployed);
  return contract;
}

/** Publishes the film for the holders of a new pass. */
async function publishForMembers(days) {
  await fund((await server.cli('passes payments')).chains[0].account);
  const pass = await createPass('Film Club', days);
  return { pass, video: await publish('/test/film.mp4', gateOf(pass)) };
}

const awaitHerPass = (pass) =>
  eventually('she has her pass', async () => {
    const { stdout } = await server.attempt(`streamgate passes holders ${pass}`);
    return stdout.toLowerCase().includes(wallet.account.address.toLowerCase());
  });

/** She is given a pass for the film. */
export async function admitMember() {
  const { pass, video } = await publishForMembers(1000);
  await server.run(`echo ${wallet.account.address} | streamgate passes give ${pass} -`);
  await awaitHerPass(pass);
  return { pass, video };
}

/** She pays for the film each month. No browser takes part, because the site's clock may be shifted. */
export async function sellMembership() {
  const { pass, video } = await publishForMembers(30);
  await server.run('echo rk_test_demo >stripe.key; streamgate cards connect --key-file stripe.key');
  const { id: sale } = await server.cli(`passes sell ${pass} --card --price '9 EUR' --every month`);

  const order = JSON.stringify({ sale, wallet: wallet.account.address });
  const checkout = await eventually('a checkout begins', async () => {
    const { code, stdout } = await execute(
      'curl',
      '--insecure',
      '--fail',
      '--json',
      order,
      `${studioURL}/v1/checkouts`,
    );
    return code === 0 && JSON.parse(stdout);
  });
  const page = new URL(checkout.url);
  const form = { button: 'pay', session: page.pathname.split('/').at(-1), email: 'mia@yard.example' };
  await fetch(`${page.origin}/press`, { method: 'POST', body: new URLSearchParams(form), redirect: 'manual' });

  await awaitHerPass(pass);
  return { pass, video };
}

export const awaitSite = (url = siteURL) =>
  eventually(`${url} is ready, with a valid certificate`, async () => {
    const { code } = await execute(
      'curl',
      '--silent',
      '--fail',
      '--cacert',
      site.ca,
      '--max-time',
      '5',
      `${url}/readyz`,
    );
    return code === 0;
  });

/** She opens the video in a new browser, signs in and gets the picture. */
export async function memberWatches(video, url = siteURL) {
  await awaitSite(url);
  const { browser, page } = await openWithWallet(site, purse, answersOf(wallet), phone);
  try {
    const watch = new WatchPage(page);
    await watch.observe();
    await page.goto(`${url}/watch/${video}`);
    await watch.signInBy('wallet:Purse');
    await watch.awaitState('active');
    await watch.awaitFrames(5);
    assert.deepEqual(watch.faults, []);
  } finally {
    await browser.close();
  }
}

/** Returns the site's checks by name, also while some fail. */
export async function checksOf(on) {
  const { stdout } = await on.attempt('streamgate status --json');
  const checks = stdout ? JSON.parse(stdout).checks : [];
  return Object.fromEntries(checks.map((c) => [c.name, c]));
}

/** Waits until a check has a state, and returns it. */
export async function awaitCheck(on, name, state) {
  let check;
  const hasState = async () => {
    check = (await checksOf(on))[name];
    return check?.state === state;
  };

  await eventually(`the check ${name} is ${state}`, hasState).catch((e) => {
    throw new Error(`${e.message}: ${JSON.stringify(check)}`);
  });
  return check;
}
