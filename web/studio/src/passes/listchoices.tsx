// Which rows of a shop's export get a link.
import type { ComponentChildren, JSX } from 'preact';
import { t } from '../lang';
import type { ReadNote } from '../ui/readnotes';
import type { Schemas } from './pass';

export type ListAnswer = Omit<Schemas['ImportClaimLinksResponse'], 'notes'> & { notes: ReadNote[] };

/** What the creator has changed. The origin decides the rest. */
export interface Choices {
  column?: string;
  products?: string[];
  /** Whether the rows with a status get a link. */
  statuses?: [string, boolean][];
  everyItem?: boolean;
  renew?: boolean | undefined;
  /** The passes go straight into email accounts. */
  deliver?: boolean;
}

export function queryOf(c: Choices, dryRun: boolean): URLSearchParams {
  return new URLSearchParams([
    ['column', c.column ?? ''],
    ['dry_run', String(dryRun)],
    ['every_item', String(!!c.everyItem)],
    ['renew', String(!!c.renew)],
    ['deliver', c.deliver ? 'email' : 'link'],
    ...(c.products ?? []).map((name) => ['product', name]),
    ...(c.statuses ?? []).map(([name, taken]) => [taken ? 'include' : 'exclude', name]),
  ]);
}

interface Props {
  answer: ListAnswer;
  choices: Choices;
  expires: boolean;
  canDeliver: boolean;
  choose: (choices: Choices) => void;
}

export function ListChoices({ answer, choices, expires, canDeliver, choose }: Props): JSX.Element {
  const { products = [], statuses = [] } = choices;
  const setProduct = (name: string, on: boolean): void =>
    choose({ ...choices, products: on ? [...products, name] : products.filter((other) => other !== name) });
  const setStatus = (name: string, on: boolean): void =>
    choose({ ...choices, statuses: [...statuses.filter(([other]) => other !== name), [name, on]] });
  const holders = answer.orders.filter((o) => o.state === 'claimed').length;
  return (
    <div class="list-choices">
      {answer.products.length > 1 && (
        <Values
          legend={t('Products')}
          values={answer.products}
          isOn={(v) => products.includes(v.value)}
          set={setProduct}
        />
      )}
      {answer.statuses.length > 0 && (
        <Values
          legend={t('Statuses that get a link')}
          values={answer.statuses}
          isOn={(v) => new Map(statuses).get(v.value) ?? v.taken}
          set={setStatus}
        />
      )}
      {answer.headings.length > 1 && (
        <>
          <div>
            <label for="order-column">{t('Column that tells the orders apart')}</label>
            <select
              id="order-column"
              value={choices.column ?? answer.column}
              onChange={(e) => choose({ ...choices, column: e.currentTarget.value })}
            >
              {answer.headings.map((name, i) => (
                <option key={`${i} ${name}`} value={i + 1}>
                  {name || i + 1}
                </option>
              ))}
            </select>
          </div>
          <Check isOn={!!choices.everyItem} set={(everyItem) => choose({ ...choices, everyItem })}>
            {t('A link for every item that was bought, as for tickets')}
          </Check>
        </>
      )}
      {expires && holders > 0 && (
        <Check isOn={!!choices.renew} set={(renew) => choose({ ...choices, renew })}>
          {t('Renew the passes of the {n} people who have one', { n: holders })}
        </Check>
      )}
      {canDeliver && <DeliverChoice isOn={!!choices.deliver} set={(deliver) => choose({ ...choices, deliver })} />}
    </div>
  );
}

/** Asks whether passes go straight into email accounts. */
export function DeliverChoice({ isOn, set }: Omit<CheckProps, 'children'>): JSX.Element {
  return (
    <div>
      <Check isOn={isOn} set={set}>
        {t('Deliver to their email accounts')}
      </Check>
      {isOn && (
        <p class="note">
          {t('They have nothing to claim. Each pass is created at once, and one that expires begins then.')}
        </p>
      )}
    </div>
  );
}

type Value = Schemas['ListedValue'];

interface ValuesProps {
  legend: string;
  values: Value[];
  isOn: (v: Value) => boolean;
  set: (value: string, on: boolean) => void;
}

function Values({ legend, values, isOn, set }: ValuesProps): JSX.Element {
  return (
    <fieldset>
      <legend>{legend}</legend>
      {values.map((v) => (
        <Check key={v.value} isOn={isOn(v)} set={(on) => set(v.value, on)}>
          <bdi>{v.value}</bdi> <span class="soft">{t('{n} rows', { n: v.rows })}</span>
        </Check>
      ))}
    </fieldset>
  );
}

interface CheckProps {
  isOn: boolean;
  set: (on: boolean) => void;
  children: ComponentChildren;
}

function Check({ isOn, set, children }: CheckProps): JSX.Element {
  return (
    <label class="choice">
      <input type="checkbox" checked={isOn} onChange={(e) => set(e.currentTarget.checked)} />
      <span>{children}</span>
    </label>
  );
}
