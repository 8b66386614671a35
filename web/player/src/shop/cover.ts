// The large picture of a course, in which its trailer plays.
import { Api } from '../api/api';
import { t } from '../lang';
import { playsForAll } from '../pass/rule';
import { watchPath } from '../series/list';
import { clock } from '../text/clock';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import { picture } from './picture';

export function cover(src: string | undefined, isBlurred: boolean, trailer: string | undefined): HTMLElement {
  const frame = picture('cover', src);
  frame.classList.toggle('blurred', isBlurred);
  const place = make('div', { class: 'picture' }, frame);
  if (trailer) void offerTrailer(place, frame, trailer);
  return place;
}

async function offerTrailer(place: HTMLElement, frame: HTMLElement, id: string): Promise<void> {
  const facts = await new Api().video(id).catch(() => undefined);
  if (!facts || !playsForAll(facts)) return;

  const run = (): void => {
    import('../trailer/inplace').then(
      (m) => m.playInPlace(place, facts),
      () => location.assign(watchPath(id)), // the edge was upgraded, or the connection is poor
    );
  };
  const play = button({ label: t('Watch the trailer'), action: 'trailer', run });
  play.prepend(icon('play'));
  play.append(make('span', {}, clock(facts.duration_seconds)));
  frame.append(play);
}
