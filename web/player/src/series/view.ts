// Draws the page of a series. A part is replaced only if it has changed, because a trailer may be playing.
import '../shop/shop.css';
import './page.css';
import { t } from '../lang';
import { cover } from '../shop/cover';
import { picture } from '../shop/picture';
import type { Promotion } from '../shop/promotion';
import { dotted, lengthText, priceLine } from '../shop/texts';
import { leadOf, linked, prose } from '../text/prose';
import { button, type Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { type Icon, icon } from '../ui/icon';
import { Aside } from './aside';
import { commonAudience, lessons } from './lessons';
import { countText, posterOf, seriesPath } from './list';
import { alsoIncluded, isLockedOut, type Visit } from './series';

export class SeriesView {
  private readonly pitch = make('div', { class: 'pitch night flow' });
  private readonly cover = make('div', { class: 'showing' });
  private readonly story = make('div', { class: 'story flow' });
  private readonly side = make('div', { class: 'beside flow' });
  readonly element = make('div', { class: 'course' }, this.pitch, this.cover, this.story, this.side);
  private readonly aside = new Aside();
  private readonly drawn = new Map<HTMLElement, string>();

  draw(visit: Visit): void {
    const { series } = visit;
    const { lead, rest } = leadOf(series.description ?? '');
    const { panels, quick } = this.aside.draw(visit);
    const { src, isBlurred } = coverOf(visit);

    this.replace(this.pitch, pitch(visit, lead, quick));
    this.replace(this.cover, () => [cover(src, isBlurred, series.trailer)], `${src} ${isBlurred} ${series.trailer}`);
    this.replace(this.story, [...about(visit, rest), lessons(visit), ...included(alsoIncluded(visit))]);
    this.replace(this.side, panels);

    // On a phone, only the plans come after the lessons.
    this.element.classList.toggle('selling', panels[0]?.id === 'plans');
  }

  private replace(part: HTMLElement, content: HTMLElement[] | (() => HTMLElement[]), key = ''): void {
    const now = Array.isArray(content) ? content.map((e) => e.outerHTML).join('') : key;
    if (this.drawn.get(part) === now) return;

    this.drawn.set(part, now);
    part.replaceChildren(...(Array.isArray(content) ? content : content()));
  }
}

/** A blurred cover is the first poster, which a customer sees sharp. */
function coverOf(visit: Visit): { src: string | undefined; isBlurred: boolean } {
  const { series } = visit;
  if (series.cover && !series.cover_blurred) return { src: series.cover, isBlurred: false };

  const first = series.videos.find((v) => v.poster);
  return { src: first && posterOf(first, visit.isSignedIn), isBlurred: !!first?.blurred && isLockedOut(visit) };
}

function pitch(visit: Visit, lead: string, quick: Choice[]): HTMLElement[] {
  const { title, videos, by_card: byCard } = visit.series;
  const hasCaptions =
    videos.length > 0 && videos.every((v) => v.captions || v.upcoming) && videos.some((v) => v.captions);
  const facts: [Icon, string | false][] = [
    ['film', videos.length > 0 && countText(videos.length, byCard)],
    ['clock', lengthText(videos.reduce((sum, v) => sum + v.duration_seconds, 0))],
    ['text', hasCaptions && t('Captions')],
    [videos.some((v) => v.gate && !v.gate.public) ? 'lock' : 'tick', commonAudience(visit)],
  ];

  return [
    make('h1', { dir: 'auto' }, title),
    ...(lead ? [make('p', { class: 'lead', dir: 'auto' }, ...linked(lead))] : []),
    make('ul', {}, ...facts.flatMap(([sign, text]) => (text ? [make('li', {}, icon(sign), text)] : []))),
    make('div', { class: 'quick' }, ...quick.map(button)),
  ];
}

function about({ series }: Visit, text: string): HTMLElement[] {
  const title = series.by_card ? t('About this course') : t('About this series');
  return text ? [make('section', { class: 'about flow' }, make('h2', {}, title), ...prose(text))] : [];
}

function included(others: Promotion[]): HTMLElement[] {
  const item = (p: Promotion): HTMLElement => {
    const note = make('small', {}, dotted(countText(p.total ?? p.count ?? 0, true), priceLine(p)));
    const words = make('div', {}, make('b', { dir: 'auto' }, p.title ?? ''), note);
    return make(
      'a',
      { class: 'item', href: seriesPath(p.series ?? '') },
      picture('thumb', p.cover),
      words,
      icon('next'),
    );
  };

  const list = make('div', { class: 'panel list' }, ...others.map(item));
  return others.length > 0
    ? [make('section', { class: 'flow' }, make('h2', {}, t('Some plans also include')), list)]
    : [];
}
