// Which gated videos a new rule opens to more people. The origin compares the rules, as it does for the command line.
import type { components } from '../../../client/package/schema';
import { call } from '../api';
import { t } from '../lang';
import type { Gate } from '../types';

export type Opening = components['schemas']['CompareGateResponse'];

/** Undefined if the rule opens none of the videos to anybody new. */
export async function openingOf(
  gate: Gate,
  of: { videos: string[] } | { series: string },
): Promise<Opening | undefined> {
  const opening = await call<Opening>('POST', '/v1/gates:compare', { gate, ...of });
  return opening.opened > 0 ? opening : undefined;
}

export const openingText = ({ opened: n, everybody }: Opening): string =>
  everybody
    ? t('Everybody will be able to watch {n} videos that need a pass now.', { n })
    : t('Anybody who meets the new rule will be able to watch {n} videos.', { n });
