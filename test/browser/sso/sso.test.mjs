// A school's team switches to single sign-on, and somebody leaves. The Go tests have the eight hours.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { startDemo } from '../demo.mjs';
import { command, reconfigure } from '../edges.mjs';
import { openBrowser } from '../engines/launch.mjs';
import { plays } from '../engines/viewer.mjs';
import { eventually } from '../engines/webdriver.mjs';
import { makeProvider } from './provider.mjs';

const axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const folder = await mkdtemp(join(tmpdir(), 'streamgate-sso-'));
const secret = `${randomUUID()}+/~`;
await writeFile(join(folder, 'secret'), `${secret}\n`, { mode: 0o600 });

// The origin starts while its provider is down.
const running = await startDemo([], {
  STREAMGATE_ORIGIN_SSO_ISSUER: 'http://127.0.0.1:SPARE_PORT',
  STREAMGATE_ORIGIN_SSO_CLIENT_ID: 'studio',
  STREAMGATE_ORIGIN_SSO_CLIENT_SECRET_FILE: join(folder, 'secret'),
  STREAMGATE_ORIGIN_SSO_NAME: 'Example School',
  STREAMGATE_ORIGIN_STUDIO_SETUP: 'true',
});
const demo = running.facts;
const school = makeProvider(running.sparePort, {
  client_id: 'studio',
  client_secret: secret,
  redirect_uris: [`${demo.origin}/sso`],
});

after(async () => {
  school.stop();
  await running.stop();
  await rm(folder, { recursive: true });
});

const json = (...args) => JSON.parse(command(demo, [...args, '--json']));
const invite = (name, role) => json('member', 'invite', name, '--role', role).url;
const memberNamed = (name) => json('member', 'list').members.find((m) => m.name === name);

async function ssoCheck(state) {
  const find = async () => {
    const { checks } = await (await fetch(`${demo.admin['origin-1']}/checks`)).json();
    return checks.find((c) => c.name === 'sso' && c.state === state);
  };
  return eventually(`the check to be ${state}`, find);
}

/** Calls the API as the page does. */
async function api(_, method, path, body) {
  const answer = await fetch(path, {
    method,
    headers: { 'Content-Type': 'application/json' },
    body: body && JSON.stringify(body),
  });
  return { status: answer.status, ...(await answer.json().catch(() => ({}))) };
}

const whoIs = (browser) => browser.run(api, 'GET', '/v1/whoami');
const isInside = (browser, name) => browser.find('header .account', name);

async function logIn(browser, user) {
  await browser.type('input[name="user"]', user);
  await browser.click('button', 'Log in');
}

async function joinAs(browser, name, role) {
  await browser.goto(invite(name, role));
  await browser.click('button', 'Continue with Example School');
  await logIn(browser, name.toLowerCase());
  await isInside(browser, name);
}

async function chooseInMenu(browser, item) {
  await browser.click('header .account summary');
  await browser.click('header .account :is(a, button)', item);
}

/** Ends a member's sessions, as the eight hours do. The provider's own session stays. */
function endSessions(name) {
  const { grants } = json('grant', 'list', '--kind', 'studio_session');
  for (const g of grants.filter((each) => each.name === name)) command(demo, ['grant', 'end', 'studio_session', g.id]);
}

/** Does something in the tab that a press opens, and waits until that tab has closed itself. */
async function inNewTab(browser, label, act) {
  const first = await browser.read('window');
  await browser.click('button', label);
  if (act) {
    const handle = await eventually('a new tab', async () =>
      (await browser.read('window/handles')).find((h) => h !== first),
    );
    await browser.command('window', { handle });
    await act();
    await eventually('the tab to close', async () => (await browser.read('window/handles')).length === 1);
    await browser.command('window', { handle: first });
  }
}

async function review(browser, name) {
  await browser.command('execute/sync', { script: axe, args: [] });
  const found = await browser.run(async () =>
    (await window.axe.run()).violations.map((v) => `${v.id} ${v.nodes[0].target}`),
  );
  assert.deepEqual(found, [], name);
  await browser.screenshot(`sso-${name}`);
}

test('a dead provider shows in the checks, and stops neither a viewer nor the operator', async (t) => {
  t.after(() => school.start());
  assert.match((await ssoCheck('failing')).detail, /connection refused/);

  const browser = await openBrowser(t, demo);
  await browser.goto(demo.play);
  await browser.press('wallet:alice');
  await plays(browser);

  await browser.goto(`${demo.origin}/#/status`);
  await browser.click('button', 'Sign in with Example School');
  await browser.find('[role="alert"]', 'cannot be reached');
  await browser.click('summary', 'Other ways');
  await browser.type('#token', demo.admin_token);
  await browser.click('form.find-pass button');
  await browser.find('main', 'The team cannot use single sign-on');
  await review(browser, 'down');
});

