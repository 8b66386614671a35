// What a refused wallet has of what the gate asks for.
import { make } from '../ui/dom';
import { ruleText } from './refusaltexts';
import type { Page } from '../state';

/** One list item for each rule. Its sign has a word beside it. */
export function requirements(p: Page): HTMLElement[] {
  const rules = p.phase === 'denied' ? (p.refusal?.rules ?? []) : [];
  return rules.map((r) => {
    const { has, note } = ruleText(r);
    return make('li', { 'data-enough': String(r.enough) }, make('b', {}, has), make('span', {}, note));
  });
}
