// A trailer that was made from a video's beginning is a copy, which no change of the video reaches.
import { t } from '../lang';
import { type Video, videoPath } from '../types';
import { useLoad } from '../use';

/** What a creator must know before cutting or replacing a video; empty if it has no such trailer. */
export function useTrailerWarning(v: Video): string {
  const { data: trailer } = useLoad<Video>(v.trailer ? videoPath(v.trailer) : null);
  if (trailer?.trailer_of !== v.id) return '';
  return t('Its public trailer keeps the old beginning. To change that too, make the trailer again afterwards.');
}
