// What holds for all sales by card: cancelling, consent, invoices and notices. The origin tests each at Stripe.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { t } from '../lang';
import { useMay } from '../signin/who';
import { Fault } from '../ui/bits';
import { useAct } from '../use';
import type { Schemas } from './pass';

type Cards = Schemas['Cards'];
type Options = Schemas['CardOptions'];
type Switch = Exclude<keyof Options, 'consent_text'>;

const needsMail: Switch[] = ['cancel_page', 'withdrawal_page', 'yearly_notice'];

const switches = (): [Switch, string, string][] => [
  ['cancel_page', t('Cancel from every footer'), t('Members need no sign-in, and can undo it from the email.')],
  ['withdrawal_page', t('Withdraw from every footer'), t('You are told of each request, and decide on the refund.')],
  [
    'yearly_notice',
    t('Remind members once a year'),
    t('The email has the price, the next payment and a way to cancel.'),
  ],
  ['consent', t('Buyers accept my terms'), t('Add your terms under Site, and their address in Stripe’s dashboard.')],
  ['invoices', t('Invoices with VAT ids'), t('Stripe asks for an address, and may charge for each invoice.')],
];

export function CardOptions({ cards, changed }: { cards: Cards; changed: () => void }): JSX.Element | null {
  // The answer to a change is newer than the cards, until those have been read again.
  const [answer, setAnswer] = useState<{ over: Cards; options: Options | undefined }>();
  const [wanted, setWanted] = useState<Partial<Options>>({});
  const may = useMay('people:write');
  const act = useAct();

  const stored = answer?.over === cards ? answer.options : cards.options;
  if (!stored) return null;
  const options = { ...stored, ...wanted };

  const change = async (changes: Partial<Options>): Promise<void> => {
    setWanted(changes);
    await act.run(async () => {
      setAnswer({ over: cards, options: (await call<Cards>('PATCH', '/v1/cards', changes)).options });
      changed();
    });
    setWanted({});
  };

  return (
    <details class="up1">
      <summary>{t('Cancelling, terms and invoices')}</summary>
      <fieldset disabled={!may} aria-busy={act.busy}>
        <p class="note">{t('These hold for all passes. What the law asks of you depends on where you sell.')}</p>
        {switches().map(([name, label, about]) => (
          <label key={name} class="choice">
            <input
              type="checkbox"
              checked={options[name]}
              onChange={(e) => void change({ [name]: e.currentTarget.checked })}
            />
            <span>
              <b>{label}</b>
              <br />
              <span class="note">
                {about} {needsMail.includes(name) && !cards.sends_mail && t('It works once the site sends email.')}
              </span>
            </span>
          </label>
        ))}
        {stored.consent && (
          <ConsentText text={stored.consent_text ?? ''} save={(consent_text) => void change({ consent_text })} />
        )}
        <Fault error={act.error} />
      </fieldset>
    </details>
  );
}

function ConsentText({ text, save }: { text: string; save: (text: string) => void }): JSX.Element {
  const [typed, setTyped] = useState(text);
  return (
    <div class="field up1">
      <label for="consent-text">{t('What buyers accept')}</label>
      <textarea
        id="consent-text"
        rows={3}
        maxLength={600}
        dir="auto"
        placeholder={t('I accept the terms and want to watch at once. I know that this ends my right to withdraw.')}
        value={typed}
        onInput={(e) => setTyped(e.currentTarget.value)}
        onBlur={() => typed !== text && save(typed)}
      />
      <p class="note">{t('Leave it empty for this sentence, in each buyer’s language.')}</p>
    </div>
  );
}
