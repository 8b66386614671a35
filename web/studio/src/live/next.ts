// What the next show takes over from an earlier one.
import type { components } from '../../../client/package/schema';
import { absent, call } from '../api';
import type { Series, Video } from '../types';

type NewShow = Partial<components['schemas']['CreateShowRequest']>;

/** The settings of an earlier show, as fields of a new one. */
export async function settingsOf(earlier: Video): Promise<NewShow> {
  const series = earlier.series ? await call<Series>('GET', `/v1/series/${earlier.series}`) : undefined;
  const pauseLimit = earlier.show?.pause_limit_seconds;
  return {
    listed: earlier.listed,
    ...(series && { series: series.id }),
    // A series with a rule gives it to its videos, and refuses one of their own.
    ...(earlier.gate && !series?.gate && { gate: earlier.gate }),
    ...(pauseLimit && { pause_limit: `${pauseLimit}s` }),
  };
}

/** Lets the same sites embed the new show, and offers the same pass to those who have none. */
export async function copySitesAndOffer(earlier: Video, id: string): Promise<void> {
  const { sites } = await call<{ sites: string[] }>('GET', `/v1/videos/${earlier.id}/sites`);
  if (sites.length > 0) await call('PUT', `/v1/videos/${id}/sites`, { sites });
  const offer = await call('GET', `/v1/videos/${earlier.id}/offer`).catch((e: unknown) => {
    if (!absent(e)) throw e;
  });
  if (offer) await call('PUT', `/v1/videos/${id}/offer`, offer);
}
