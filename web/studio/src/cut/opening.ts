// A trailer that was made from a video's beginning is deleted with the footage that it shows.
import { t } from '../lang';
import { type Video, videoPath } from '../types';
import { useLoad } from '../use';

/** What a creator must know before cutting or replacing a video; empty if it has no such trailer. */
export function useTrailerWarning(v: Video): string {
  const { data: trailer } = useLoad<Video>(v.trailer ? videoPath(v.trailer) : null);
  if (trailer?.trailer_of !== v.id) return '';
  return t('If this removes anything that its trailer shows, the trailer is deleted. You can then make it again.');
}
