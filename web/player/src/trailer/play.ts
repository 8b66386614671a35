// Plays a trailer in a player of its own, in place of the card. The film's player keeps running behind it, so it still
// notices a pass that arrives, or a start.
import type { Api, VideoFacts } from '../api/api';
import type { Host } from '../host';
import { t } from '../lang';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { Screen } from '../ui/screen';

/** The part of a Viewing that a trailer needs. */
interface SecondPlayer {
  run(): Promise<void>;
  end(): void;
  readonly player: { stop(): void };
}

/** What the player of a film gives its trailer. */
export interface FilmPlayer {
  readonly screen: Screen;
  readonly api: Api;
  /** Makes another player, whose code may have to be loaded first. */
  second(host: Host, screen: Screen, facts: VideoFacts): Promise<SecondPlayer>;
}

/** Call it during a press. At the trailer's end, the card returns. The result ends it sooner. */
export function playTrailer(of: FilmPlayer, facts: VideoFacts, watched: (seconds: number) => void): () => void {
  const film = of.screen;
  const place = make('div', { exportparts: 'video, controls' });
  place.toggleAttribute('fill', !!(film.frame.getRootNode() as ShadowRoot).host?.hasAttribute('fill'));
  const screen = new Screen(place.attachShadow({ mode: 'open' }));
  screen.video.muted = film.video.muted;
  screen.unlock();

  let viewing: SecondPlayer | undefined;
  const stop = (): void => {
    if (!section.parentNode) return;
    const hadFocus = section.matches(':focus-within');
    removal.disconnect();
    viewing?.end();
    viewing?.player.stop();
    section.remove();
    delete film.frame.dataset.trailer;
    if (hadFocus) focusNextStep(film);
  };
  const close = button({ label: t('Close the trailer'), action: 'close-trailer', run: stop });
  const section = make('section', { id: 'trailer', part: 'trailer', 'aria-label': t('Trailer') }, place);
  section.append(make('div', { class: 'choices' }, close));
  section.addEventListener('keydown', (e) => e.key === 'Escape' && stop());
  // No event says that the page has removed the film's player, or given it another video.
  const removal = new ResizeObserver(() => section.isConnected || stop());
  removal.observe(section);
  film.frame.dataset.trailer = '';
  film.frame.append(section);
  screen.video.focus({ preventScroll: true });

  screen.video.addEventListener('timeupdate', () => watched(screen.video.currentTime));
  screen.video.addEventListener('ended', stop);
  of.second(hostOf(of.api, facts.id), screen, facts).then(
    (made) => {
      if (!section.parentNode) return;
      viewing = made;
      void made.run();
    },
    () => screen.showFault(t('The player could not be loaded. Load the page again.')),
  );
  return stop;
}

/** The trailer is public, so it needs no site's backend to open its session. */
function hostOf(api: Api, id: string): Host {
  const { account, foreign, site } = api.options;
  return {
    edge: new URL(api.url('/')).origin,
    link: () => api.url(`/watch/${encodeURIComponent(id)}`),
    start: 0,
    isTrailer: true,
    ...(account && { account }),
    ...(foreign && { foreign }),
    ...(site && { site }),
  };
}

function focusNextStep({ frame, video }: Screen): void {
  const shown = [...frame.querySelectorAll<HTMLElement>('.choices > *')].filter((b) => b.offsetParent);
  (shown.find((b) => b.matches('.main')) ?? shown[0] ?? video).focus({ preventScroll: true });
}
