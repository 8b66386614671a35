// Adds a calendar file to the waiting room, links to its description, and a picture if the video has no poster.
import type { Api } from '../api/api';
import { t } from '../lang';
import { placeOf } from '../series/place';
import { linked } from '../text/prose';
import { button } from '../ui/choice';
import { make } from '../ui/dom';
import { isTV } from '../ui/tv';

interface Announcement {
  id: string;
  poster?: string;
  trailer?: string;
  in_series?: boolean;
  publish_at?: string;
}

interface Room {
  room: HTMLElement;
  /** Has the room's buttons. It leaves the room when that is drawn again. */
  ways: HTMLElement;
  description: HTMLElement;
}

export async function furnish({ room, ways, description }: Room, api: Api, video: Announcement): Promise<void> {
  description.replaceChildren(...linked(description.textContent ?? ''));

  if (video.publish_at && !isTV()) {
    const href = api.url(`/v1/videos/${encodeURIComponent(video.id)}/calendar.ics`);
    const add = button({ label: t('Add to calendar'), action: 'calendar', href, run: () => undefined });
    ways.append(make('div', { class: 'choices' }, add));
  }
  if (video.poster) return;
  const poster = await borrowPoster(api, video);
  const isOwnPage = api.url('/') === `${location.origin}/`;
  const logo = isOwnPage && document.querySelector<HTMLImageElement>('img.logo')?.src;
  if (!room.contains(ways)) return;
  if (poster) room.prepend(make('img', { src: api.url(poster), alt: '' }));
  else if (logo) {
    const image = make('img', { class: 'logo', src: logo, alt: '' });
    ways.parentElement?.prepend(image);
    void import('../ui/logo').then((m) => m.showLogo(image));
  }
}

/** A show has no frame before its start, but its trailer or another episode may have one. */
async function borrowPoster(api: Api, { id, trailer, in_series }: Announcement): Promise<string | undefined> {
  const ofTrailer = trailer && (await api.video(trailer).catch(() => undefined))?.poster;
  if (ofTrailer) return ofTrailer;
  return in_series ? (await placeOf(api, id))?.nearby?.find((e) => e.poster)?.poster : undefined;
}
