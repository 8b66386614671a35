// What the home page sells: at the top for strangers, and below the videos for customers.
import { t } from '../lang';
import { seriesPath, watchPath } from '../series/list';
import { cardPlans } from '../shop/bycard';
import { type Promotion, waysToBuy } from '../shop/promotion';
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
    const leads = wanted.length > 0 && !isCustomer && el('go-on').hidden === true;
    el('hello').classList.toggle('night', leads && viewer === 'nobody');
    el('offers').classList.toggle('leading', leads);
    removeTiles(wanted);

    const drawn = JSON.stringify([wanted, leads]);
    if (drawn === this.drawn) return; // a trailer may be playing
    this.drawn = drawn;
    el('offers').replaceChildren(...wanted.map((p, i) => draw(p, leads && i === 0)));
    if (leads) el('go-on').before(el('offers'));
    else el('lists').after(el('offers'));
  }
}

/** A video that is an offer by itself needs no tile as well. */
function removeTiles(offers: Promotion[]): void {
  const paths = offers.flatMap((p) => (p.video && (p.total ?? p.count) === 1 ? [watchPath(p.video)] : []));
  for (const tile of el('lists').querySelectorAll('.tile')) {
    if (!paths.includes(tile.getAttribute('href') ?? '')) continue;

    const section = tile.closest('section');
    tile.parentElement?.remove();
    if (!section?.querySelector('.tile')) section?.remove();
  }
}

function draw(promotion: Promotion, hasMain: boolean): HTMLElement {
  const choices = waysToBuy(promotion).map((way) => ({ ...way, main: hasMain && !!way.main }));
  if (promotion.series) {
    const label = cardPlans(promotion).length > 0 ? t('See the course') : home.allEpisodes;
    choices.push({ label, action: 'series', href: seriesPath(promotion.series), main: false, run: () => undefined });
  }
  return showcase(promotion, choices);
}