test('she is invited, joins, signs in, is disabled, and is locked out', async (t) => {
  await ssoCheck('ok');
  const browser = await openBrowser(t, demo);
  await browser.goto(invite('Tess', 'owner'));
  await browser.find('button', 'Continue with Example School');
  await review(browser, 'invitation');
  await browser.click('button', 'Continue with Example School');
  await logIn(browser, 'tess');
  await isInside(browser, 'Tess');
  assert.equal(new URL(await browser.read('url')).search, '', 'the code stays in the address bar');
  const key = await browser.run(api, 'POST', '/v1/keys', { name: 'Timetable', scopes: ['videos:read'] });
  assert.equal(key.status, 201);

  // The next morning, the provider still knows her, and she lands on the page that she asked for.
  endSessions('Tess');
  const { forms } = school;
  await browser.goto('about:blank');
  await browser.goto(`${demo.origin}/#/people`);
  await browser.click('button', 'Sign in with Example School');
  await browser.find('h1', 'People and programs');
  assert.equal(school.forms, forms);

  school.disabled.add('tess');
  endSessions('Tess');
  await browser.command('refresh');
  await browser.click('button', 'Sign in with Example School');
  await logIn(browser, 'tess');
  await browser.find('[role="alert"]', 'This account is disabled');
  await review(browser, 'disabled');

  // Another account with her email address is a stranger.
  await browser.click('button', 'Sign in with Example School');
  await logIn(browser, 'namesake');
  await browser.find('[role="alert"]', 'No member has linked this account');
  assert.equal((await whoIs(browser)).status, 401);

  await joinAs(browser, 'Head', 'owner');
  await browser.goto(`${demo.origin}/#/people`);
  await browser.find('article', 'Single sign-on as tess');
  await browser.find('article', '1 key or grant of theirs keeps working');
  const hers = `article:has(select[aria-label="Role of Tess"])`;
  await browser.click(`${hers} button`, 'Show what they created');
  await browser.find('[role="status"]', 'Timetable');
  await review(browser, 'people');
  await browser.click('button', 'Revoke all');
  await browser.click('button.stop', 'Revoke all');
  await browser.find('[role="status"]', 'Nothing that Tess created');

  // On a shared computer, the next person must not get in as the last one.
  await chooseInMenu(browser, 'Sign out');
  await browser.click('button', 'Sign in with Example School');
  await browser.find('input[name="user"]');
});

test('typed text outlasts the end of a session, and a confirmation', async (t) => {
  const browser = await openBrowser(t, demo);
  await joinAs(browser, 'Ravi', 'owner');
  await browser.goto(`${demo.origin}/#/site`);
  await browser.type('#name', 'Lectures');
  endSessions('Ravi');
  await browser.type('#name', ' for all');
  await browser.click('h1'); // which saves the field
  await browser.find('[role="alert"]', 'your unsaved changes will still be there');
  await inNewTab(browser, 'Sign in with Example School');
  await isInside(browser, 'Ravi');
  await eventually('the save', async () =>
    (await browser.run(api, 'GET', '/v1/site')).name?.endsWith('Lectures for all'),
  );
  await eventually('the tab to close', async () => (await browser.read('window/handles')).length === 1);

  // That sign-in was silent, so it does not confirm him.
  await browser.goto(`${demo.origin}/#/people`);
  await browser.type('#invite', 'Deputy');
  await browser.type('#role', 'Owner');
  await browser.find('button', 'Confirm with Example School');
  await review(browser, 'confirm');
  await inNewTab(browser, 'Confirm with Example School', () => logIn(browser, 'ravi'));
  await browser.until('the confirmation', ({ find }) => !find('.setup-confirm'));
  assert.equal(await browser.run(() => document.querySelector('#invite').value), 'Deputy');
});

test('a member links her account, and origin.sso.required refuses those who have not', async (t) => {
  const browser = await openBrowser(t, demo);
  const abilities = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const withPasskey = async (name) => {
    const id = await browser.command('webauthn/authenticator', {
      protocol: 'ctap2',
      transport: 'internal',
      ...abilities,
    });
    await browser.goto('about:blank');
    await browser.goto(invite(name, 'editor'));
    await browser.click('button', 'Create a passkey');
    await isInside(browser, name);
    return () => fetch(`${browser.session}/webauthn/authenticator/${id}`, { method: 'DELETE' });
  };

  const unplug = await withPasskey('Uma');
  await chooseInMenu(browser, 'Switch to single sign-on');
  await browser.find('button', 'Link your account');
  await review(browser, 'link');
  await browser.click('button', 'Link your account');
  await logIn(browser, 'uma');
  await browser.find('main', 'Your account is linked');
  await chooseInMenu(browser, 'Sign out');
  await browser.click('button', 'Sign in with a passkey');
  await browser.find('[role="alert"]', 'If you have switched to Example School, use that');
  await unplug();

  await withPasskey('Late');
  await reconfigure(demo, 'origin-1', (yaml) => yaml.replace(/^origin:\n( +)/m, '$&sso: {required: true}\n$1'));
  await browser.command('refresh');
  await browser.find('button', 'Sign in with Example School');
  assert.equal(await browser.sees('button', 'passkey'), false);
  await review(browser, 'required');
  assert.match((await ssoCheck('warning')).detail, /: 1$/);

  const { id } = memberNamed('Late');
  await browser.goto('about:blank');
  await browser.goto(json('member', 'recover', id).url);
  await browser.click('button', 'Continue with Example School');
  await logIn(browser, 'late');
  await isInside(browser, 'Late');
  assert.equal((await whoIs(browser)).id, id);
  await ssoCheck('ok');
});
