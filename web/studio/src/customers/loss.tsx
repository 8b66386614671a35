// Says what a change takes from paying customers, and offers to stop charging those who are left with nothing.
import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { priceText } from '../passes/cardprices';
import { call } from '../api';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { useMay } from '../signin/who';
import type { Gate } from '../types';
import { focus } from '../ui/bits';

export type Loss = Schemas['CountLossResponse'];
export type EmptiedPass = Schemas['EmptiedPass'];
export type Change = Omit<Schemas['CountLossRequest'], 'gate'> & { gate?: Gate };

const none: Loss = { customers: 0, exact: true, emptied_passes: [], unfinished_copies: 0 };

/** Never fails, because the creator may go on without a number. */
export const lossOf = (change: Change): Promise<Loss> =>
  call<Loss>('POST', '/v1/videos:countLoss', change).catch(() => ({ ...none, exact: false }));

export const isHarmless = (loss: Loss): boolean =>
  loss.exact && loss.customers === 0 && loss.emptied_passes.length === 0;

/** Undefined while it is being counted. */
export function useLoss(change: Change | undefined): Loss | undefined {
  const text = change ? JSON.stringify(change) : '';
  const [answers, setAnswers] = useState<Record<string, Loss>>({ '': none });
  useEffect(() => {
    if (text) void lossOf(JSON.parse(text)).then((loss) => setAnswers((all) => ({ ...all, [text]: loss })));
  }, [text]);
  return answers[text];
}

/** Call it only after the change has been made. */
export async function stopRenewals(passes: EmptiedPass[]): Promise<void> {
  const failed: string[] = [];
  for (const pass of passes) {
    await call('POST', `/v1/passes/${pass.contract}:stopRenewals`).catch(() => failed.push(pass.name));
  }
  if (failed.length === 0) return;

  const names = failed.join(', ');
  throw new Error(t('The change is made, but renewals go on. Stop them under Sales of: {names}', { names }));
}

function customersText({ customers: n, exact }: Loss): string {
  if (n === 0) return exact ? '' : t('Paying customers may lose access. They could not be counted.');
  return exact
    ? t('{n} paying customers will lose access.', { n })
    : t('About {n} paying customers will lose access. Not all holders could be read.', { n });
}

function passText({ name, prices, chain_sales, renewing }: EmptiedPass): string {
  const all = [
    t('“{name}” will have no video left.', { name }),
    prices.length > 0 &&
      t('It stops selling ({prices}) until it has one again.', { prices: prices.map((p) => priceText(p)).join(', ') }),
    chain_sales > 0 &&
      t('No page will offer its sales on the blockchain, but their contracts stay open until you end them.'),
    renewing > 0 && t('{n} members go on paying unless renewals are stopped.', { n: renewing }),
  ];
  return all.filter(Boolean).join(' ');
}

interface DetailsProps {
  loss: Loss;
  /** The passes whose renewals the creator wants to stop. */
  toStop: EmptiedPass[];
  setToStop: (passes: EmptiedPass[]) => void;
}

export function LossDetails({ loss, ...choice }: DetailsProps): JSX.Element {
  const customers = customersText(loss);
  return (
    <>
      {customers && <b>{customers}</b>}
      {loss.unfinished_copies > 0 && <b>{t('A copy or clip is still being made. It fails if you delete now.')}</b>}
      {loss.emptied_passes.map((pass) => (
        <span key={pass.contract}>
          {passText(pass)} {pass.renewing > 0 && <StopChoice pass={pass} {...choice} />}
        </span>
      ))}
    </>
  );
}

function StopChoice({ pass, toStop, setToStop }: Omit<DetailsProps, 'loss'> & { pass: EmptiedPass }): JSX.Element {
  if (!useMay('people:write')) return <>{t('An owner can do that under the pass’s Sales.')}</>;

  const isOn = toStop.includes(pass);
  const toggle = (): void => setToStop(isOn ? toStop.filter((other) => other !== pass) : [...toStop, pass]);
  return (
    <label class="choice">
      <input type="checkbox" checked={isOn} onChange={toggle} />
      <span>
        <b>{t('Stop the renewals of “{name}”', { name: pass.name })}</b>
        <br />
        <span class="note">{t('Members keep the time that they have paid for. You cannot undo it here.')}</span>
      </span>
    </label>
  );
}

export interface LossQuestion {
  question: string;
  /** Undefined if it takes nothing away. */
  change?: Change | undefined;
  yes: string;
  /** Makes the change, and then calls stopRenewals. */
  does: (toStop: EmptiedPass[]) => void;
  /** Another way, which is shown below the buttons. */
  children?: ComponentChildren;
}

/** Confirm, for a change that may take a video from customers. It cannot be confirmed before it says so. */
export function ConfirmLoss({
  question,
  change,
  yes,
  does,
  close,
  children,
}: LossQuestion & { close: () => void }): JSX.Element {
  const loss = useLoss(change);
  const [toStop, setToStop] = useState<EmptiedPass[]>([]);
  const confirm = (): void => {
    close();
    does(toStop.filter((pass) => loss?.emptied_passes.includes(pass))); // not those of an earlier question
  };

  return (
    <span class="sure" role="alertdialog" aria-label={question}>
      <span>{question}</span>
      <span class="effects" aria-live="polite">
        {loss ? <LossDetails loss={loss} toStop={toStop} setToStop={setToStop} /> : t('Counting paying customers…')}
      </span>
      <span class="buttons">
        <button type="button" class="stop" disabled={!loss} onClick={confirm}>
          {yes}
        </button>
        <button type="button" ref={focus} onClick={close}>
          {t('Cancel')}
        </button>
      </span>
      {children}
    </span>
  );
}

/** A button that opens ConfirmLoss. */
export function ConfirmLossButton({
  label,
  class: look = '',
  ...question
}: LossQuestion & { label: string; class?: string }): JSX.Element {
  const [asked, setAsked] = useState(false);
  if (asked) return <ConfirmLoss {...question} close={() => setAsked(false)} />;
  return (
    <button type="button" class={look} onClick={() => setAsked(true)}>
      {label}
    </button>
  );
}

/** Says who is waiting for a video that is being postponed. */
export function PostponeNote({ video }: { video: string }): JSX.Element | null {
  const loss = useLoss({ action: 'postpone', videos: [video] });
  if (!loss || isHarmless(loss)) return null;
  return (
    <p class="stop up1" role="status">
      {loss.exact
        ? t('{n} paying customers will have to wait longer.', { n: loss.customers })
        : t('Paying customers may have to wait longer. They could not be counted.')}
    </p>
  );
}
