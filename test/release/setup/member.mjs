// A member with a wallet, who must be able to watch after each accident.
import assert from 'node:assert/strict';
import { answersOf, clientOf, purse } from '../../browser/customers.mjs';
import { openWithWallet } from '../../browser/mockwallet.mjs';
import { eventually, phone } from '../../browser/shop.mjs';
import { WatchPage } from '../../browser/watchpage.mjs';
import { execute, publish, server, site, siteURL } from './fixture.mjs';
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

/** Publishes the film for the holders of a new pass, and gives her one. */
export async function admitMember() {
  await fund((await server.cli('passes payments')).chains[0].account);
  const pass = await createPass('Film Club', 1000);
  await server.run(`echo ${wallet.account.address} | streamgate passes give ${pass} -`);

  const holds = async () => (await server.attempt(`streamgate passes holders ${pass}`)).stdout;
  const video = await publish('/test/film.mp4', gateOf(pass));
  await eventually('she has her pass', async () =>
    (await holds()).toLowerCase().includes(wallet.account.address.toLowerCase()),
  );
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
    await watch.press('wallet:Purse');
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
