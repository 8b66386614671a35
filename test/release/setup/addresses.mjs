// Finds addresses that customers should never see.
import assert from 'node:assert/strict';

// A name of the site with a port, also inside another URL, or the server by its address or host name.
const internal = /example\.org(:|%3A)\d+|192\.0\.2\.1\b|\/\/(localhost|127\.0\.0\.1|machine-1)/i;
const textTypes = /html|json|mpegurl|xml|text\/(plain|vtt)/i;

export function assertPublicAddresses(text, where) {
  const at = text.search(internal);
  assert.equal(at, -1, `${where} has an internal address: ${text.slice(Math.max(0, at - 80), at + 80)}`);
}

/** Records the URLs, headers and texts that a page gets. The returned function checks them, and the page as it is. */
export function recordAddresses(page) {
  const seen = [];
  page.on('request', (request) => seen.push(['a request', request.url()]));
  page.on('requestfinished', (request) => {
    const read = async () => {
      const response = await request.response();
      const headers = response.headers();
      seen.push([request.url(), JSON.stringify(headers)]);
      if (textTypes.test(headers['content-type'])) seen.push([request.url(), await response.text()]);
    };
    read().catch(() => undefined); // redirects have no body, and the browser drops those of a page that it has left
  });

  return async () => {
    const hasSession = seen.some(([, text]) => text.includes('"hls":'));
    assert.ok(hasSession, 'no session was recorded');

    for (const [where, text] of seen) assertPublicAddresses(text, where);
    assertPublicAddresses(await page.content(), page.url());
  };
}

/** Checks a playlist, and those that it names. The watch page may get them packed into its session instead. */
export async function assertPublicPlaylists(url) {
  const text = await (await fetch(url)).text();
  assert.match(text, /^#EXTM3U/);
  assertPublicAddresses(text, url);

  for (const [name] of text.matchAll(/[^\s"]+\.m3u8/g)) await assertPublicPlaylists(new URL(name, url));
}
