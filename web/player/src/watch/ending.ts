// The line below the title that says until when a member may watch.
import type { Parts } from '../parts';
import { endsSoon, neverEnds, validText } from '../pass/validity';
import { guarded } from '../ui/choice';
import { el, make } from '../ui/dom';

const line = make('p', { id: 'ending' });
/** The end that the line is about, and whether that has passed. */
let drawn = '';

export function showEnding(parts: Parts): void {
  const { phase, endsAt, refusal } = parts.store.now;
  // A video that plays beyond that date has had its pass renewed.
  const isValid = phase === 'active' && Date.parse(endsAt) > Date.now();
  const endedAt =
    phase === 'denied' ? refusal?.rules?.find((r) => r.ended_at)?.ended_at : phase === 'revoked' && endsAt;
  const end = isValid ? endsAt : endedAt || '';
  const state = `${end} ${isValid} ${endsSoon(end)}`;
  if (state === drawn) return;
  drawn = state;
  line.remove();
  if (end && !neverEnds(end)) void draw(parts, end, isValid, state);
}

async function draw({ about, api, id }: Parts, end: string, isValid: boolean, state: string): Promise<void> {
  const needsAttention = !isValid || endsSoon(end);
  // A pass that renews itself is always about to end, so the warning waits for the answer.
  const member =
    needsAttention && (await import('./membership').then((m) => m.describeMembership(api, end)).catch(() => undefined));
  const plans = needsAttention && (await import('../pass/plans').catch(() => undefined));
  if (state !== drawn || (!member && !isValid)) return;
  const links = plans ? plans.planLinks(about.facts?.offer, '', id) : [];
  const newTab = { target: '_blank', rel: 'noopener' };
  const offer = links.flatMap(({ href = '', label }, i) => [
    i ? '; ' : ' ',
    guarded(make('a', { href, ...newTab }, label)),
  ]);
  line.classList.toggle('soon', member ? member.isUrgent : needsAttention);
  line.replaceChildren(...(member ? member.content : [validText(end), ...offer]));
  el('rule').before(line);
}
