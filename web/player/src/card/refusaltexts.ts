// What a refused viewer reads: why the gate refuses the wallet, what it has, and how to get a pass.
import type { Refusal, Requirement, SaleOffer } from '../api/api';
import { spoken, t } from '../lang';
import { dateOf, endedText, renewalText } from '../pass/ending';
import { limitText, obstacleText } from '../pass/obstacles';
import { isFree, salesOf, takeBackText, units } from '../pass/offertexts';
import { hasUnfinishedPayment } from '../pass/payment';
import { isEnough } from '../pass/plans';
import { type Needs, shortId } from '../pass/rule';
import { notClaimed, type Page } from '../state';
import { together } from '../text/words';
import type { Context } from './cutofftexts';

/** Completes a refusal by a list of wallets. The edge describes only rules for which a watcher reads a chain. */
export function withListRule(p: Page, needs: Needs | undefined): Page {
  if (!p.refusal || p.refusal.rules || p.refusal.rule === 'site' || needs?.kind !== 'list') return p;
  return { ...p, refusal: { ...p.refusal, rules: [{ rule: 'allow', enough: false }] } };
}

/** When the membership of a refused viewer has ended; the latest of several. */
export const endOf = (r: Refusal | undefined): string | undefined =>
  r?.rules?.flatMap((x) => (x.rule !== 'erc4907_user' && x.ended_at ? [x.ended_at] : [])).sort().at(-1);

/** Why the gate refuses this wallet, and what the viewer can do now. */
export function deniedText(p: Page, { audience = '', passkey, email, isOffered }: Context): { title: string; text: string } {
  const { pending, rules = [] } = p.refusal ?? {};
  const sales = salesOf(p.refusal) ?? [];
  if (pending) return { title: refusedTitle(p.refusal), text: t('The video starts by itself once the pass is confirmed.') };
  const open = sales.find((s) => s.open && !s.obstacle) ?? sales.find((s) => s.open);
  if (p.reason === notClaimed && p.detail) return { title: t('You did not get the pass'), text: p.detail };
  if (sales.some((s) => hasUnfinishedPayment(s, p.refusal?.wallet ?? ''))) {
    const text = t('An earlier payment may still arrive. Check your wallet before you pay in another way.');
    return { title: refusedTitle(p.refusal), text };
  }

  const limit = open || passkey ? '' : limitText(sales);
  const endedAt = endOf(p.refusal);
  if (endedAt) {
    const next = isOffered ? t('Get another pass to continue.') : renewalText();
    return { title: endedText(endedAt), text: together(limit, next) };
  }
  if (passkey) {
    const title = email
      ? t('This account has no valid pass for this video')
      : t('This passkey has no valid pass for this video');
    if (isOffered) return { title, text: audience };
    const noSale = open && !isFree(open) && !email ? t('A passkey cannot pay for one.') : '';
    const next = t('If you have a claim link, open it. Otherwise, ask whoever gives out the passes.');
    return { title, text: together(audience, noSale, next) };
  }
  if (open) {
    const pitch = open.obstacle || isEnough(p.refusal ?? {}, open) ? offer(open) : audience;
    return { title: refusedTitle(p.refusal), text: together(pitch, takeBackText(sales.filter((s) => s.open))) };
  }

  const text = together(
    audience,
    limit,
    onlyList(rules)
      ? t('Ask the creator to add this wallet, or try another account.')
      : t('Once this wallet has what is needed, the video starts by itself.'),
  );
  const gone = sales.find((s) => !s.ended && s.sold >= s.supply);
  if (gone) return { title: isFree(gone) ? t('The free passes are gone') : t('The passes are sold out'), text };
  return { title: refusedTitle(p.refusal), text };
}

const onlyList = (rules: Requirement[]): boolean => rules.length > 0 && rules.every((r) => r.rule === 'allow' || r.enough);
const isTimed = (r: Requirement): boolean => r.rule === 'erc5643' || r.rule === 'erc4907_user';
const nameOf = (r: Requirement): string => bare((r.rule === 'erc20' ? r.symbol || r.name : r.name || r.symbol) ?? '');

/** A name that can follow "no" or a number: "no Night Club", not "no The Night Club". */
const bare = (name: string): string => (spoken() === 'en' ? name.replace(/^the /i, '') : name);

/** What the wallet lacks: the pass that is on sale, or else the first one that it is short of. */
function refusedTitle(refusal: Refusal = {}): string {
  const { pending, rules = [] } = refusal;
  if (pending) return t('Your pass is almost there');
  if (onlyList(rules)) return t('This wallet is not on the list');
  const sold = salesOf(refusal)?.find((s) => s.open)?.pass_name;
  const unmet = rules.filter((r) => !r.enough && r.rule !== 'allow');
  const r = unmet.find((x) => sold && x.name === sold) ?? unmet[0];
  const name = r ? nameOf(r) : bare(sold ?? '');
  const held = BigInt(r?.held ?? 0);
  if (!name) return r?.held === '0' ? t('This wallet has no pass') : t('This wallet may not watch');
  if (r && isTimed(r)) return t('This wallet has no valid {name}', { name });
  if (!r || held === 0n) return t('This wallet has no {name}', { name });
  return held < BigInt(r.needed ?? 1) ? t('This wallet does not have enough {name}', { name }) : t('This wallet has a different {name}', { name });
}

function offer(s: SaleOffer): string {
  const left = { left: s.supply - s.sold, supply: s.supply };
  if (s.obstacle) return obstacleText(s);
  if (s.price && s.claim)
    return t('{left} of {supply} are left. Buy one with one signature and no network fee, and the video starts by itself.', left);
  if (!isFree(s)) return t('{left} of {supply} are left. Buy one, and the video starts by itself.', left);
  return s.claim && s.coins_wei === '0'
    ? t('{left} of {supply} free ones are left: no fee, no coins needed. Claim one, and the video starts by itself.', left)
    : t('{left} of {supply} free ones are left. Claim one, and the video starts by itself.', left);
}

/** What a wallet has of what a rule asks for. */
export function ruleText(r: Requirement): { has: string; note: string } {
  if (r.rule === 'allow') return { has: r.enough ? t('On the list') : t('Not on the list'), note: t('The creator chooses who is on it.') };
  const coins = r.rule === 'erc20';
  const name = nameOf(r) || (coins ? t('tokens') : t('pass'));
  const held = r.held === undefined ? undefined : BigInt(r.held);
  const renting = r.rule === 'erc4907_user'; // the user of a token does not hold it
  const has = held === undefined || renting ? name : held === 0n ? t('No {name}', { name }) : `${units(held, r.decimals)} ${coins ? '' : '× '}${name}`;
  if (r.enough) return { has, note: t('Good.') };
  if (r.ended_at) return { has, note: t('It ended on {date}.', { date: dateOf(r.ended_at) }) };
  if (renting) return { has, note: t('It must be rented to you.') };
  if (isTimed(r) && held) return { has, note: t('It is not valid at the moment.') };
  const needed = BigInt(r.needed ?? '1');
  if (r.token_ids?.length && needed === 1n) return { has, note: t('Needed: no. {ids}.', { ids: new Intl.ListFormat(spoken(), { type: 'disjunction' }).format(r.token_ids.map(shortId)) }) };
  const missing = needed - (held ?? 0n);
  return { has, note: missing > 0n && held ? t('{amount} more needed.', { amount: units(missing, r.decimals) }) : t('{amount} needed.', { amount: units(needed, r.decimals) }) };
}
