// A stranger's way through a site that sells by card, from the home page to the picture.
import assert from 'node:assert/strict';
import { signIn } from './inbox.mjs';
import { inspect } from './shop.mjs';

const terms = String.raw`wallets? holders? claim\w* collections? coins? marketplaces? (block)?chains? blocks? crypto\w*
  ETH USDC NFTs? tokens? mint\w* royalty vaults? resale resold gas 0x\w+`;
const cryptoWords = new RegExp(`\\b(${terms.split(/\s+/).join('|')})\\b`, 'gi');

/** Runs in the page: reports what it shows in each frame, because some texts stay only for a moment. */
function reportTexts() {
  let last = '';
  const look = () => {
    const overlay = document.querySelector('streamgate-player')?.shadowRoot?.querySelector('#overlay:not([hidden])');
    // biome-ignore lint/performance/useDomNodeTextContent: what is folded away or hidden does not count
    const text = `${document.title}\n${document.body?.innerText ?? ''}\n${overlay?.innerText ?? ''}`;
    if (text !== last) window.shown(location.pathname, text);
    last = text;
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** Notes every word about crypto that a page shows from now on. */
export async function watchWords(page) {
  const seen = { pages: new Set(), words: new Set() };
  await page.exposeFunction('shown', (path, text) => {
    seen.pages.add(path.split('/')[1]);
    for (const word of text.match(cryptoWords) ?? []) seen.words.add(`${path}: ${word}`);
  });
  await page.addInitScript(reportTexts);
  return seen;
}

/** The buttons of a watch page, and the links that look like them. */
export const actionsOn = (page) => page.locator('main :is(.button, button):visible').allInnerTexts();

/** The first lesson is free, and `locked` is the title of the second. */
export async function strangerBuys({ page, watch }, inbox, { home, title, locked, count }) {
  const seen = await watchWords(page);
  const link = (name) => page.getByRole('link', { name }).first();

  await page.goto(home);
  await link('See the course').waitFor();
  await inspect(page, 'shop-home');
  await page.getByRole('heading', { name: title }).getByRole('link').click();
  await page.getByRole('heading', { name: `${count} lessons` }).waitFor();
  await inspect(page, 'shop-course');

  await page.locator('.lessons').getByRole('link', { name: locked }).click();
  await page.getByRole('heading', { name: `Watch all ${count} lessons` }).waitFor();
  await page.getByRole('navigation', { name: 'Lessons' }).waitFor();
  assert.deepEqual(await actionsOn(page), ['Get the course', 'Watch lesson 1 free', 'Already bought it? Sign in']);
  await inspect(page, 'shop-locked');

  await link('Get the course').click();
  await page.getByRole('heading', { name: title, level: 1 }).waitFor();
  await link('Back to the course').waitFor();
  await inspect(page, 'shop-checkout');
  await signIn(page, inbox);
  await page.getByRole('button', { name: 'Pay' }).click();

  await page.getByRole('heading', { name: 'The course is yours' }).waitFor();
  await page.locator('.sums', { hasText: '€79, once' }).waitFor();
  await inspect(page, 'shop-paid');
  await link(locked).click();
  await page.waitForURL(/\/watch\//);
  await watch.awaitState('active');
  await page.waitForFunction(() => {
    const video = document.querySelector('streamgate-player').shadowRoot.querySelector('video');
    return video.readyState >= video.HAVE_CURRENT_DATA;
  });
  await page.getByRole('navigation', { name: 'Lessons' }).waitFor();
  await inspect(page, 'shop-watching');

  assert.deepEqual([...seen.words], []);
  for (const one of ['', 'series', 'watch', 'buy', 'claim']) assert.ok(seen.pages.has(one), `/${one} was read`);
}
