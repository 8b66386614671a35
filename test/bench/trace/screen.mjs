// Plays a video on its watch page, and records the whole page as JPEG files with a list for ffmpeg's concat.
// Arguments: the CA's file, the edge, the video, seconds, a folder. LOGIN has the viewer's token, RATE the frames a
// second, and CAPTIONS whether to show them.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { autoplayFlag, launch } from '../../browser/chromium.mjs';
import { chromium } from '../../browser/node_modules/playwright-core/index.mjs';

const [ca, edge, video, seconds, folder] = process.argv.slice(2);
mkdirSync(folder);
const rules = [`EXCLUDE ${new URL(edge).hostname}`];
const flags = ['--no-proxy-server', autoplayFlag];
const browser = await chromium.launch(launch({ ca, edges: [edge], rules, protocol: 'h3', flags }));
try {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  await context.addCookies([{ name: 'streamgate', value: process.env.LOGIN, url: edge, secure: true, httpOnly: true }]);
  const page = await context.newPage();
  await page.goto(`${edge}/watch/${video}`);
  await page.waitForFunction(() => document.body.dataset.state === 'active');
  if (process.env.CAPTIONS === 'true') {
    await page.locator('[data-action="captions"]:not([hidden])').dispatchEvent('click');
    const hasCue = (v) => [...v.textTracks].some((t) => t.activeCues?.length);
    await page.waitForFunction(hasCue, await page.locator('video').elementHandle());
  }

  const screen = await context.newCDPSession(page);
  const times = [];
  screen.on('Page.screencastFrame', ({ data, metadata, sessionId }) => {
    writeFileSync(join(folder, `${times.length}.jpg`), data, 'base64');
    times.push(metadata.timestamp);
    screen.send('Page.screencastFrameAck', { sessionId }).catch(() => undefined); // fails after the end
  });
  const everyNthFrame = Math.min(3, 60 / Number(process.env.RATE));
  await screen.send('Page.startScreencast', { format: 'jpeg', quality: 85, everyNthFrame });
  await pause(1000 * Number(seconds));
  await screen.send('Page.stopScreencast');
  const entries = times.slice(1).map((next, n) => `file '${n}.jpg'\nduration ${Math.max(0.001, next - times[n])}\n`);
  writeFileSync(join(folder, 'list'), entries.join(''));
} finally {
  await browser.close();
}
