// A customer's account: what they have, what they have paid, and where they are signed in.
import { note, secondary, show, view } from '../claim/view';
import { spoken, t } from '../lang';
import { endedText } from '../pass/ending';
import { planLinks } from '../pass/plans';
import { amountText } from '../pass/money';
import { canBeMended, dayOf, isRunning, membershipText, otherPlans, portalChoice } from '../pass/price';
import { neverEnds, validText } from '../pass/validity';
import { button, type Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { type Account, type AccountPass, call, type Device, explain, type OtherPass, readAccount } from './api';
import { type Act, moveFold, withNewCode } from './move';

interface Payment {
  pass_name: string;
  amount: string;
  paid_at: string;
  refunded?: string;
  receipt_url?: string;
}

const link = (label: string, action: string, href: string): HTMLElement =>
  button({ label, action, href, run: () => undefined });

function row(title: string, detail: string, ...end: Node[]): HTMLElement {
  const text = make('div', {}, make('b', { dir: 'auto' }, title), make('small', {}, detail));
  return make('li', {}, text, ...end);
}

function section(id: string, title: string, rows: HTMLElement[]): HTMLElement[] {
  if (rows.length === 0) return [];
  return [make('section', { id }, make('h2', {}, title), make('ul', { class: 'rows' }, ...rows))];
}

function stateOf(pass: AccountPass): string {
  if (pass.state === 'claiming') return t('Your pass is on its way');
  if (pass.ended && pass.ends_at) return endedText(pass.ends_at);

  const videos = t('{n} videos', { n: pass.video_count });
  if (isRunning(pass.membership)) return `${videos} · ${t('Membership')}`;
  return `${videos} · ${pass.ends_at && !neverEnds(pass.ends_at) ? validText(pass.ends_at) : t('No end date')}`;
}

function passRow(pass: AccountPass): HTMLElement {
  const [first] = pass.videos;
  const [again] = isRunning(pass.membership) ? [] : planLinks({ plans: pass.plans ?? [] }, 'offer');
  const ways: Node[] = [];
  if (pass.ended && again?.href) ways.push(link(t('Get another pass'), 'offer', again.href));
  else if (first && pass.state === 'claimed') ways.push(link(t('Watch'), 'watch', `${first.url}#email`));
  return row(pass.pass_name, stateOf(pass), ...ways);
}

/** After a change of plan, the old pass runs out beside the new one, and would look like a second purchase. */
function withoutFormerPlans(all: AccountPass[]): AccountPass[] {
  const isFormer = (p: AccountPass): boolean => p.membership?.reason === 'replaced';
  return all.filter((p) => !isFormer(p) || !all.some((next) => next.contract === p.contract && !isFormer(next)));
}

function membership(pass: AccountPass): HTMLElement[] {
  const m = pass.membership;
  if (!isRunning(m)) return [];

  const ways: Choice[] = [...portalChoice(m), ...otherPlans(pass.offer_url)];
  if (pass.cancel_token) {
    const label = m.state === 'ending' ? t('Resume membership') : t('Cancel membership');
    ways.push({ label, action: 'cancel', href: `/cancel#${pass.cancel_token}`, run: () => undefined });
  }
  return [
    make(
      'section',
      { class: canBeMended(m) ? 'panel failed' : 'panel' },
      make('h2', { dir: 'auto' }, pass.pass_name),
      make('p', {}, membershipText(m, pass.ends_at, pass.ended)),
      make('div', { class: 'choices' }, ...ways.map(button)),
    ),
  ];
}

function otherRow(pass: OtherPass, account: Account, act: Act): HTMLElement {
  const href = `/claim#${pass.link_secret}`;
  if (pass.open)
    return row(pass.pass_name, t('This pass is waiting for you.'), link(t('Claim the pass'), 'claim', href));

  const recover = (): void => act(() => withNewCode(account, 'recover', {}));
  const way = pass.recoverable
    ? button({ label: t('Move it here'), action: 'recover', run: recover })
    : link(t('Go to your pass'), 'own', href);
  return row(pass.pass_name, t('It is on a passkey or in a wallet.'), way);
}

function paymentRow(p: Payment): HTMLElement {
  const refunded = p.refunded ? ` · ${t('{amount} refunded', { amount: amountText(p.refunded) })}` : '';
  const receipt = { label: t('Receipt'), action: 'receipt', newTab: true, run: () => undefined };
  const ways = p.receipt_url && /^https?:/.test(p.receipt_url) ? [button({ ...receipt, href: p.receipt_url })] : [];
  return row(`${amountText(p.amount)} · ${p.pass_name}`, dayOf(p.paid_at) + refunded, ...ways);
}

/** They come later than the rest, because the origin asks Stripe. */
function payments(): HTMLElement {
  const place = make('div', { class: 'later' });
  call<{ payments: Payment[] }>('readPayments').then(
    (all) => place.replaceChildren(...section('payments', t('Payments'), all.payments.map(paymentRow))),
    () => place.replaceChildren(note(t('Your payments cannot be read right now.'))),
  );
  return place;
}

function deviceRow(d: Device, act: Act): HTMLElement {
  const name = [d.browser, d.system].filter(Boolean).join(' · ') || t('Unknown browser');
  if (d.current) return row(name, t('This device'));

  const signOut = {
    label: t('Sign out'),
    action: 'sign-out-device',
    run: () => act(() => call('signOut', { device: d.id })),
  };
  const time = new Date(d.created_at).toLocaleString(spoken(), { dateStyle: 'long', timeStyle: 'short' });
  const when = `${t('Added on {time}', { time })} · ${t('Last used on {date}', { date: dayOf(d.used_at) })}`;
  return row(name, when, button(signOut));
}

/** `signedOut` is called once this device is. */
export function showOverview(account: Account, signedOut: () => void, news = ''): void {
  const act: Act = async (step) => {
    view.problem = '';
    show('turn', t('One moment'));
    const said = await step().catch((e: unknown) => {
      view.problem = explain(e);
      return undefined;
    });
    const now = await readAccount(true).catch(() => account);
    if (now) showOverview(now, signedOut, said);
    else signedOut();
  };

  const { other_passes: others = [], home_url: home } = account;
  const passes = withoutFormerPlans(account.passes ?? []);
  const isUrgent = (p: AccountPass): boolean => canBeMended(p.membership);
  const empty = t('This account has no pass yet. If you have bought one, you may have used another address.');

  show(
    'none',
    t('Your account'),
    note(account.email),
    ...(news ? [make('p', { class: 'notice', role: 'status' }, news)] : []),
    ...passes.filter(isUrgent).flatMap(membership),
    ...section('passes', t('Your passes'), passes.map(passRow)),
    ...(passes.length + others.length === 0 ? [make('p', { class: 'notice' }, empty)] : []),
    ...(home ? [link(t('All your videos'), 'home', `${home}#email`)] : []),
    ...passes.filter((p) => !isUrgent(p)).flatMap(membership),
    ...section(
      'others',
      t('Also ordered with this address'),
      others.map((p) => otherRow(p, account, act)),
    ),
    payments(),
    ...section(
      'devices',
      t('Devices'),
      account.devices.map((d) => deviceRow(d, act)),
    ),
    secondary([
      { label: 'Sign out on this device', action: 'sign-out', run: () => act(() => call('signOut')) },
      { label: 'Sign out everywhere', action: 'sign-out-all', run: () => act(() => call('signOutAll')) },
    ]),
    ...moveFold(account, act),
  );
}
