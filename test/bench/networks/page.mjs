// page.mjs URL CA FOLDER: watches for a minute from the navigation on. Prints the seconds that were played at each
// height, and saves the last picture.
import { join } from 'node:path';
import { openBrowser } from '../../browser/chromium.mjs';

const [url, ca, folder] = process.argv.slice(2);
const { origin, hostname } = new URL(url);

async function watch(video) {
  const seconds = {};
  let position = video.currentTime;
  while (performance.now() < 60_000) {
    await new Promise((resolve) => setTimeout(resolve, 250));
    seconds[video.videoHeight] = (seconds[video.videoHeight] ?? 0) + video.currentTime - position;
    position = video.currentTime;
  }

  const segments = performance.getEntriesByType('resource').filter(({ name }) => name.includes('.m4s'));
  const protocols = new Set(segments.map((segment) => segment.nextHopProtocol).filter(Boolean));
  return { seconds, protocols: [...protocols].join() };
}

const { page, close } = await openBrowser({
  ca,
  edges: [origin],
  rules: [`EXCLUDE ${hostname}`],
  flags: ['--no-proxy-server', '--autoplay-policy=no-user-gesture-required'],
});
try {
  await page.goto(url);
  console.log(JSON.stringify(await page.locator('video').first().evaluate(watch)));
  await page.screenshot({ path: join(folder, 'page.png') });
} finally {
  await close();
}
