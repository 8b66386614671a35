// What the studio knows about shows.
import type { components } from '../../../client/package/schema';
import { call } from '../api';
import type { Video } from '../types';

export type Show = components['schemas']['Show'];

/** The stream keys that this tab has made, by video. The origin cannot show them again. */
export const streamKeys = new Map<string, string>();

/** Whether the video is a show that has not ended. */
export const isOpenShow = (v: Video): boolean => !!v.show && v.show.state !== 'ended';

/** Whether the video is a show before its start, so that what an encoder sends is only for the team. */
export const rehearses = (v: Video): boolean => v.show?.state === 'waiting' && (!!v.show.rehearse || !!v.publish_at);

export const showPath = (id: string): string => `/v1/shows/${id}`;

export const changeShow = (id: string, what: components['schemas']['ShowChanges']): Promise<Show> =>
  call('PATCH', showPath(id), what);

/** Runs a request about the show, and then brings the whole page up to date. */
export type ShowAction = (request: () => Promise<Show>) => void;
