// Finds the providers' secrets where they must not be.
import assert from 'node:assert/strict';
import { server } from './fixture.mjs';

// Each secret in providers.mjs begins with one of these words, which no URL or JSON escapes.
const secrets = /k3yOfTheProvider|wr0ngKeyOfTheProvider|pa55wordOfTheMailServer|s3cretOfTheBucket/;
const textTypes = /json|mpegurl|xml|text\//i;

export function assertNoSecrets(text, where) {
  const at = text.search(secrets);
  assert.equal(at, -1, `${where} has a secret: ${text.slice(Math.max(0, at - 80), at + 80)}`);
}

/** Searches the service's log and every file of the site. */
export async function assertNoSecretsOnServer() {
  await server.run('journalctl --unit streamgate --output export --no-pager >journal');

  const search = 'grep -E --recursive --text --only-matching "$pattern" journal /etc/streamgate /var/lib/streamgate';
  const { code, stdout, stderr } = await server.attempt(search, { pattern: `(${secrets.source})[[:print:]]{0,80}` });
  assert.deepEqual({ stdout, stderr, code }, { stdout: '', stderr: '', code: 1 });
}

/** Keeps the headers and texts that pages receive. */
export class Responses {
  #seen = [];

  async record(page) {
    page.on('requestfinished', (request) => {
      // Redirects have no body, and the browser drops those of a page that it has left.
      this.#read(request).catch(() => undefined);
    });

    // An event stream never finishes.
    const cdp = await page.context().newCDPSession(page);
    await cdp.send('Network.enable');
    cdp.on('Network.eventSourceMessageReceived', ({ data }) => this.#seen.push(['an event', data]));
  }

  async #read(request) {
    const response = await request.response();
    const headers = await response.allHeaders();
    this.#seen.push([request.url(), JSON.stringify(headers)]);
    if (textTypes.test(headers['content-type'])) this.#seen.push([request.url(), await response.text()]);
  }

  assertNoSecrets() {
    const hasSetup = this.#seen.some(([, text]) => text.includes('"known_chains"'));
    assert.ok(hasSetup, 'no answer about the setup was recorded');

    for (const [where, text] of this.#seen) assertNoSecrets(text, where);
  }
}
