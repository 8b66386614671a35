// What the home page sells: at the top for strangers, and below the videos for customers.
import { seriesPath } from '../series/list';
import { type Promotion, titleOf, waysToBuy } from '../shop/promotion';
import { showcase } from '../shop/showcase';
import { el } from '../ui/dom';
import type { Viewer } from './list';
import { home } from './texts';

export class Offers {
  promotions: Promotion[] = [];
  private drawn = '';

  /** Call it after each drawing of the page. */
  show(viewer: Viewer): void {
    const account = typeof viewer === 'object' ? viewer : undefined;
    const own = new Set([
      ...(account?.videos.filter((v) => v.opens !== 'no').map((v) => v.id) ?? []),
      ...(account?.library?.courses.flatMap((c) => c.videos.map((v) => v.id)) ?? []),
    ]);
    // An offer without a video cannot be told from what a customer has.
    const isCustomer = !!account?.library?.passes.length || this.promotions.some((p) => own.has(p.video ?? ''));
    const wanted = viewer === 'stale' ? [] : this.promotions.filter((p) => (p.video ? !own.has(p.video) : !isCustomer));
    const leads = wanted.length > 0 && !isCustomer && el('go-on').hidden;
    if (leads) el('buttons').firstElementChild?.classList.remove('main');

    const drawn = JSON.stringify([wanted, leads]);
    if (drawn === this.drawn) return; // a trailer may be playing
    this.drawn = drawn;
    el('offers').replaceChildren(...wanted.map((p, i) => draw(p, leads && i === 0)));
    if (leads) el('go-on').before(el('offers'));
    else el('lists').after(el('offers'));
  }
}

function draw(promotion: Promotion, hasMain: boolean): HTMLElement {
  const choices = waysToBuy(promotion).map((way) => ({ ...way, main: hasMain && !!way.main }));
  if (promotion.series) {
    const href = seriesPath(promotion.series);
    choices.push({ label: home.allEpisodes, action: 'series', href, main: false, run: () => undefined });
  }
  return showcase({ title: titleOf(promotion), promotion, choices });
}
