// The watch page of a video that is sold by card. The picture only shows a lock, and a panel says what to do.
import { t } from '../lang';
import type { Parts } from '../parts';
import { priceText } from '../pass/money';
import { planLinks } from '../pass/plans';
import { seenOwner } from '../playback/seen';
import { seriesPath, watchPath } from '../series/list';
import { cameFrom, type Place, placeOf } from '../series/place';
import { cardPlans, isSoldByCard } from '../shop/bycard';
import { firstPlan, priceLine } from '../shop/texts';
import { offSite, type Page } from '../state';
import { button, type Choice } from '../ui/choice';
import { el, make } from '../ui/dom';
import { icon } from '../ui/icon';
import { addStyle } from '../ui/screen';
import css from './locked.css?inline';
import { endOf } from './refusaltexts';
import { isStranger } from './signin';

/** What the card would say in the picture. */
export interface Message {
  title: string;
  text: string;
  choices: Choice[];
}

const narrow = '(max-width: 60rem)';

export class Locked {
  private readonly panel = make('section', { id: 'locked', class: 'panel', 'aria-live': 'polite' });
  private readonly otherWays = make('details');
  private series: { place?: Place | undefined; isKnown: boolean } | undefined;
  private wantsSignIn = false;

  constructor(private readonly parts: Parts) {
    addStyle(document, css);
    matchMedia(narrow).addEventListener('change', () => this.panel.isConnected && this.place());
  }

  /** Whether the panel explains a state. Somebody with a wallet gets the card, which says what that holds. */
  explains({ phase, reason, refusal }: Page): boolean {
    const { about, login } = this.parts;
    if (!isSoldByCard(about.facts)) return false;
    if (phase === 'signed-out') return true;

    const isStopped = (phase === 'denied' && !refusal?.pending) || (phase === 'revoked' && reason !== offSite);
    return isStopped && login.usesPasskey;
  }

  get hasFreeLesson(): boolean {
    return !!this.series?.place?.first_free;
  }

  /** The words on the picture. */
  get veil(): string {
    return this.series?.place && !this.parts.about.facts?.live ? t('Part of the full course') : t('For customers');
  }

  clear(): void {
    this.panel.remove();
  }

  /** Shows what a member must mend in place of paying again. */
  showRemedy(remedy: Message): void {
    this.show(remedy);
    this.panel.classList.toggle(
      'failed',
      remedy.choices.some((c) => c.main),
    );
  }

  /** `accounts` are the ways to sign in, or to another account. */
  showStep(p: Page, said: Omit<Message, 'choices'>, accounts: Choice[]): void {
    if (!this.knowsSeries()) return;

    const quiet = accounts.map((c) => ({ ...c, main: false }));
    const hasEnded = p.phase === 'revoked' ? !!p.endsAt : !!endOf(p.refusal);
    const prices = priceLine(this.parts.about.facts?.offer);
    if (hasEnded) this.show({ title: said.title, text: prices, choices: [...this.rejoin(p), ...quiet.map(folded)] });
    else if (p.phase === 'denied') this.show({ title: said.title, text: prices, choices: [...this.buy(), ...quiet] });
    else if (p.phase === 'revoked') this.show({ ...said, choices: [...this.buy(), ...quiet] });
    else if (this.isNew(p)) this.show(this.pitch(prices));
    else this.show({ ...said, choices: [...accounts, ...this.buy().map((c) => ({ ...c, main: false }))] });
  }

  /** A device that was signed out from elsewhere still has its places in the lessons. */
  private isNew(p: Page): boolean {
    const hasTried = this.wantsSignIn || p.detail !== '';
    return isStranger() && !seenOwner() && !hasTried;
  }

  /** The panel waits for the series, so that its buttons do not move under a finger. */
  private knowsSeries(): boolean {
    const { about, api, id, screen } = this.parts;
    if (!this.series) {
      this.series = { isKnown: !about.facts?.in_series };
      if (about.facts?.in_series) {
        void placeOf(api, id).then((place) => {
          this.series = { place, isKnown: true };
          screen.draw();
        });
      }
    }
    return this.series.isKnown;
  }

