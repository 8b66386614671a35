// Who may watch, as a sentence in the viewer's language. edge/pages/gateinfo makes the same one for link previews.
import { spoken, t } from '../lang';

/** The edge's summary of a gate's rule. Names come from contracts: show them only as text. */
export interface Needs {
  kind: 'public' | 'any' | 'all' | 'pass' | 'coins' | 'rental' | 'subscription' | 'list' | 'other';
  of?: Needs[];
  chain?: number;
  contract?: string;
  name?: string;
  amount?: string; // in whole tokens
  token_ids?: string[];
  selected?: boolean; // the rule names too many ids to list them
}

/** The gate in a video's facts, or in an entry of a list. */
export interface GateFacts {
  words: string; // in English, with addresses
  public?: boolean;
  needs: Needs;
  /** Names or sales are missing. A request with ?wait=names gets them. */
  pending?: boolean;
}

/** Such as "For holders of the Workshop Pass", without a full stop. */
export function audienceText({ needs }: GateFacts): string {
  if (needs.kind === 'public') return t('Open to everyone');
  if (needs.kind === 'list') return t('For invited viewers');
  const what = phrase(needs);
  return what !== t('a pass') ? t('For holders of {what}', { what }) : t('For pass holders');
}

function phrase(n: Needs): string {
  switch (n.kind) {
    case 'any':
    case 'all':
      return group(n);
    case 'list':
      return t('an invitation');
    case 'coins':
      return n.amount ? t('at least {amount} {name}', { amount: decimal(n.amount), name: n.name || t('tokens') }) : t('enough tokens');
    case 'pass':
      return pass(n);
    case 'rental':
      return t('{what} (rented)', { what: pass(n) });
    case 'subscription':
      return t('{what} (active subscription)', { what: pass(n) });
    default:
      return t('other passes');
  }
}

function group({ kind, of = [] }: Needs): string {
  if (kind === 'all') return join('{a} and {b}', of.map((n) => (n.of ? `(${phrase(n)})` : phrase(n))));
  return join(of.some((n) => n.of) ? '{a}, or {b}' : '{a} or {b}', [...new Set(of.map(phrase))]); // the same pass on several chains
}

function pass({ name = '', amount, token_ids: ids, selected }: Needs): string {
  let what = name;
  if (amount) what = `${decimal(amount)} × ${name || t('pass')}`;
  else if (!/^the /i.test(name)) what = name ? t('the {name}', { name }) : t('a pass');
  if (selected) return t('{what} (selected numbers)', { what });
  return ids ? t('{what} (no. {ids})', { what, ids: join(amount ? '{a}, {b}' : '{a} or {b}', ids.map(shortId)) }) : what;
}

const join = (joint: Parameters<typeof t>[0], parts: string[]): string => parts.reduce((a, b) => t(joint, { a, b }));

/** Some collections use hashes as ids. */
export const shortId = (id: string): string => (id.length > 12 ? `${id.slice(0, 6)}…${id.slice(-4)}` : id);

/** Such as "Workshop Pass no. 212". */
export const numbered = (name: string, id: string): string => t('{name} no. {id}', { name, id: shortId(id) });

/** A decimal number as the language writes it, with all its digits. */
export function decimal(text: string): string {
  const [whole = '0', fraction] = text.split('.');
  return BigInt(whole).toLocaleString(spoken()) + (fraction ? (0.5).toLocaleString(spoken())[1] + fraction : '');
}

/** Whether anybody can watch a video now. */
export const playsForAll = ({ upcoming, gate }: { upcoming?: boolean; gate?: { rule?: unknown } }): boolean =>
  !upcoming && (gate?.rule as { public?: boolean } | undefined)?.public === true;
