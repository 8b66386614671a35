// The props that each section of a video's page gets.
import type { Video } from '../types';

export interface SectionProps {
  video: Video;
  /** Runs a change, shows its error or when it was saved, and shows the video that it answers with. */
  save: (change: () => Promise<Video | undefined>) => Promise<boolean>;
  /** The same for a field that saves itself and shows its own error. */
  store: (change: () => Promise<Video>) => Promise<Video>;
  busy: boolean;
  /** Whether whoever is signed in may change videos. */
  may: boolean;
}
