// Amounts of money, as the reader writes them.
import { locale, t } from '../lang';

/** An amount as the origin writes it, "9.50 EUR", in its parts. */
export function parseAmount(text: string): { value: number; currency: string } {
  const [amount = '', currency = ''] = text.split(' ');
  return { value: Number(amount), currency };
}

/** Such as "€9.50" or "€79". The reader's region tells the dollars apart: Canadians read "US$79". */
export function moneyText(value: number, currency: string): string {
  const whole = Number.isInteger(value) && { minimumFractionDigits: 0, maximumFractionDigits: 0 };
  return value.toLocaleString(locale(), { style: 'currency', currency, ...whole });
}

export function amountText(text: string): string {
  const { value, currency } = parseAmount(text);
  return /^[A-Z]{3}$/.test(currency) ? moneyText(value, currency) : text;
}

/** What a plan or a membership says about its price by card. */
interface Priced {
  price?: string;
  every?: string | undefined;
  tax_on_top?: boolean;
}

/** Such as "€79", or "€79 + tax". */
export function chargeText({ price = '', tax_on_top: isNet }: Priced): string {
  return isNet ? t('{price} + tax', { price: amountText(price) }) : amountText(price);
}

export function priceText(plan: Priced): string {
  const amount = { price: chargeText(plan) };
  if (!plan.every) return amount.price;
  return plan.every === 'month' ? t('{price} a month', amount) : t('{price} a year', amount);
}
