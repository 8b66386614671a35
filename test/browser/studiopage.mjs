// Drives the studio in tests, by what its pages say.
import { execFile } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { snapshot } from './screenshots.mjs';

const hangBound = 60_000;

/** The browser contexts in which each page must be accessible and fit. */
export const looks = {
  light: { colorScheme: 'light' },
  dark: { colorScheme: 'dark' },
  phone: { colorScheme: 'light', viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true },
};

/** Makes a short film with sound. Its name becomes the title of the video. */
export async function makeFilm(name, seconds = 8, size = '640x360') {
  const path = join(await mkdtemp(join(tmpdir(), 'streamgate-film-')), `${name}.mp4`);
  const sources = ['-f', 'lavfi', '-i', `testsrc2=size=${size}:rate=25:duration=${seconds}`, '-f', 'lavfi', '-i', `sine=frequency=330:duration=${seconds}`];
  await promisify(execFile)('ffmpeg', ['-v', 'error', ...sources, '-c:v', 'libx264', '-preset', 'ultrafast', '-c:a', 'aac', '-shortest', path]);
  return path;
}

export class StudioPage {
  constructor(page, demo) {
    this.page = page;
    this.demo = demo;
    this.faults = []; // script errors and violations of the Content Security Policy
    page.setDefaultTimeout(hangBound);
    page.on('pageerror', (e) => this.faults.push(String(e)));
    page.on('console', (m) => {
      // Chromium also logs refused requests, which the pages expect.
      if (m.type() === 'error' && !m.text().startsWith('Failed to load resource')) this.faults.push(m.text());
    });
  }

  /** Opens the studio and signs in with the operator's token. */
  async signIn() {
    await this.page.goto(`${this.demo.origin}/#/videos`);
    await this.enterToken();
  }

  async enterToken() {
    await this.page.getByText('Other ways').click();
    await this.page.getByLabel('The operator’s token').fill(this.demo.admin_token);
    await this.press('Sign in');
    await this.page.getByRole('navigation', { name: 'Studio' }).waitFor();
  }

  press(name, exact = true) {
    return this.page.getByRole('button', { name, exact }).click();
  }

  /** Follows a link of the navigation bar. Some of them are under More. */
  async goTo(name) {
    const bar = this.page.getByRole('navigation', { name: 'Studio' });
    const link = bar.getByRole('link', { name, includeHidden: true }).first();
    await link.waitFor({ state: 'attached' });
    if (await link.isVisible()) return link.click();
    await bar.getByText('More', { exact: true }).click();
    await bar.getByRole('link', { name }).click();
  }

  /** Follows a link, expects the question about unsaved work, and stays. */
  async declineToLeave() {
    const asked = this.page.waitForEvent('dialog', (d) => d.message().includes('unsaved changes'));
    await Promise.all([asked.then((d) => d.dismiss()), this.goTo('Videos')]);
  }

  /** Chooses a file as a person does. */
  async upload(file, button = 'Choose a file') {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.press(button)]);
    await chooser.setFiles(file);
  }

  /** Calls the API as whoever is signed in. */
  api(method, path, body) {
    return this.page.evaluate(async ([url, request]) => {
      const resp = await fetch(url, { ...request, headers: { 'Content-Type': 'application/json' } });
      if (!resp.ok) throw new Error(`${request.method} ${url}: ${await resp.text()}`);
      return resp.status === 204 ? undefined : resp.json();
    }, [path, { method, body: JSON.stringify(body) }]);
  }

  /** Checks the page in dark, on a phone and in light, and saves screenshots: whole, or scrolled to `part`. */
  async review(name, part) {
    const { page } = this;
    for (const [look, colorScheme, width] of [['dark', 'dark', 1280], ['phone', 'light', 375], ['light', 'light', 1280]]) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.setViewportSize({ width, height: 800 });
      await (part ?? page.locator('body')).evaluate((e) => e.scrollIntoView());
      await snapshot(page, `studio-${look}-${name}.png`, { fullPage: !part });
      await assertNoAxeFindings(page, `${name}, ${look}`);
      await assertNoSidewaysScrolling(page, `${name}, ${look}`);
    }
  }

  heading(name) {
    return this.page.getByRole('heading', { name });
  }

  /** Waits until nothing on the page is still being loaded. */
  async settled() {
    await this.page.locator('.bone').first().waitFor({ state: 'detached' });
    await this.page.waitForLoadState('networkidle').catch(() => undefined); // a page that follows events never is
  }
}
