// The panel beside a course: its plans, or for a customer the next lesson.
import type { Plan } from '../api/api';
import { home } from '../home/texts';
import { t } from '../lang';
import { endedText } from '../pass/ending';
import { priceText } from '../pass/money';
import { openSales, takeBackText, termsText } from '../pass/offertexts';
import { missingText, plansOf } from '../pass/plans';
import { picture } from '../shop/picture';
import { keyOf, planList } from '../shop/planlist';
import { paymentTerms, planRows } from '../shop/planrows';
import type { Promotion } from '../shop/promotion';
import { dotted, entryPlans, lengthText } from '../shop/texts';
import { clock } from '../text/clock';
import { together } from '../text/words';
import { button, type Choice } from '../ui/choice';
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import { numberText, posterOf, progressOf, watchPath } from './list';
import { buyChoice, remedy, suggested, watchChoice } from './nextstep';
import { firstFree, forSale, isReturning, isWatched, ownPass, type Visit } from './series';

const panel = (id: string, title: string, ...content: Node[]): HTMLElement =>
  make('section', { id, class: 'panel flow' }, make('h2', {}, title), ...content);

const stack = (...content: Node[]): HTMLElement => make('div', { class: 'flow tight' }, ...content);

export class Aside {
  /** The viewer's choice outlasts a new drawing. */
  private chosen = '';

  /** `quick` repeats the main button below the title, where a phone shows it. */
  draw(visit: Visit): { panels: HTMLElement[]; quick: Choice[] } {
    const promotion = forSale(visit);
    const mending = remedy(visit);
    if (mending) {
      const title = mending.isUrgent ? t('A payment is missing') : t('Your pass is on its way');
      const notice = panel('member', title, make('p', {}, mending.text), stack(...mending.choices.map(button)));
      notice.classList.toggle('failed', mending.isUrgent);
      return { panels: [notice], quick: [] };
    }

    const goesOn = !promotion || isReturning(visit);
    const watch = goesOn ? watchChoice(visit) : undefined;
    const panels = watch ? [nextLesson(visit, watch)] : [];
    if (promotion) panels.push(this.plans(visit, promotion, !watch));
    return { panels, quick: watch || !promotion ? [] : quickChoices(visit, promotion) };
  }

  private plans(visit: Visit, promotion: Promotion, isMain: boolean): HTMLElement {
    const plans = plansOf(promotion);
    const pay = stack();
    const choose = (plan: Plan): void => {
      const way = buyChoice(visit, promotion, plan);
      const terms = make('small', { class: 'centre' }, termsOf(promotion, plan));
      pay.replaceChildren(...(way ? [button({ ...way, main: isMain })] : []), terms);
    };
    const first = plans.find((plan) => keyOf(plan) === this.chosen) ?? suggested(visit);
    if (first) choose(first);

    const { by_card: isCourse, videos } = visit.series;
    const rows = planRows(plans, isCourse ? { isSeries: true, count: videos.length } : undefined);
    const list = planList(rows, first ? keyOf(first) : '', (plan) => {
      this.chosen = keyOf(plan);
      choose(plan);
    });
    const endedAt = ownPass(visit)?.ends_at;
    const remarks = [endedAt && endedText(endedAt), missingText(promotion)];
    const oneWay = visit.series.by_card ? t('Get the course') : t('Get a pass');
    return panel(
      'plans',
      plans.length > 1 ? t('Choose your plan') : oneWay,
      ...remarks.flatMap((text) => (text ? [make('p', { class: 'soft' }, text)] : [])),
      ...(first ? [list, pay] : []),
      assurances(visit),
    );
  }
}

function termsOf(promotion: Promotion, plan: Plan): string {
  if (plan.kind === 'card') return paymentTerms(plan);

  const sale = openSales(promotion).find((s) => s.contract === plan.sale);
  return sale ? together(t('{sentence}.', { sentence: termsText(sale) }), takeBackText([sale])) : '';
}

function assurances({ series }: Visit): HTMLElement {
  const tick = (...content: (Node | string)[]): HTMLElement =>
    make('li', {}, icon('tick'), make('span', {}, ...content));
  const list = make('ul', { class: 'ticks soft' }, tick(t('Watch in the browser of your phone or computer')));

  const free = firstFree(series);
  if (free) {
    const number = series.videos.indexOf(free) + 1;
    const label = series.by_card
      ? t('Watch lesson {number} free', { number })
      : t('Watch episode {number} free', { number });
    list.append(tick(make('a', { href: watchPath(free.id, series.id) }, label)));
  }
  return list;
}

function quickChoices(visit: Visit, promotion: Promotion): Choice[] {
  const plan = suggested(visit);
  const way = plan && buyChoice(visit, promotion, plan);
  const { member } = entryPlans(promotion);
  const isOther = member && member !== plan;
  const label = isOther ? t('Or {price}: see all plans', { price: priceText(member) }) : t('See all plans');
  const all = { label, action: 'plans', href: '#plans', run: () => undefined };
  return [...(way ? [{ ...way, main: true }] : []), ...(plansOf(promotion).length > 1 ? [all] : [])];
}

function nextLesson(visit: Visit, watch: Choice): HTMLElement {
  const { series, seenAt } = visit;
  const { next, step, watched } = progressOf(series.videos, seenAt);
  const section = panel('go-on-here', step === 'continue' ? home.goOn : t('Up next'));
  if (!next) return section;

  const place = isWatched(visit, next) ? undefined : seenAt(next.id);
  const number = numberText(series.videos.indexOf(next) + 1, series.by_card);
  const words = make(
    'div',
    {},
    make('b', { dir: 'auto' }, next.title),
    make('small', {}, dotted(number, lengthText(next.duration_seconds))),
  );
  section.append(make('div', { class: 'item' }, picture('thumb', posterOf(next, visit.isSignedIn)), words));
  if (place) section.append(make('p', { class: 'soft' }, home.stopped(clock(place.at), (place.of - place.at) / 60)));
  if (watched > 0) {
    const label = t('{count} watched', { count: watched });
    section.append(
      make('progress', { value: String(watched), max: String(series.videos.length), 'aria-label': label }),
    );
  }
  section.append(button({ ...watch, main: true }));
  return section;
}
