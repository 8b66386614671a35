// What the studio knows about shows.
import type { components } from '../../../client/package/schema';
import type { Video } from '../types';

export type Show = components['schemas']['Show'];

/** The stream keys that this tab has made, by video. The origin cannot show them again. */
export const streamKeys = new Map<string, string>();

/** Whether the video is a show that has not ended. */
export const isOpenShow = (v: Video): boolean => !!v.show && v.show.state !== 'ended';
