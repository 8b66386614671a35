// Replaces the warning that a pass ends, for a member whose payments go on or can.
import type { Api } from '../api/api';
import { memberPass } from '../pass/member';
import { canBeMended, isRunning, membershipText, portalChoice } from '../pass/price';
import { make } from '../ui/dom';

/** What to say about the pass that ends at a time; undefined if no membership pays for it. */
export async function describeMembership(
  api: Api,
  endsAt: string,
): Promise<{ content: (Node | string)[]; isUrgent: boolean } | undefined> {
  const pass = await memberPass(api, endsAt);
  const membership = pass?.membership;
  if (!isRunning(membership)) return undefined;
  const links = portalChoice(membership).flatMap((c) => [
    ' ',
    make('a', { href: c.href ?? '', target: '_blank', rel: 'noopener' }, c.label),
  ]);
  return {
    content: [membershipText(membership, endsAt, pass?.ended), ...links],
    isUrgent: membership.state !== 'active' || canBeMended(membership),
  };
}