  private get sellsCourse(): boolean {
    const { about } = this.parts;
    return (this.series?.place?.count ?? 0) > 1 && !!firstPlan(about.facts?.offer)?.opens_series;
  }

  private pitch(prices: string): Message {
    const { about, screen } = this.parts;
    const place = this.series?.place;
    const single = about.facts?.live ? t('Watch this show live') : t('Watch this video');
    const title = place && this.sellsCourse ? t('Watch all {n} lessons', { n: place.count }) : single;

    const free = place?.first_free && {
      label: t('Watch lesson {number} free', { number: place.first_free.position }),
      action: 'free-lesson',
      href: watchPath(place.first_free.id, place.id),
      run: () => undefined,
    };
    const run = (): void => {
      this.wantsSignIn = true;
      screen.draw();
      this.panel.querySelector<HTMLElement>('.button')?.focus();
    };
    const signIn = { label: t('Already bought it? Sign in'), action: 'customer', run };
    return { title, text: prices, choices: [...this.buy(), ...(free ? [free] : []), signIn] };
  }

  /** One button stands for all plans, because the checkout lists them. */
  private buy(plan = firstPlan(this.parts.about.facts?.offer)): Choice[] {
    const { api, id, store } = this.parts;
    const links = planLinks({ plans: plan ? [plan] : [] }, 'offer', id, cameFrom(api));
    // Somebody who is signed in may have bought a part of the course.
    const isCourse = this.sellsCourse && store.now.phase === 'signed-out';
    return links.map((link) => ({ ...link, main: true, ...(isCourse && { label: t('Get the course') }) }));
  }

  /** A former member is offered the pass that has ended. */
  private rejoin({ refusal }: Page): Choice[] {
    const plans = cardPlans(this.parts.about.facts?.offer);
    const ended = refusal?.rules?.filter((r) => r.ended_at).map((r) => r.contract);
    const renewable = plans.filter((p) => (ended ? ended.includes(p.pass) : p.every || p.lasts_seconds));
    const memberships = renewable.filter((p) => p.every);
    const plan = firstPlan({ plans: memberships.length > 0 ? memberships : renewable });
    const [again] = this.buy(plan);
    if (!again) return [];
    if (plan?.every) again.label = t('Rejoin for {price}', { price: priceText(plan) });

    const series = this.series?.place?.id;
    const href = series ? `${seriesPath(series)}#plans` : (again.href ?? '');
    const all = { label: t('See all plans'), action: 'plans', href, run: () => undefined };
    return plans.length > 1 ? [again, all] : [again];
  }

  private show({ title, text, choices }: Message): void {
    const { panel, otherWays } = this;
    const focused = panel.querySelector<HTMLElement>(':focus')?.dataset.action;
    const row = (some: Choice[]): HTMLElement => make('div', { class: 'buttons' }, ...some.map(withIcon));
    const others = choices.filter((c) => c.folded);
    otherWays.replaceChildren(make('summary', {}, t('Other ways to sign in')), row(others));

    panel.classList.remove('failed');
    panel.replaceChildren(make('h2', {}, title), make('p', {}, text), row(choices.filter((c) => !c.folded)));
    if (others.length > 0) panel.append(otherWays);
    if (!panel.isConnected) this.place();

    const again = [...panel.querySelectorAll<HTMLElement>('.button')].find((b) => b.dataset.action === focused);
    again?.focus({ preventScroll: true });
  }

  /** On a phone, the description must not come between the title and the price. */
  private place(): void {
    if (matchMedia(narrow).matches) el('rule').before(this.panel);
    else el('demo').after(this.panel);
  }
}

const folded = (c: Choice): Choice => ({ ...c, folded: true });

function withIcon(c: Choice): HTMLElement {
  const b = button(c);
  if (c.action === 'free-lesson') b.prepend(icon('play'));
  return b;
}
