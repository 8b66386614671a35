// Where a video stands in its series, as far as the viewer may know.
import { type Api, request } from '../api/api';
import type { Episode } from './list';

/** Without `id`, the series has no page that the viewer may see. */
export interface Place {
  id?: string;
  title: string;
  position: number;
  count: number;
  next?: Episode;
  /** The episodes around the video. The first has the position `nearby_from`. */
  nearby: Episode[];
  nearby_from: number;
  first_free?: { id: string; position: number };
  by_card?: boolean;
}

/** The series whose page the viewer came from. Other sites have queries of their own. */
export const cameFrom = (api: Api): string | undefined =>
  (api.url('/') === `${location.origin}/` && new URLSearchParams(location.search).get('series')) || undefined;

export async function placeOf(api: Api, id: string): Promise<Place | undefined> {
  const from = cameFrom(api);
  try {
    const resp = await request(
      'GET',
      api.url(`/v1/videos/${encodeURIComponent(id)}/series${from ? `?series=${encodeURIComponent(from)}` : ''}`),
    );
    return resp.status === 200 ? ((await resp.json()) as Place) : undefined;
  } catch {
    return undefined; // the video plays without its series
  }
}
