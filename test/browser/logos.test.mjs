// Logos as creators have them can be seen on light and dark pages, and give nothing away.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { openCreator } from './customers.mjs';
import { runningDemo } from './demo.mjs';
import { command } from './edges.mjs';
import { snapshot } from './screenshots.mjs';
import { eventually } from './shop.mjs';

const demo = runningDemo();
const folder = await mkdtemp(join(tmpdir(), 'streamgate-logos-'));
const { browser, page, pages: studio } = await openCreator(demo, demo.wallets[0]);
after(() => Promise.all([browser.close(), rm(folder, { recursive: true })]));

const ffmpeg = (args, input) =>
  execFileSync('ffmpeg', ['-v', 'error', ...args.split(' '), '-'], { input, maxBuffer: 1 << 24 });
const picture = (source, codec = 'png') => ffmpeg(`-f lavfi -i ${source} -frames:v 1 -c:v ${codec} -f image2pipe`);
const bars = (colour) =>
  `color=${colour}:s=120x40,format=rgba,geq=r='r(X,Y)':g='g(X,Y)':b='b(X,Y)':a='255*gt(abs(X-60),10)'`;
const svg = (namespace) => `<svg ${namespace} viewBox="0 0 90 30"><path d="M0 0h40v30H0zM50 0h40v30H50z"/></svg>`;
const home = `${demo.edges[0]}/`;
const fetched = async (url) => (await page.request.get(url, { ignoreHTTPSErrors: true })).body();

/** Sets the logo with the command, and returns its address once the edge has it. */
async function setLogo(content) {
  const file = join(folder, 'logo');
  await writeFile(file, content);
  const [name] = /logo-\w+\.\w+/.exec(command(demo, ['site', 'set', '--logo', file]));
  await eventually('the edge has the logo', async () => (await fetched(home)).includes(name));
  return `${home}assets/${name}`;
}

/** Waits until a screenshot of the logo has dark and light parts, each of a tenth at least, with a contrast of 4.5. */
function awaitVisible(logo, what) {
  return eventually(`${what} can be seen`, async () => {
    const greys = [...ffmpeg('-i - -pix_fmt gray -f rawvideo', await logo.screenshot())].sort((a, b) => a - b);
    const luminanceAt = (share) => (greys[Math.floor(share * greys.length)] / 255) ** 2.2;
    return (luminanceAt(0.9) + 0.05) / (luminanceAt(0.1) + 0.05) >= 4.5;
  });
}

test('black, white and padded logos can be seen in both themes', async () => {
  const everyPage = [home, `${home}watch/${demo.video}`, `${home}link`, `${demo.origin}/claim`];
  const logos = [
    ['black', picture(bars('black')), everyPage],
    ['white', picture(bars('white')), [home]],
    ['svg', svg('xmlns="http://www.w3.org/2000/svg"'), [home]],
    ['padded', picture(`${bars('black')},pad=1000:1000:440:480:black@0`), [home]],
    ['padded-jpeg', picture('color=black:s=120x40,pad=1000:1000:440:480:white', 'mjpeg'), [home]],
  ];
  for (const [name, content, urls] of logos) {
    await setLogo(content);
    for (const url of urls) {
      await page.goto(url);
      for (const colorScheme of ['dark', 'light']) {
        await page.emulateMedia({ colorScheme });
        await awaitVisible(page.locator('img.logo'), `the ${name} logo on the ${colorScheme} ${url}`);
        if (url === home) await snapshot(page.locator('.bar'), `logos-${name}-${colorScheme}.png`);
      }
      const { width, height } = await page.locator('img.logo').boundingBox();
      assert.ok(width > 2 * height, `the ${name} logo is ${width} by ${height}: only its margins may be cropped`);
    }
  }
});

test('a photo keeps its orientation, and loses its position', async () => {
  const plain = picture('testsrc2=s=120x40', 'mjpeg');
  const turned = 'Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0GPS 53.55 N';
  const exif = Buffer.from(`\xff\xe1\0${String.fromCharCode(turned.length + 2)}${turned}`, 'latin1');
  const url = await setLogo(Buffer.concat([plain.subarray(0, 2), exif, plain.subarray(2)]));

  assert.ok(!(await fetched(url)).includes('GPS'));
  await page.goto(home);
  assert.deepEqual(await page.locator('img.logo').evaluate((i) => [i.naturalWidth, i.naturalHeight]), [40, 120]);
});

test('the studio refuses broken logos with the cause, and previews the plate', async () => {
  const choose = (name, mimeType, content) =>
    studio.upload({ name, mimeType, buffer: Buffer.from(content) }, 'Choose a logo');
  await studio.signIn();
  await studio.goTo('Site');

  const large = picture('testsrc2=s=1200x800,noise=alls=60', 'mjpeg -q:v 2');
  for (const [name, type, content, cause] of [
    ['a.png', 'image/png', picture(bars('black')).subarray(0, -20), 'cut off'],
    ['a.svg', 'image/svg+xml', svg(''), 'xmlns'],
    ['a.jpg', 'image/jpeg', large.subarray(0, large.length * 0.8), 'logo’s file is cut off'],
  ]) {
    await choose(name, type, content);
    await page.getByText(cause).first().waitFor();
  }

  await choose('a.png', 'image/png', picture(bars('black')));
  const preview = page.getByAltText('The logo on a dark page');
  await eventually('the preview has a plate', () => preview.evaluate((i) => i.style.backgroundColor !== ''));
  await awaitVisible(preview, 'the preview');
  await snapshot(page.locator('.logos'), 'logos-studio.png');
});
