// Prices by card, with their currency's code as creators type it.
import { spoken, t } from '../../../player/src/lang';

/** An amount as the origin writes it, "9.50 EUR", with the reader's separators. */
export function amountText(text: string): string {
  const [amount = '', currency = ''] = text.split(' ');
  const digits = amount.includes('.') ? 2 : 0;
  return `${Number(amount).toLocaleString(spoken(), { minimumFractionDigits: digits })} ${currency}`;
}

export function priceText({ price, every }: { price: string; every?: string | undefined }): string {
  const amount = { price: amountText(price) };
  if (!every) return amount.price;
  return every === 'month' ? t('{price} a month', amount) : t('{price} a year', amount);
}
