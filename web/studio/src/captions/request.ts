// A video's latest request for generated captions.
import { useEffect, useState } from 'preact/hooks';
import { absent, call } from '../api';
import type { Transcription } from '../types';
import { useAct, useLoad } from '../use';

const pollEvery = 2_000; // ms

export interface CaptionRequest {
  status: Transcription | undefined;
  /** It waits or runs. */
  isOpen: boolean;
  busy: boolean;
  error: unknown;
  start: (language: string) => void;
  /** Cancels an open request, or forgets one that has ended. */
  remove: () => void;
}

/** Follows the request while it is open, and calls `finished` once it is done. */
export function useCaptionRequest(video: string, finished: () => void): CaptionRequest {
  const path = `/v1/videos/${video}/transcription`;
  const [polls, setPolls] = useState(false);
  const loaded = useLoad<Transcription | undefined>(path, polls ? pollEvery : 0);
  const act = useAct();

  const hasNone = absent(loaded.error);
  const status = hasNone ? undefined : loaded.data;
  const isOpen = status?.state === 'waiting' || status?.state === 'running';
  useEffect(() => setPolls(isOpen), [isOpen]);
  useEffect(() => {
    if (status?.state === 'done') finished();
  }, [status?.state, status?.requested_at]);

  const send = (method: string, body?: unknown): void => {
    void act.run(async () => loaded.set(await call<Transcription | undefined>(method, path, body)));
  };
  return {
    status,
    isOpen,
    busy: act.busy,
    error: act.error ?? (hasNone ? undefined : loaded.error),
    start: (language) => send('POST', { language }),
    remove: () => send('DELETE'),
  };
}
