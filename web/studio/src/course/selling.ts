// Makes passes and sets their prices. Every step can be repeated, also by two tabs at once, and doubles nothing.
import { century } from '../../../player/src/pass/ending';
import { call, Problem } from '../api';
import { sentence, words } from '../errors';
import { t } from '../lang';
import { type Collection, type Pass, secondsPerDay } from '../passes/pass';
import { type CardSale, readPasses, readSales, type Shop } from './records';
import { membershipSymbol } from './symbols';

/** A pass that the studio makes when it is first sold. */
export interface Recipe {
  symbol: string;
  name: string;
}

export const optionNames = ['tax', 'tax_on_top', 'promotion_codes', 'pass_codes', 'no_resale'] as const;
export type Options = Pick<CardSale, (typeof optionNames)[number] | 'trial_days'>;
export type Period = Pick<CardSale, 'every' | 'lasts_seconds'>;
export type Terms = Options & Period & { price: string };

export const forever: Period = { lasts_seconds: century };

const longestName = 60; // characters
const poll = 1_000; // ms
const mostPolls = 120;
const mostConflicts = 10;

const pause = (): Promise<void> => new Promise((done) => setTimeout(done, poll));

/** Creates something once for each key, and waits while another request with that key is running. */
export async function createOnce<T>(path: string, body: unknown, key: string): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call<T>('POST', path, body, { headers: { 'Idempotency-Key': key } });
    } catch (e) {
      const isRunning = e instanceof Problem && e.status === 409 && e.field === 'Idempotency-Key';
      if (!isRunning || attempt === mostConflicts) throw e;
      await pause();
    }
  }
}

export const passWith = (passes: Collection[], symbol: string): Collection | undefined =>
  passes.find((pass) => pass.symbol === symbol);

async function createPass(shop: Shop, { symbol, name }: Recipe): Promise<Collection> {
  const wanted = {
    symbol,
    name: [...name.replace(/\p{C}/gu, '')].slice(0, longestName).join(''),
    lasts_seconds: symbol === membershipSymbol ? 30 * secondsPerDay : century,
    email_login: shop.hasEmailLogin ? 'on' : undefined,
  };
  const made = await createOnce<Collection>('/v1/passes', wanted, `pass-${symbol}`);

  // A key holds for one person. If a colleague has made the same pass meanwhile, both use the older one.
  return passWith(await readPasses(), symbol) ?? made;
}

/** Returns the pass of a recipe as soon as gates can name it. */
export async function ensurePass(shop: Shop, recipe: Recipe): Promise<Collection> {
  let pass = passWith(shop.passes, recipe.symbol) ?? (await createPass(shop, recipe));
  const path = `/v1/passes/${pass.contract}`;
  if (pass.state === 'failed') pass = await call<Collection>('POST', `${path}:retry`);

  for (let polls = 0; pass.state !== 'done'; polls++) {
    if (pass.state === 'failed' || polls === mostPolls) {
      const why = pass.detail ? sentence(pass.detail) : t('It takes longer than usual.');
      throw new Error(`${t('The sale could not be prepared.')} ${why}`);
    }
    await pause();
    pass = (await call<Pass>('GET', `${path}?fields=collection`)).collection ?? pass;
  }
  return pass;
}

export const hasPeriod = (sale: CardSale, { every, lasts_seconds }: Period): boolean =>
  sale.every === every && sale.lasts_seconds === lasts_seconds;

export async function endSales(sales: CardSale[]): Promise<void> {
  for (const sale of sales) await call('POST', `/v1/passes/${sale.contract}/card_sales/${sale.id}:end`);
}

/** Fails if the origin or Stripe would refuse a price, and names it. */
export async function checkPrice(pass: Collection, terms: Terms): Promise<void> {
  await call('POST', `/v1/passes/${pass.contract}/card_sales`, { ...terms, validate_only: true }).catch(
    (e: unknown) => {
      const isAboutPrice = e instanceof Problem && e.status === 400;
      throw isAboutPrice ? new Error(`${t('{price} is not possible.', { price: terms.price })} ${words(e)}`) : e;
    },
  );
}

/**
 * Starts a sale, and only then ends those that it replaces, so that a refused price leaves the old one on sale. The
 * origin returns an open sale with the same terms instead of starting another.
 */
export async function replaceSales(pass: Collection, terms: Terms, replaced: CardSale[]): Promise<CardSale> {
  const sale = await call<CardSale>('POST', `/v1/passes/${pass.contract}/card_sales`, terms);
  await endSales(replaced.filter((old) => old.id !== sale.id));
  return sale;
}

/** The same for a pass with one price for each period: if two tabs set different ones, the later one stays. */
export async function setOnlyPrice(pass: Collection, terms: Terms, replaced: CardSale[]): Promise<void> {
  const sale = await replaceSales(pass, terms, replaced);

  const open = (await readSales(pass)).filter((other) => hasPeriod(other, terms));
  const place = open.findIndex((other) => other.id === sale.id);
  if (place >= 0) await endSales(open.slice(place + 1));
}

/** The options of a sale, or none. */
export function optionsOf(sale: Options | undefined): Options {
  const chosen = optionNames.filter((name) => sale?.[name]).map((name) => [name, true]);
  return { ...Object.fromEntries(chosen), ...(!!sale?.trial_days && { trial_days: sale.trial_days }) };
}

/** The value of a typed amount. Undefined unless it is above zero, with at most two decimals. */
export function amountOf(text: string): number | undefined {
  if (!/^\d+([.,]\d{1,2})?$/.test(text.trim())) return undefined;
  return Number(text.replace(',', '.')) || undefined;
}

export const amountHint = (): string => t('Enter an amount such as 79 or 9.50, without a separator for thousands.');
