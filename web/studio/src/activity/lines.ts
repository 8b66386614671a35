// Events as the list shows them: one line for one thing that happened to a viewer or a pass, in everyday words.
import { short } from '../../../player/src/text/short';
import { sentence } from '../errors';
import { day, time } from '../format';
import { t } from '../lang';
import type { AccessEvent, ActivityEvent, PassFailure } from './events';

const sameCause = 60_000; // ms

export const hasWallet = (e: AccessEvent): e is AccessEvent & { wallet: string } =>
  !!e.wallet && !/^0x0+$/.test(e.wallet);

/**
 * Leaves out the events that repeat the one before them. Each of a viewer's sessions reports a cut-off and a return, and
 * each region that takes a session over reports an admission. Both lists have the newest first.
 */
export function withoutRepeats(events: ActivityEvent[]): ActivityEvent[] {
  const latest = new Map<string, AccessEvent>();
  return [...events]
    .reverse()
    .filter((e) => {
      if (e.type === 'pass.failed') return true; // each is reported once
      const viewer = `${e.video} ${hasWallet(e) ? e.wallet : e.session}`;
      const before = latest.get(viewer);
      latest.set(viewer, e);
      if (before?.type !== e.type || before.data.rule !== e.data.rule) return true;
      if (e.type === 'access.granted') return e.session !== before.session;
      return Math.abs(Date.parse(e.time) - Date.parse(before.time)) > sameCause;
    })
    .reverse();
}

/** The transfer that has cut a viewer off, if one has. */
function transferText({ data: { transfer } }: AccessEvent, names: Map<string, string>): string {
  if (!transfer) return '';
  const address = short(transfer.contract.toLowerCase());
  const name = names.get(address) ?? address;
  const what = transfer.token_id ? t('{name} no. {id}', { name, id: transfer.token_id }) : name;
  return transfer.burned
    ? t('{what} was taken back or burned.', { what })
    : t('{what} went to another wallet.', { what });
}

/** Puts the sentences about an end into everyday words, and all times into the reader's time zone. */
function withLocalTimes(text: string): string {
  return text
    .replace(/the subscription of \S+ to (\S+) ended at /g, (_, pass: string) => `${t('{pass} expired on', { pass })} `)
    .replace(/^the right ended at /, `${t('The pass expired on')} `)
    .replace(/ with a subscription until /g, `, ${t('valid until')} `)
    .replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ/g, (at) => (Date.parse(at) ? `${day(at)}, ${time(at)}` : at));
}

/** Why a decision was made, with the names of passes instead of their addresses. */
export function why(e: AccessEvent, names: Map<string, string>): string {
  const cause = {
    'gate-changed': t('The rule changed.'),
    'sign-in': t('The rule changed.'),
    'site-not-allowed': t('The allowed sites changed.'),
  }[e.data.reason ?? ''];
  const viewer = hasWallet(e) ? `${short(e.wallet.toLowerCase())} ` : undefined;
  const withoutViewer = (part: string): string =>
    viewer && part.toLowerCase().startsWith(viewer) ? part.slice(viewer.length) : part; // it stands above
  const text = withLocalTimes(e.data.sentence ?? '')
    .split('; ')
    .map(withoutViewer)
    .join('; ');
  const named = text.replace(
    /(?:\b(no|a|any|[\d,]+) tokens? of |\btoken (\d+) of )?(0x[0-9a-f]{4}…[0-9a-f]{4})/gi,
    (all, count?: string, id?: string, address = '') => {
      const name = names.get(address.toLowerCase());
      if (!name) return all;
      if (id) return t('{name} no. {id}', { name, id });
      return count ? `${count} ${Number.parseInt(count, 10) > 1 ? '× ' : ''}${name}` : name;
    },
  );
  return [cause, transferText(e, names), named && sentence(named)].filter(Boolean).join(' ');
}

/** What could not be done. `name` is that of the pass. */
export function whatFailed({ data }: PassFailure, name: string): string {
  const values = { name, id: data.token_id ?? '' };
  switch (data.step) {
    case 'deploy':
      return t('{name} could not be created', values);
    case 'sell':
      return t('A sale of {name} could not be started', values);
    case 'mint':
      return t('{name} no. {id} could not be delivered', values);
    case 'renew':
      return t('{name} no. {id} could not be renewed', values);
    case 'move':
      return t('{name} no. {id} could not be moved', values);
    case 'take_back':
      return t('{name} no. {id} could not be taken back', values);
  }
  return t('{name} has a problem', values); // a step of a newer release
}
