// Paths and composition of screenshots.
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const folder = join(here, '../artifacts');

/** The path for a screenshot. Creates its folder. */
export async function artifact(name) {
  await mkdir(folder, { recursive: true });
  return join(folder, name);
}

/** The path for a picture of the manual: in the folder SCREENSHOTS, or else among the artifacts. */
export async function picture(name) {
  return process.env.SCREENSHOTS ? join(process.env.SCREENSHOTS, name) : artifact(`guide-${name}`);
}

/** Runs in the page: waits until a change of its size or colour scheme has been drawn. */
async function drawn() {
  await document.fonts.ready;
  await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
}

/**
 * Saves a screenshot of a page or an element for people to look at. Each costs most of a second of CPU time, so with
 * PICTURES=no it only waits as a screenshot would.
 */
export async function snapshot(target, name, options = {}) {
  if (process.env.PICTURES === 'no') await target.evaluate(drawn);
  else await target.screenshot({ ...options, path: await artifact(name) });
}

/** Combines pictures side by side, with captions, into one file. */
export async function compose(context, parts, path, width = 790) {
  const cells = await Promise.all(
    parts.map(async ({ file, caption }) => {
      const data = (await readFile(file)).toString('base64');
      return `<figure><img src="data:image/png;base64,${data}"><figcaption>${caption}</figcaption></figure>`;
    }),
  );
  const page = await context.newPage();
  await page.setViewportSize({ width: 1640, height: 600 });
  await page.setContent(
    `<!doctype html><style>body{margin:0;padding:20px;display:flex;gap:20px;background:#0a0b0e;color:#eceae4;font:18px sans-serif;width:max-content}
     figure{margin:0}img{width:${width}px;border-radius:10px;border:1px solid #2a2f3a;display:block}figcaption{padding:10px 4px 0}</style>${cells.join('')}`,
  );
  await page.locator('body').screenshot({ path });
  await page.close();
}
