// A guide of the manual, as a test follows it: by the labels in its numbered steps, taking its pictures on the way.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { picture } from './screenshots.mjs';

/** The labels of the studio and the viewers' pages are in italics, unlike bold text. */
const label = /(?<!\*)\*([^*]+)\*(?!\*)/g;

export class Guide {
  constructor(file) {
    this.file = file;
    const text = readFileSync(new URL(`../../docs/${file}`, import.meta.url), 'utf8');
    const steps = text.match(/^\d+\. .*/gm).join('\n');
    this.labels = new Set([...steps.matchAll(label)].map((m) => m[1]));
    this.pictures = new Set([...text.matchAll(/\]\(images\/([\w-]+)\.png\)/g)].map((m) => m[1]));
    this.left = new Set([...this.labels, ...this.pictures]);
  }

  /** Returns a label, which the guide's steps must name. */
  says(text) {
    assert.ok(this.labels.has(text), `no step of ${this.file} names “${text}”`);
    this.left.delete(text);
    return text;
  }

  /** Presses the button, link, choice or heading of a section that the guide names. A button may have more words. */
  async press(page, text) {
    const name = new RegExp(`^${this.says(text).replace(/[?()]/g, '\\$&')}(?!\\p{L})`, 'u');
    const roles = page.getByRole('button', { name }).or(page.getByRole('link', { name }));
    const others = page.locator('label, summary').getByText(text, { exact: true });
    await roles.or(others).filter({ visible: true }).last().click();
  }

  field(page, text) {
    return page.getByLabel(this.says(text));
  }

  see(page, text) {
    return page.getByText(this.says(text), { exact: true }).filter({ visible: true }).first().waitFor();
  }

  /** Returns where a picture of the guide goes. */
  async pathOf(name) {
    assert.ok(this.pictures.has(name), `${this.file} does not show ${name}.png`);
    this.left.delete(name);
    return picture(`${name}.png`);
  }

  /** Photographs the top of a page. */
  async photograph(page, name, height = 800) {
    await page.evaluate(() => {
      document.activeElement.blur();
      scrollTo(0, 0);
    });
    await page.mouse.move(0, 0);
    const clip = { x: 0, y: 0, width: page.viewportSize().width, height };
    await page.screenshot({ path: await this.pathOf(name), clip, fullPage: true, animations: 'disabled' });
  }

  assertFollowed() {
    assert.deepEqual([...this.left], [], `the test left out these labels and pictures of ${this.file}`);
  }
}
