// The button that offers a video's trailer to those who cannot watch it: on the card, and in the countdown.
import { t } from '../lang';
import { playsForAll } from '../pass/rule';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import css from './trailer.css?inline';
import { type FilmPlayer, playTrailer } from './play';

export class TrailerOffer {
  /** Is empty while there is no trailer to watch. */
  readonly element = make('div', { class: 'choices trailer' });
  private id: string | undefined;
  private stopPlaying = (): void => undefined;

  /** `watched` gets the trailer's position in seconds. */
  constructor(
    private readonly film: FilmPlayer,
    private readonly watched: (seconds: number) => void = () => undefined,
  ) {
    film.screen.style(css);
  }

  /** Offers a video, unless it has been deleted or gated, or may not be shown on this site. */
  async offer(id: string | undefined): Promise<void> {
    if (id === this.id) return;
    this.id = id;
    this.element.replaceChildren();
    const facts = id ? await this.film.api.video(id).catch(() => undefined) : undefined;
    if (id !== this.id || !facts || !playsForAll(facts)) return;
    const run = (): void => {
      this.stopPlaying = playTrailer(this.film, facts, this.watched);
    };
    this.element.replaceChildren(button({ label: t('Watch the trailer'), action: 'trailer', run }));
  }

  /** Ends the trailer, if it plays. */
  stop(): void {
    this.stopPlaying();
  }
}
