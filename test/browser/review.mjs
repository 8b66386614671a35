// Checks the card that replaces the picture, in both colour schemes and on a phone in both orientations.
import assert from 'node:assert/strict';
import { assertNoAxeFindings, assertNoSidewaysScrolling } from './accessible.mjs';
import { snapshot } from './screenshots.mjs';

const desktop = { width: 1280, height: 900 };
const looks = {
  phone: ['light', { width: 375, height: 667 }],
  sideways: ['dark', { width: 740, height: 360 }],
  dark: ['dark', desktop],
  light: ['light', desktop],
};

/** What belongs under Details. */
export const technical = /0x[0-9a-f]|block \d|chain \d/i;

function inSight(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight;
}

function looksStuck(ring) {
  const style = getComputedStyle(ring);
  return ring.checkVisibility() && style.borderRightColor !== style.borderLeftColor && style.animationName === 'none';
}

/** The watch page must have one main button, in sight without scrolling, and no address or block outside Details. */
export async function review(page, name, mainButton) {
  for (const [look, [colorScheme, viewport]] of Object.entries(looks)) {
    const where = `${name}-${look}`;
    const [main, card] = [page.locator('.main:visible'), page.locator('#overlay')];
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(viewport);
    await page.evaluate(() => scrollTo(0, 0));
    await snapshot(page, `${where}.png`, { fullPage: look !== 'sideways' });
    assert.deepEqual(await main.allInnerTexts(), [mainButton], where);
    assert.ok(await main.evaluate(inSight), `${where}: the main button is out of sight`);
    assert.doesNotMatch(`${await page.locator('body').innerText()} ${await card.innerText()}`, technical, where);
    assert.ok(await card.evaluate((e) => e.scrollHeight <= e.clientHeight + 1), `${where}: the card is cut off`);
    assert.ok(!(await card.locator('.glyph').evaluate(looksStuck)), `${where}: an open ring stands still`);
    await assertNoSidewaysScrolling(page, where);
    await assertNoAxeFindings(page, where);
  }
}
