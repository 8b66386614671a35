import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Plan } from '../src/api/api';
import { amountText } from '../src/pass/money';
import { madeFor } from '../src/shop/bycard';
import { planRows } from '../src/shop/planrows';
import { firstPlan, lengthText, priceLine } from '../src/shop/texts';
import { leadOf, prose } from '../src/text/prose';

const card = (pass: string, price: string, more: Partial<Plan> = {}): Plan => ({
  kind: 'card',
  pass,
  pass_name: pass,
  sale: pass + price,
  price,
  video_count: 5,
  opens_series: true,
  sufficient: true,
  ...more,
});

const course = card('Course', '79 EUR');
const monthly = card('Club', '9.50 EUR', { every: 'month' });
const yearly = card('Club', '90 EUR', { every: 'year' });
const onChain: Plan = { kind: 'coin', sale: '0x1', price: '0.02 ETH', sufficient: true };

const said = (...plans: Plan[]): string[] =>
  planRows(plans, { isSeries: true, count: 6 }).map((r) => [r.name, r.tag, r.detail].filter(Boolean).join(' | '));

afterEach(() => vi.restoreAllMocks());

describe('the list of plans', () => {
  it('says what each opens, and what a year saves', () => {
    expect(said(monthly, yearly, course, card('Bundle', '99 EUR', { more_videos: 3 }))).toEqual([
      'This course | All 6 lessons · No end date',
      'Bundle | This course and 3 more videos · No end date',
      'Monthly | All 6 lessons · Cancel at any time',
      'Yearly | Save €24 | All 6 lessons · Comes to €7.50 a month',
    ]);
  });

  it('promises the course only if the pass opens all of it', () => {
    const part = card('Basics', '29 EUR', { opens_series: false, video_count: 2 });
    const half = card('Half', '9 EUR', { opens_series: false, sufficient: false, lasts_seconds: 30 * 86_400 });
    expect(said(part, half)).toEqual([
      'Basics | 2 videos · No end date',
      'Half | not enough by itself · valid for 30 days',
    ]);
  });

  it('tells two passes for the same course apart', () => {
    expect(said(course, card('Patron', '150 EUR')).map((row) => row.split(' ')[0])).toEqual(['Course', 'Patron']);
  });

  it.each([
    ['another currency', card('Club', '9.50 USD', { every: 'month' })],
    ['another pass', card('Other', '9.50 EUR', { every: 'month' })],
    ['cheaper months', card('Club', '7 EUR', { every: 'month' })],
  ])('claims no saving against %s', (_, other) => {
    expect(said(other, yearly).join()).not.toContain('Save');
  });
});

it('the line of prices has the lowest that are enough', () => {
  const plans = [card('Half', '9 EUR', { sufficient: false }), card('Bundle', '99 EUR'), course, yearly, monthly];
  expect(priceLine({ plans })).toBe('€79 once, or €9.50 a month as a member.');
  expect(firstPlan({ plans })).toBe(course);
  expect(priceLine({ plans: [onChain] })).toBe('');
});

it.each([
  ['en-US', '79 USD', '$79'],
  ['en-CA', '79 USD', 'US$79'],
  ['en-US', '79 CAD', 'CA$79'],
  ['en-US', '1200 JPY', '¥1,200'],
  ['en-US@posix', '9.50 EUR', '€9.50'],
])('a reader with %s sees %s as %s', (language, amount, want) => {
  vi.spyOn(navigator, 'languages', 'get').mockReturnValue([language]);
  expect(amountText(amount)).toBe(want);
});

it('lengths are rounded to minutes', () => {
  expect([0, 20, 59.7, 3_590, 11_160].map((s) => lengthText(s))).toEqual(['', '20 sec', '1 min', '1 hr', '3 hr 6 min']);
});

it('wallets lead beside a sale on the chain or another’s token', () => {
  expect(madeFor({ offer: { plans: [course] } })).toBe('customers');
  expect(madeFor({ offer: { plans: [course, onChain] } })).toBe('wallets');
  expect(madeFor({ offer: { plans: [course] }, for_wallets: true })).toBe('wallets');
  expect(madeFor({})).toBeUndefined();
});

describe('a description', () => {
  it('has a lead only if it begins with a short paragraph', () => {
    expect(leadOf('Short.\r\n\r\nMore.')).toEqual({ lead: 'Short.', rest: 'More.' });
    for (const text of ['long '.repeat(50).trim(), '- one', 'two\nlines']) expect(leadOf(text).rest).toBe(text);
  });

  it('becomes paragraphs and lists, without markup', () => {
    const blocks = prose('<b>a</b>\nb\n- c\n• d\n\n-5 °C');
    expect(blocks.map((b) => `${b.localName}: ${b.textContent}`)).toEqual(['p: <b>a</b>b', 'ul: cd', 'p: -5 °C']);
  });
});
