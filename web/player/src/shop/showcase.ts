// A course on the home page: its cover and trailer, beside what it is about and what it costs.
import './shop.css';
import './showcase.css';
import { seriesPath, watchPath } from '../series/list';
import { button, type Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { cover } from './cover';
import { contentsOf, type Promotion, termsOf, titleOf } from './promotion';

export function showcase(promotion: Promotion, choices: Choice[]): HTMLElement {
  const { series, video, description = '' } = promotion;
  const href = series ? seriesPath(series) : video && watchPath(video);
  const title = href ? make('a', { href }, titleOf(promotion)) : titleOf(promotion);
  const [lead = ''] = description.trim().split('\n', 1);
  const words = make(
    'div',
    { class: 'words' },
    make('h2', { dir: 'auto' }, title),
    make('p', { class: 'lead', dir: 'auto' }, lead),
    make('p', {}, contentsOf(promotion)),
    ...termsOf(promotion),
    make('div', { class: 'buttons' }, ...choices.map(button)),
  );
  return make(
    'section',
    { class: 'showcase' },
    cover(promotion.cover, !!promotion.cover_blurred, promotion.trailer),
    words,
  );
}
