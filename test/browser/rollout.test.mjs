// The studio's view of a rollout. The demo stages no releases, so the test supplies the answers of that API;
// `make test-rollouts` runs real ones.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { snapshot } from './screenshots.mjs';
import { looks, StudioPage } from './studiopage.mjs';

const demo = runningDemo();
const open = [];
after(() => Promise.all(open.map((b) => b.close())));

const now = new Date().toISOString();
const regions = { 'edge-1': 'eu-west', 'edge-2': 'us-east', 'origin-1': 'eu-west' };
const releases = Object.keys(regions).map((node) => ({ node, committed: 'v1.4.0', staged: [{ version: 'v1.5.0', staged_at: now }] }));

/** A rollout whose nodes are in the given states. */
function rollout(state, states, more = {}) {
  const nodes = Object.entries(regions).map(([name, region], i) => ({ name, region, state: states[i], previous_version: 'v1.4.0' }));
  return { id: 'r1', version: 'v1.5.0', state, started_at: now, since: now, nodes, ...more };
}

/** Opens the page. `api.latest` is the rollout, `api.next` the result of the next change or a refusal, and `api.posts` what the page sent. */
async function regionsPage({ context = {}, latest, scopes } = {}) {
  const browser = await openBrowser({ ...demo, context });
  open.push(browser);
  const studio = new StudioPage(browser.page, demo);
  const { page } = studio;
  const api = { latest, next: undefined, down: false, posts: [] };
  await page.route(/\/v1\/releases/, (r) => r.fulfill({ json: { releases } }));
  await page.route(/\/v1\/rollouts/, (r) => {
    if (api.down) return r.abort();
    if (r.request().method() === 'GET') return r.fulfill({ json: { rollouts: api.latest ? [api.latest] : [] } });
    api.posts.push([new URL(r.request().url()).pathname, r.request().postDataJSON()]);
    if (api.next.detail) return r.fulfill({ status: 409, json: api.next });
    api.latest = api.next;
    return r.fulfill({ json: api.latest });
  });
  await studio.signIn();
  if (scopes) {
    await page.route(/\/v1\/login\/current/, (r) => r.fulfill({ json: { kind: 'member', scopes } }));
    await page.reload();
  }
  await studio.goTo('Regions');
  return { studio, api, release: page.getByRole('region', { name: 'Release' }) };
}

test('an operator starts a rollout, follows it through a restart of the origin, and commits it', async () => {
  const { studio, api, release } = await regionsPage();
  await release.getByLabel('Blue-green').check();
  api.next = { detail: 'us-east has no spare edge' };
  await studio.press('Start the rollout');
  await release.getByRole('alert').getByText('has no spare edge').waitFor();

  await release.getByLabel('Canary').check();
  api.next = rollout('running', ['done', 'trial', 'pending']);
  await studio.press('Start the rollout');
  await release.getByText('Nodes done: 1 of 3').waitFor();
  await release.getByRole('listitem').filter({ hasText: 'edge-2' }).getByText('On trial').waitFor();
  assert.deepEqual(await release.getByRole('button').allInnerTexts(), ['Undo']);

  api.down = true;
  await release.getByText('this may be out of date').waitFor();
  Object.assign(api, { down: false, latest: rollout('done', ['done', 'done', 'done']), next: rollout('committed', ['committed', 'committed', 'committed']) });
  await studio.press('Commit');
  await studio.press('Commit the release');
  await release.getByText('v1.5.0 is committed').waitFor();
  assert.deepEqual(api.posts, [
    ['/v1/rollouts', { strategy: 'blue-green', version: 'v1.5.0' }],
    ['/v1/rollouts', { strategy: 'canary', version: 'v1.5.0' }],
    ['/v1/rollouts/r1:commit', {}],
  ]);
  assert.deepEqual(studio.faults, []);
});

test('a paused rollout says why, and can be undone', async () => {
  const { studio, api, release } = await regionsPage({ latest: rollout('paused', ['done', 'pending', 'pending'], { reason: 'waiting for edge-2, which is away' }) });
  await release.getByText('edge-2, which is away').waitFor();
  api.next = rollout('undoing', ['undoing', 'pending', 'pending']);
  await studio.press('Undo');
  await studio.press('Undo the rollout');
  await release.getByText('Going back to v1.4.0').waitFor();
  assert.deepEqual(api.posts, [['/v1/rollouts/r1:undo', {}]]);
});

test('a member who may only read gets no buttons', async () => {
  const { api, release } = await regionsPage({ scopes: ['videos:read', 'nodes:read'], latest: rollout('done', ['done', 'done', 'done']) });
  await release.getByText('v1.5.0 is rolled out').waitFor();
  assert.equal(await release.getByRole('button').count(), 0);
  api.latest = undefined;
  await release.getByText('An operator can start its rollout').waitFor();
  assert.equal(await release.getByRole('button').count(), 0);
});

for (const [look, context] of Object.entries(looks)) {
  test(`a running and a failed rollout are accessible and fit: ${look}`, async () => {
    const { studio, api, release } = await regionsPage({ context, latest: rollout('running', ['done', 'soaking', 'pending']) });
    const check = async (name) => {
      await snapshot(studio.page, `studio-${look}-rollout-${name}.png`, { fullPage: true });
      await assertNoAxeFindings(studio.page, `${name}, ${look}`);
      await assertNoSidewaysScrolling(studio.page, `${name}, ${look}`);
    };
    await release.getByText('Rolling out v1.5.0').waitFor();
    await check('running');
    api.latest = rollout('undone', ['undone', 'undone', 'pending'], { failed_node: 'edge-2', reason: 'segment 1 over HTTP/3 had <b>wrong</b> bytes' });
    await release.getByText('v1.5.0 failed on edge-2 and was undone').waitFor();
    await release.getByText('had <b>wrong</b> bytes').waitFor();
    await studio.heading('v1.5.0 is staged').waitFor();
    await check('undone');
  });
}
