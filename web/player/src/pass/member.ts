// The membership behind a pass that ends, from the viewer's library.
import type { Api } from '../api/api';
import type { HeldPass, Library } from '../home/library';
import { t } from '../lang';
import type { Choice } from '../ui/choice';
import { canBeMended, membershipText, portalChoice } from './price';

/** The viewer's pass that ends at a time; undefined if no membership pays for it. */
export async function memberPass(api: Api, endsAt: string): Promise<HeldPass | undefined> {
  const { passes } = await api.call<Library>('GET', '/v1/library');
  return passes.find((p) => p.membership && Date.parse(p.ends_at ?? '') === Date.parse(endsAt));
}

export interface Remedy {
  title: string;
  text: string;
  choices: Choice[];
}

/** How a member gets back the pass that has ended at a time; undefined if they must buy one. */
export async function remedyFor(api: Api, endedAt: string): Promise<Remedy | undefined> {
  const pass = await memberPass(api, endedAt);
  const membership = pass?.membership;
  if (!membership) return undefined;

  const remedy = { text: membershipText(membership, endedAt, true), choices: portalChoice(membership) };
  if (canBeMended(membership)) return { title: t('A payment is missing'), ...remedy };
  return membership.state === 'active' && pass.ended ? { title: t('Your pass is on its way'), ...remedy } : undefined;
}
