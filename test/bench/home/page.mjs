// Opens the home page in Chromium as each viewer, in a new context. Prints the ms from the navigation
// until the page says what the wallet opens.
//
// usage: node page.mjs '{"home":"https://127.0.0.1:10010/","tokens":[...]}'
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';

const { home, tokens } = JSON.parse(process.argv[2]);
const hangBound = 30_000; // ms
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', '--disable-background-networking', '--ignore-certificate-errors'],
});

/** Runs in the page before its own script. */
function observe() {
  window.answered = new Promise((done) => {
    document.addEventListener('DOMContentLoaded', () => {
      const look = () => document.body.dataset.state === 'signed-in' && requestAnimationFrame(() => done(performance.now()));
      new MutationObserver(look).observe(document.body, { attributeFilter: ['data-state'] });
      look(); // the state may be set already
    });
  });
}

const times = [];
for (const token of tokens) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  await context.addCookies([{ name: 'streamgate', value: token, url: home, httpOnly: true, secure: true, sameSite: 'Lax' }]);
  await context.addInitScript(observe);
  const page = await context.newPage();
  page.setDefaultTimeout(hangBound);
  await page.goto(home, { waitUntil: 'commit' });
  await page.waitForFunction(() => document.body?.dataset.state === 'signed-in');
  if (!(await page.locator('#held li').count())) throw new Error('the page has no library');
  times.push(await page.evaluate(() => window.answered));
  await context.close();
}
await browser.close();
console.log(JSON.stringify(times.slice(1))); // the first one starts the browser's processes
