// Publishes a course. It reads the records, and does only what they lack, so the next attempt goes on after a failure.
import { call } from '../api';
import type { LossQuestion } from '../customers/loss';
import { list } from '../format';
import { t } from '../lang';
import { isOpenShow } from '../live/show';
import type { Collection } from '../passes/pass';
import type { Series, Video } from '../types';
import { changeAll } from '../video/actions';
import { prepared } from '../video/status';
import type { Edits } from './edits';
import { admits, withPasses } from './gates';
import { type Choice, choicesOf, isChanged, isOnSale, type Market, ownRecipe, readMarket, sharersOf } from './plans';
import { type Course, readCourse } from './records';
import { checkPrice, endSales, ensurePass, replaceSales, setOnlyPrice } from './selling';

/** Resolves with false if the creator cancels. */
export type Ask = (question: Omit<LossQuestion, 'does'>) => Promise<boolean>;

/** The lessons that wait for the course's button. A schedule and a show keep their own time. */
export const draftsOf = ({ lessons }: Course): Video[] =>
  lessons.filter((v) => !v.publish && !v.publish_at && v.state !== 'published' && !isOpenShow(v));

export const isPublished = (course: Course): boolean =>
  !!course.series.gate && course.lessons.length > draftsOf(course).length;

/** Says which lessons buyers do not see yet; empty if they see all. */
export function unreadyText({ lessons }: Course): string {
  const failed = lessons.filter((v) => v.state === 'failed').length;
  const preparing = lessons.filter((v) => !prepared(v)).length - failed;
  return [
    failed > 0 && t('{n} lessons cannot be shown: remove them, and add other files.', { n: failed }),
    preparing > 0 && t('{n} lessons appear as soon as they are ready.', { n: preparing }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says which of a course's plans are not on sale for lack of videos; empty if none. */
export function lackText({ choices }: { choices: Choice[] }): string {
  const names = new Set(choices.filter((c) => c.isOffered && !isOnSale(c)).map((c) => c.pass?.name ?? ''));
  if (names.size === 0) return '';
  return t('Not on sale while a course has no published paid lesson: {names}.', { names: list([...names]) });
}

export const isOnHomePage = ({ series, lessons }: Course): boolean =>
  series.visibility === 'public' && lessons.some((v) => v.listed);

const change = (seen: Series, what: Partial<Series>): Promise<Series> =>
  call('PATCH', `/v1/series/${seen.id}`, what, { seen });

/** The membership's pass, if the course is to leave it. Its prices then stay for the other courses. */
export function leftMembership(series: Series, market: Market, choices: Choice[]): Collection | undefined {
  const plans = choices.filter((c) => c.kind === 'membership');
  const offered = plans.find((c) => c.isOffered);
  if (!offered || plans.some((c) => c.isOn)) return undefined;
  return sharersOf(offered, series, market).length > 0 ? offered.pass : undefined;
}

/** Returns false if the creator has cancelled. */
export async function publishCourse(id: string, edits: Edits, ask: Ask): Promise<boolean> {
  const market = await readMarket(id);
  const { series } = await readCourse(id);
  const choices = choicesOf(series, market, edits);
  const left = leftMembership(series, market, choices);
  const started = choices.filter((c) => c.isOn && isChanged(c));
  if (!(await confirmCurrency(started, ask))) return false;

  const recipes = started.filter((c) => c.kind !== 'other').map((c) => c.recipe);
  if (left) recipes.push(ownRecipe(series)); // so that the gate is never empty
  const distinct = new Map(recipes.map((recipe) => [recipe.symbol, recipe]));
  const passes = await Promise.all([...distinct.values()].map((recipe) => ensurePass(market, recipe)));
  const passOf = (c: Choice): Collection | undefined =>
    c.kind === 'other' ? c.pass : passes.find((pass) => pass.symbol === c.recipe.symbol);

  // One refused price must not leave the others changed.
  for (const choice of started) {
    const pass = passOf(choice);
    if (pass && choice.terms) await checkPrice(pass, choice.terms);
  }

  if (!(await setGate(await readCourse(id), passes, left, edits, ask))) return false;

  for (const choice of started) {
    const pass = passOf(choice);
    if (!pass || !choice.terms) throw new Error(t('A plan has no price.'));
    if (choice.partner) await addToBundle(choice.partner.id, pass);
    await (choice.kind === 'other' ? replaceSales : setOnlyPrice)(pass, choice.terms, choice.sales);
  }

  const dropped = choices.filter((c) => !c.isOn && c.isOffered && !(left && c.kind === 'membership'));
  await endSales(dropped.flatMap((c) => c.sales));

  await publishLessons(await readCourse(id), edits);
  return true;
}

/** Another currency keeps the amounts, so 99 EUR would become 99 JPY. */
async function confirmCurrency(started: Choice[], ask: Ask): Promise<boolean> {
  const changes = started.flatMap(({ sales: [was], terms, currency }) =>
    was && terms && !was.price.endsWith(currency) ? t('{old} to {price}', { old: was.price, price: terms.price }) : [],
  );
  if (changes.length === 0) return true;

  const question = t('Amounts are not converted. Change {changes}?', { changes: list(changes) });
  return ask({ question, yes: t('Change the currency') });
}

/** Asks first if somebody may lose a lesson. Returns false if the creator has cancelled. */
async function setGate(
  { series, lessons }: Course,
  passes: Collection[],
  left: Collection | undefined,
  edits: Edits,
  ask: Ask,
): Promise<boolean> {
  if (!left && passes.every((pass) => admits(series.gate, pass))) return true;

  const paid = lessons.filter((v) => !v.free && !edits.free?.includes(v.id));
  const replacesRules = !series.gate || series.gate.public === true;
  const replaced = replacesRules ? paid.filter((v) => v.gate).length : 0;
  let question = '';
  if (left) question = t('Take this course out of the membership? Its members lose it at once.');
  if (replaced > 0) {
    question = t('{n} videos have another rule now. Only people who pay for this course will be able to watch.', {
      n: replaced,
    });
  }

  if (question) {
    const gate = withPasses(series.gate, passes, left);
    const loss = { action: 'set_gate' as const, series: series.id, gate };
    if (!(await ask({ question, change: loss, yes: t('Publish anyway') }))) return false;
  }

  // The question may have been open for long, and a pass that was added meanwhile must stay.
  const now = question ? await call<Series>('GET', `/v1/series/${series.id}`) : series;
  await change(now, { gate: withPasses(now.gate, passes, left) });
  return true;
}

async function addToBundle(id: string, pass: Collection): Promise<void> {
  const series = await call<Series>('GET', `/v1/series/${id}`);
  const { gate, title } = series;
  if (admits(gate, pass)) return;
  if (!gate || gate.public === true) throw new Error(t('“{title}” is not for sale any more.', { title }));
  await change(series, { gate: withPasses(gate, [pass]) });
}

async function publishLessons(course: Course, edits: Edits): Promise<void> {
  const { series, lessons } = course;
  const newlyFree = lessons.filter((v) => edits.free?.includes(v.id) && !v.free);
  await changeAll(newlyFree, { patch: { free: true } });

  const listed = edits.isOnHomePage ?? isOnHomePage(course);
  const moves = listed !== isOnHomePage(course);
  if (moves) await change(series, { visibility: listed ? 'public' : 'episodes' });

  const drafts = edits.keepsDrafts ? [] : draftsOf(course);
  const relisted = edits.isOnHomePage === undefined ? drafts : lessons;
  await changeAll(
    relisted.filter((v) => !!v.listed !== listed),
    { patch: { listed } },
  );
  await changeAll(drafts, { publish: true });
}
