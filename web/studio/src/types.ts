// What the API answers, as far as the studio reads it.
import type {} from '../../client/package/pin-latest';
import type { components } from '../../client/package/schema';

type Schemas = components['schemas'];

export type State = Schemas['VideoState'];
export type Chapter = Schemas['Chapter'];

export interface Caption {
  id: string;
  language: string;
  label?: string;
  source?: string; // 'file' if the track was in the video's file
  /** The video's file was replaced by one of another length. */
  needs_review?: boolean;
  /** It was generated from the sound, and nobody has corrected it. */
  automatic?: boolean;
}

export type Transcription = Schemas['Transcription'];
export type TranscriptionSettings = Schemas['TranscriptionSettings'];

/**
 * The members of a video that the studio requests, and therefore the only ones in its type. A whole video has the list
 * of all segments, which are megabytes for a long film.
 */
const members = [
  'id',
  'title',
  'state',
  'playable',
  'reason',
  'version',
  'upload',
  'source',
  'publish',
  'publish_at',
  'announce',
  'av1',
  'av1_status',
  'trace',
  'traced',
  'viewer_overlay',
  'listed',
  'watch_url',
  'description',
  'chapters',
  'series',
  'free',
  'next_gate',
  'replacement',
  'replaced',
  'previous',
  'kept',
  'show',
  'trailer',
  'trailer_of',
  'excerpt',
  'fetch',
] as const;

export interface Video extends Pick<Schemas['Video'], (typeof members)[number]> {
  manifest?: Pick<Schemas['Manifest'], 'duration' | 'target_seconds'>;
  /** The creator's own thumbnail. Without one, the video has an automatic one. */
  poster?: Pick<Schemas['Blob'], 'cid'>;
  gate?: Gate;
}

export type EarlierFile = Schemas['EarlierFile'];

/** Where the API has a video, as far as the studio reads it. */
export const videoPath = (id: string): string =>
  `/v1/videos/${id}?fields=${members.join()},manifest.duration,manifest.target_seconds,poster.cid,gate`;

export interface Progress {
  state: State;
  percent: number;
  eta_seconds: number;
  reason?: string;
  waiting?: string;
}

/** A gate: exactly one rule, and settings beside it. */
export type Gate = Record<string, unknown>;

export interface Me {
  kind: 'admin' | 'member' | 'key' | 'link';
  id?: string;
  name?: string;
  wallet?: string;
  role?: string;
  /** A member who signed in through the single sign-on provider. */
  sso?: boolean;
  scopes: string[];
}

export interface Series {
  id: string;
  title: string;
  description?: string;
  gate?: Gate;
  visibility?: 'link' | 'episodes' | 'public';
  trailer?: string;
  /** In order. Lists leave it out. */
  videos?: string[];
  watch_url?: string;
}

/** The duration of a video in seconds, 0 if it is not known yet. */
export const duration = (v: Video): number => (v.manifest?.duration ?? v.source?.duration ?? 0) / 1e9;
