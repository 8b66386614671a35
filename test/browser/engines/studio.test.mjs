// A creator's first upload, its preview, and a claim link for it.
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { runningDemo } from '../demo.mjs';
import { makeFilm } from '../studiopage.mjs';
import { engine, openBrowser } from './launch.mjs';
import { plays } from './viewer.mjs';

const demo = runningDemo();
const bob = demo.wallets.find((w) => w.name === 'bob');

async function signIn(browser, origin) {
  await browser.goto(`${origin}/`);
  await browser.click('summary', 'Other ways');
  await browser.type('#token', demo.admin_token);
  await browser.click('form.find-pass button');
  await browser.find('h1', 'Videos');
}

async function post(_, path, body) {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  return (await fetch(path, request)).json();
}

/** Claims with a passkey where WebDriver has a virtual authenticator. Returns the action that signs in. */
async function claim(browser, url) {
  if (engine === 'webkit') {
    await browser.goto(url);
    await browser.find('#mail');
    assert.equal(await browser.sees('button', 'passkey'), false, 'it has no passkeys');
    await browser.click('summary', 'Other ways to claim it');
    await browser.type('#address', bob.address);
    await browser.click('button', 'Claim the pass');
    return 'wallet:bob';
  }
  const abilities = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  await browser.command('webauthn/authenticator', { protocol: 'ctap2', transport: 'internal', ...abilities });
  await browser.goto(url);
  await browser.click('button', 'Claim with a new passkey');
  return 'passkey';
}

test('an upload gets a new pass, plays in the preview, and plays for whoever claims the pass', async (t) => {
  const film = await makeFilm(`Made in ${engine}`, 30);
  t.after(() => rm(dirname(film), { recursive: true }));
  const browser = await openBrowser(t, demo);
  await signIn(browser, demo.origin);
  await browser.type('input[type="file"]', film);
  await browser.click('label, summary, button', 'Holders of a new pass');
  await browser.type('#new-pass', `Pass of ${engine}`);
  await browser.click('button', 'Create pass and publish');
  await browser.find('a', 'See it as a stranger does');
  await browser.screenshot('studio-ready');
  const pass = await browser.run(({ find }) => /0x\w{40}/.exec(find('a', 'Send claim links').href)[0]);
  const { url } = await browser.run(post, `/v1/passes/${pass}/claim_links`, { order_id: '1', name: 'First buyer' });

  await browser.click('a', 'Edit details');
  await browser.find('.try .oneof');
  await browser.screenshot('studio-video');
  const labelIsInside = await browser.run(({ find }) => {
    const text = new Range();
    text.selectNodeContents(document.querySelector('.try legend'));
    const [label, around] = [text, find('.try .oneof label')].map((e) => e.getBoundingClientRect());
    return Math.abs(label.top + label.bottom - around.top - around.bottom) < 4;
  });
  assert.ok(labelIsInside, '"Watch it" is not in line with its choices');
  await browser.click('button.play');
  await browser.enter('.try iframe');
  await plays(browser);
  await browser.enter(null);

  const signInAction = await claim(browser, url);
  await browser.find('[data-action="watch"]');
  await browser.screenshot('claimed');
  await browser.press('watch');
  await browser.press(signInAction);
  await plays(browser);
});

test('a preview from an edge on another site plays, or names cookies as the cause', async (t) => {
  const browser = await openBrowser(t, demo);
  const origin = demo.origin.replace('localhost', '127.0.0.1');
  await signIn(browser, origin);
  await browser.goto(`${origin}/#/video/${demo.longFilm}`);
  await browser.click('button.play');
  if (engine === 'webkit') {
    await browser.find('.try [role="alert"]', 'cookies');
    await browser.screenshot('studio-no-cookies');
    return;
  }
  await browser.enter('.try iframe');
  await plays(browser);
});
