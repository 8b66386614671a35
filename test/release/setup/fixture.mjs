// The empty site: a fresh Debian server with public names, on an internet of network namespaces.
//
// To add a scenario, write NAME.test.mjs in this folder, and begin it with `await emptySite()`. The file gets its own
// server, and runs on a viewer's computer, where fetch, ffmpeg and Chromium resolve names and verify certificates.
// `make test-setup RUN=NAME PGO=off` runs it alone.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { after } from 'node:test';
import { authenticator } from '../../browser/authenticator.mjs';
import { openBrowser } from '../../browser/chromium.mjs';
import { StudioPage } from '../../browser/studiopage.mjs';

const { top, shared } = process.env;
assert.ok(top, 'run scenarios with run.sh');

export const domain = 'films.example.org';
export const siteURL = `https://${domain}`;
export const studioURL = `https://studio.${domain}`;
/** 20 s in 360p. The server has a copy at /test/film.mp4. */
export const film = join(shared, 'film.mp4');

/** Takes the place of a demo in the helpers of test/browser. */
export const site = {
  origin: studioURL,
  edges: [siteURL],
  ca: join(top, 'roots.pem'),
  home: join(top, 'home'),
  // QUIC accepts a private CA only for the hosts in this flag. With an unused port, it forces nothing.
  flags: ['--enable-quic', `--origin-to-force-quic-on=${domain}:1,studio.${domain}:1`],
};

/** @typedef {{code: number, stdout: string, stderr: string}} Result */

/** Runs a program on the viewer's computer. @returns {Promise<Result>} */
export function execute(program, ...args) {
  return new Promise((done) => {
    const child = execFile(program, args, (error, stdout, stderr) =>
      done({ code: error ? error.code : 0, stdout, stderr }),
    );
    child.stdin.end();
  });
}

/** Returns the output of a command that must have succeeded. @param {Result} result */
export function output({ code, stdout, stderr }) {
  assert.equal(code, 0, stdout + stderr);
  return stdout.trim();
}

// Process 1 is in the namespaces of the internet itself.
const callWorld = (...args) =>
  execute('nsenter', '--target=1', '--mount', '--net', '--wd', 'test/release/setup/world.sh', ...args);

/** Calls a function of world.sh, such as set_records, open_ports, set_link or reboot_server. */
export const world = (...args) => callWorld(...args).then(output);

/** The machine with a number, which the world must have started. */
export function machine(n) {
  const m = {
    /** Runs commands in root's shell, with more variables. They may fail. @returns {Promise<Result>} */
    attempt(commands, variables = {}) {
      const assignments = Object.entries(variables).map((pair) => pair.join('='));
      const shell = ['bash', '--norc', '-euo', 'pipefail', '-c', `cd; ${commands}`];
      return callWorld('at', String(n), 'inside', ...assignments, ...shell);
    },
    /** Runs commands that must succeed, and returns their output. */
    run: (commands, variables) => m.attempt(commands, variables).then(output),
    /** Runs `streamgate … --json`. */
    cli: (args) => m.run(`streamgate ${args} --json`).then(JSON.parse),
    /** The checksums of the configuration and the keys. An invitation comes and goes. */
    checksums: () =>
      m.run(
        'find /etc/streamgate /var/lib/streamgate/secrets -type f ! -name "*.invitation" -exec sha256sum {} + | sort',
      ),
    /** Where the scenario finds a file of the machine. */
    path: (file) => join(top, `${n}/root`, file),
  };
  return m;
}

export const server = machine(1);

/** The only difference from the guide: Pebble takes the place of Let's Encrypt. */
export const withPebble = { STREAMGATE_ACME_DIRECTORY: 'https://authority.example.net/dir' };

/** The guide's commands. */
export const commands = (await world('block', '2. Install and set up', '1')).split('\n');
export const [installCommand, setupCommand] = commands;

/**
 * Follows the guide up to the invitation, with more flags and variables for `streamgate setup`.
 * @returns {Promise<{site: string, studio: string, invitation: string, config: string, admin_token_file: string}>}
 */
export async function emptySite({ flags = '', variables = {} } = {}) {
  await server.run(installCommand);
  const made = JSON.parse(await server.run(`${setupCommand} ${flags} --json`, { ...withPebble, ...variables }));
  site.admin_token = await server.run(`cat ${made.admin_token_file}`);
  return made;
}

/** Publishes a file of the server, and returns the video's ID. */
export async function publish(file, gate = { public: true }) {
  await server.run(`echo '${JSON.stringify(gate)}' >gate.json`);
  const id = await server.run(`streamgate video upload ${file} --gate gate.json --listed --wait`);
  await server.cli(`video publish ${id}`);
  return id;
}

const browsers = [];
after(() => Promise.all(browsers.map((b) => b.close())));

/** Opens a page in a new browser, which ends with the scenario. */
export async function newPage() {
  const browser = await openBrowser(site);
  browsers.push(browser);
  return browser.page;
}

/** Opens an invitation in a new browser that can make passkeys. */
export async function openInvitation(url) {
  const studio = new StudioPage(await newPage(), site);
  await authenticator(studio.page, []);
  await studio.page.goto(url);
  await studio.heading('You are invited to this studio').waitFor();
  return studio;
}

/** Accepts the open invitation, which signs the owner in. @param {StudioPage} studio */
export async function acceptInvitation(studio) {
  await studio.press('Create a passkey');
  await studio.page.getByRole('navigation', { name: 'Studio' }).waitFor();
}
