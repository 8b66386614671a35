import { absent, call } from '../api';
import { t } from '../lang';
import type { Gate, Video } from '../types';
import { cancel } from '../upload/uploads';

type Editable = 'title' | 'description' | 'chapters' | 'listed' | 'series' | 'announce' | 'av1' | 'free' | 'trailer' | 'trace' | 'viewer_overlay';
type Changes = Partial<Pick<Video, Editable>> & { publish_at?: string | null };

/** Makes a video public, or will do so as soon as it is prepared. */
export const publish = (id: string): Promise<Video> => call('POST', `/v1/videos/${id}:publish`, {});

/** Takes a video away from its viewers. The link works again after publishing. */
export const unpublish = (id: string): Promise<Video> => call('POST', `/v1/videos/${id}:unpublish`, {});

/** Sets who may watch. `seen` is the video as the page shows it. */
export const setGate = (id: string, gate: Gate, seen?: object): Promise<Gate> => call('PUT', `/v1/videos/${id}/gate`, gate, { seen });

/** Changes what a video says about itself. */
export const change = (id: string, what: Changes, seen: object | undefined): Promise<Video> => call('PATCH', `/v1/videos/${id}`, what, { seen });

const batchSize = 100; // videos in one request

/** Changes several videos in their order, and rejects if the origin refuses any. */
export async function changeAll(videos: Video[], what: Record<string, unknown>): Promise<void> {
  const refused: string[] = [];
  for (let from = 0; from < videos.length; from += batchSize) {
    const batch = { videos: videos.slice(from, from + batchSize).map((v) => v.id), ...what };
    const answer = await call<{ results: { problem?: { detail: string } }[] }>('POST', '/v1/videos:batch', batch);
    refused.push(...answer.results.flatMap((r) => r.problem?.detail ?? []));
  }

  const [why] = refused;
  if (why) throw new Error(t('{n} of {all} were not changed: {why}', { n: refused.length, all: videos.length, why }));
}

/** Deletes a video, with its upload from this tab. It may be deleted already. */
export async function remove(id: string): Promise<void> {
  await cancel(id);
  await call('DELETE', `/v1/videos/${id}`).catch((e: unknown) => {
    if (!absent(e)) throw e;
  });
}

/** Cancels the unfinished upload of a video, from this tab or from anywhere else. The video stays. */
export async function cancelUpload(v: Video): Promise<void> {
  await cancel(v.id);
  if (!v.upload) return;
  await call('DELETE', `/v1/uploads/${v.upload}`, undefined, { headers: { 'Tus-Resumable': '1.0.0' } }).catch((e: unknown) => {
    if (!absent(e)) throw e;
  });
}
