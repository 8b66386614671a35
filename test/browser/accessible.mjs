// Checks pages with axe: WCAG 2.2 AA, and text that needs no horizontal scrolling.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/**
 * Loads axe into a page or frame, and into the frames inside it. That is costly, so only pages that are checked get it.
 * The Content Security Policy of our pages would block a script element, but does not apply to `evaluate`.
 */
export async function loadAxe(target) {
  const frame = target.mainFrame?.() ?? target;
  if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(`${axe};undefined`);

  for (const child of frame.childFrames()) {
    if (!child.url()) continue; // a lazy frame that has not begun to load
    await loadAxe(child).catch(() => child.isDetached() || loadAxe(child)); // it was removed, or has navigated
  }
}

/**
 * Fails for any violation of WCAG 2.2 AA, and for serious ones of axe's best practices. `where` names
 * the page and its state in the message. Shadow roots are included.
 */
export async function assertAccessible(page, where) {
  const grave = (await violationsOf(page)).filter((v) => v.wcag || v.impact === 'serious' || v.impact === 'critical');
  assert.deepEqual(grave, [], `${where}: ${JSON.stringify(grave)}`);
}

/** Fails for anything that axe finds, however minor. */
export async function assertNoAxeFindings(page, where) {
  const found = await violationsOf(page);
  assert.deepEqual(found, [], `${where}: ${JSON.stringify(found)}`);
}

async function violationsOf(page) {
  await loadAxe(page);
  return page.evaluate(async () => {
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
    const { violations } = await window.axe.run(document, { runOnly, resultTypes: ['violations'] });
    return violations.map((v) => ({ id: v.id, impact: v.impact, help: v.help, wcag: !v.tags.includes('best-practice'), nodes: v.nodes.map((n) => n.target.join(' ')) }));
  });
}

/** Fails if the page is wider than the window. */
export async function assertNoSidewaysScrolling(page, where) {
  const { wide, view, over } = await page.evaluate(() => ({
    wide: document.documentElement.scrollWidth,
    view: document.documentElement.clientWidth,
    over: [...document.querySelectorAll('body *')].filter((e) => e.getBoundingClientRect().right > innerWidth + 1).map((e) => e.id || e.className || e.tagName),
  }));
  assert.ok(wide <= view, `${where}: ${wide} px in ${view}: ${over}`);
}
