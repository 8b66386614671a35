// Plays a trailer on a page that has no player: the home page, or that of a series.
import type { VideoFacts } from '../api/api';
import { watchPath } from '../series/list';
import { make } from '../ui/dom';
import { Screen } from '../ui/screen';
import { Viewing } from '../viewing';

/** Replaces the content of `place` with a player. */
export function playInPlace(place: HTMLElement, facts: VideoFacts): void {
  const player = make('div', {});
  const screen = new Screen(player.attachShadow({ mode: 'open' }));
  place.replaceChildren(player);
  screen.unlock();
  screen.video.focus({ preventScroll: true });
  const link = (): string => location.origin + watchPath(facts.id);
  const host = { edge: location.origin, link, start: 0, isTrailer: true };
  const viewing = new Viewing(facts.id, host, screen, () => undefined, facts);
  // No event says that the page has been drawn again without it.
  const removal = new ResizeObserver(() => {
    if (player.isConnected) return;
    removal.disconnect();
    viewing.end();
    viewing.player.stop();
  });
  removal.observe(player);
  void viewing.run();
}
