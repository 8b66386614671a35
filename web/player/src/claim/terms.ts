// What a buyer reads before paying: the prices, and what comes with the chosen one.
import { t } from '../lang';
import { century } from '../pass/ending';
import { portalChoice, priceText } from '../pass/price';
import { duration } from '../text/duration';
import { together } from '../text/words';
import { make } from '../ui/dom';
import type { Price, Sale } from './checkout';
import { caveatsOf } from './otherplans';
import { note, secondary } from './view';

/** `choose` is called with another of the sale's prices. */
export function termsOf(sale: Sale, price: Price, choose: (price: Price) => void): HTMLElement[] {
  const { prices, test, sold_out: soldOut } = sale;
  const about = (p: Price): string => {
    if (p.every) return t('Renews until you cancel.');
    return p.lasts_seconds && p.lasts_seconds < century
      ? t('One payment, valid for {time}.', { time: duration(p.lasts_seconds) })
      : t('One payment. It does not expire.');
  };

  const option = (p: Price): HTMLElement => {
    const radio = make('input', { type: 'radio', name: 'price', value: p.sale });
    radio.checked = p === price;
    radio.addEventListener('change', () => {
      choose(p);
      document.querySelector<HTMLElement>('input:checked')?.focus();
    });
    return make('label', {}, radio, make('span', {}, make('b', {}, priceText(p)), ' ', about(p)));
  };

  const bound = sale.email_login ? t('It cannot be resold.') : t('It stays on your passkey, and cannot be resold.');
  const remarks = together(
    price.no_resale ? bound : '',
    t('The seller can take the pass back, for example after a refund.'),
  );
  const paysElsewhere = sale.overlaps?.some((o) => o.renews);
  return [
    ...caveatsOf(sale, price).map((text) => make('p', { class: 'notice' }, text)),
    ...(paysElsewhere ? [secondary(portalChoice(sale))] : []),
    ...(test ? [make('p', { class: 'notice' }, t('This is a test. No real money is paid.'))] : []),
    ...(soldOut
      ? [make('p', { class: 'notice' }, t('The passes are sold out. Only former members can join again.'))]
      : []),
    prices.length > 1
      ? make('div', { class: 'prices', role: 'radiogroup', 'aria-label': t('Price') }, ...prices.map(option))
      : make('p', {}, make('b', { class: 'price' }, priceText(price)), ' ', about(price)),
    note(remarks),
  ];
}
