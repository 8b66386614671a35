// The sites that may show a video or a series.
import type { JSX } from 'preact';
import { call } from '../api';
import { list } from '../format';
import { listOf } from '../gate/impact';
import { t } from '../lang';
import { useLoad } from '../use';
import { siteName } from './address';
import { SiteList, type VideoSites } from './sitelist';

const forAllVideos = '/v1/sites';

const without =
  (site: string) =>
  (now: string[]): string[] =>
    now.filter((s) => s !== site);

/** Changes a list as it is now, so that what somebody else has added meanwhile stays. */
async function edit(path: string, change: (sites: string[]) => string[]): Promise<void> {
  const seen = await call<{ sites: string[] }>('GET', path);
  await call('PUT', path, { sites: [...new Set(change(seen.sites))] }, { seen });
}

/** The sites of one video. */
export function Sites({ video, may }: { video: string; may: boolean }): JSX.Element {
  const path = `/v1/videos/${video}/sites`;
  const allowed = useLoad<VideoSites>(path);
  const { sites: own = [], all_videos: common = [] } = allowed.data ?? {};
  const add = async (sites: string[], forAll: boolean): Promise<string> => {
    if (forAll) await edit(forAllVideos, (now) => [...now, ...sites]);
    // The list for all videos does not cover those of other members.
    const covered = (await call<VideoSites>('GET', path)).all_videos;
    const missing = sites.filter((s) => !covered.includes(s));
    if (missing.length > 0) await edit(path, (now) => [...now, ...missing]);
    const done = t('{sites} may show this video.', { sites: list(sites.map(siteName)) });
    return forAll ? `${done} ${t('That goes for all your videos.')}` : done;
  };
  const remove = async (site: string): Promise<void> => {
    if (own.includes(site)) await edit(path, without(site));
    if (common.includes(site)) await edit(forAllVideos, without(site));
    if ((await call<VideoSites>('GET', path)).all_videos.includes(site))
      throw new Error(
        t('The member who uploaded this video allows {site} for all their videos. Only they can remove it.', {
          site: siteName(site),
        }),
      );
  };
  const reload = async (): Promise<void> => void allowed.set(await call<VideoSites>('GET', path));
  return <SiteList lists={allowed.data} error={allowed.error} may={may} asksForScope {...{ add, remove, reload }} />;
}

/** The sites of a series: those for all of the member's videos, which covers later episodes too. */
export function SeriesSites({ series, may }: { series: string; may: boolean }): JSX.Element {
  const allowed = useLoad<{ sites: string[] }>(forAllVideos);
  const add = async (sites: string[]): Promise<string> => {
    await edit(forAllVideos, (now) => [...now, ...sites]);
    for (const path of await uncoveredEpisodes(series, sites)) await edit(path, (now) => [...now, ...sites]);
    return t('{sites} may show this series and all your videos.', { sites: list(sites.map(siteName)) });
  };
  const remove = async (site: string): Promise<void> => {
    await edit(forAllVideos, without(site));
    for (const path of await uncoveredEpisodes(series, [site])) await edit(path, without(site));
  };
  const reload = async (): Promise<void> => void allowed.set(await call('GET', forAllVideos));
  const lists = allowed.data && { sites: [], all_videos: allowed.data.sites };
  return <SiteList lists={lists} error={allowed.error} may={may} asksForScope={false} {...{ add, remove, reload }} />;
}

/** The paths of the lists of those episodes whose uploader does not allow some sites for all videos. */
async function uncoveredEpisodes(series: string, sites: string[]): Promise<string[]> {
  const episodes = await listOf<{ id: string; creator: string }>(
    `/v1/videos?series=${series}&fields=id,creator`,
    'videos',
  );
  const commonOf = new Map<string, string[]>(); // by creator
  const paths: string[] = [];
  for (const { id, creator } of episodes) {
    const path = `/v1/videos/${id}/sites`;
    const common = commonOf.get(creator) ?? (await call<VideoSites>('GET', path)).all_videos;
    commonOf.set(creator, common);
    if (sites.some((s) => !common.includes(s))) paths.push(path);
  }
  return paths;
}
