// A viewer without a login watches a public video.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, test } from 'node:test';
import { openBrowser } from './chromium.mjs';
import { runningDemo } from './demo.mjs';
import { gateOf, setGate } from './edges.mjs';
import { WatchPage } from './watchpage.mjs';

const demo = runningDemo();
const before = gateOf(demo);
const browser = await openBrowser(demo);
const watch = new WatchPage(browser.page);
let events; // URL of the newest session's events, which contains the ticket
browser.page.on('request', (r) => {
  if (new URL(r.url()).pathname.endsWith('/events')) events = r.url();
});
after(async () => {
  setGate(demo, before);
  await browser.close();
});

test('a viewer without a login must sign in when a public video becomes gated', async () => {
  setGate(demo, '{"public":true}');
  await watch.open(demo.play);
  // The edge learns of the new gate a moment later.
  for (const late = AbortSignal.timeout(45_000); (await watch.state()) !== 'active' && !late.aborted;) {
    await browser.page.reload();
    await browser.page.waitForFunction(() => ['active', 'signed-out'].includes(document.body.dataset.state));
  }
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  assert.equal(await watch.text('#who'), '', 'nobody is signed in');
  await watch.awaitMediaTime(3);

  setGate(demo, before);
  await watch.awaitState('signed-out');
  assert.match(await watch.text('#overlay'), /Sign in to watch/);
  const shown = await watch.frames();
  await watch.signInAs('alice');
  await watch.awaitState('active');
  await watch.awaitFrames(10);
  assert.ok((await watch.frames())[shown.length].mediaTime > 2, 'the position was lost');
  assert.deepEqual(watch.faults, []);
});

test('a session closed elsewhere is not reopened without a click', async () => {
  execFileSync('curl', ['--silent', '--fail', '--cacert', demo.ca, '-X', 'DELETE', events.replace('/events?', '?')]);
  await watch.awaitState('closed');
  assert.match(await watch.text('#overlay'), /The session has ended/);
  await watch.press('retry');
  await watch.awaitState('active');
  await watch.awaitFrames(10);
});
