// Checks pages with axe: WCAG 2.2 AA, and text that needs no horizontal scrolling.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';

const axeFile = createRequire(import.meta.url).resolve('axe-core/axe.min.js');

/**
 * Loads axe into all pages that a browser context opens from now on. Call it before the page loads,
 * because the Content Security Policy of our pages blocks later scripts.
 */
export async function prepareAxe(context) {
  await context.addInitScript({ path: axeFile });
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

function violationsOf(page) {
  return page.evaluate(async () => {
    const { violations } = await window.axe.run(document, { runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'] });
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
