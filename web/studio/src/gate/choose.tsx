// The first choice of who may watch: one press for the usual cases.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { withPasses } from '../course/gates';
import { SinglePrice } from '../course/single';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { to } from '../route';
import type { Gate } from '../types';
import { useLoad } from '../use';
import { FindPass } from './find';
import { Finish, type Outcome } from './finish';
import { NewPass, useCanMakePasses } from './newpass';
import { People } from './people';
import { condition, type Rules, write } from './rules';

type Kind = 'pay' | 'pass' | 'new' | 'people' | 'all';

const gateOf = (rules: Partial<Rules>): Gate => write({ open: false, ways: [], settings: {}, ...rules }) ?? {};

const answers = (): Record<Kind, [name: string, text: string]> => ({
  pay: [t('People who pay'), t('Set a price. They pay by card.')],
  pass: [t('Holders of a pass I already have'), t('A collection, a membership or a coin.')],
  new: [t('Holders of a new pass'), t('Create a pass now, and give it to anybody you like.')],
  people: [t('Only wallets on my list'), t('Paste addresses, or import them from a spreadsheet.')],
  all: [t('Everybody with the link'), t('No pass is needed. You can change that later.')],
});

interface Props {
  of: { video: string } | { series: string };
  busy: boolean;
  outcome: Outcome;
  /** Gets the gate, and whether the creator pressed a button that publishes. */
  chosen: (gate: Gate, publish: boolean) => void;
}

/** Asks who may watch. A site that sells by card has the answers about wallets in a fold. */
export function ChooseWho({ of, busy, outcome, chosen }: Props): JSX.Element | null {
  const canMake = useCanMakePasses();
  const cards = useLoad<Schemas['Cards']>(canMake ? '/v1/cards' : null);
  const [picked, setPicked] = useState<Kind[]>([]);
  if (canMake === undefined || (canMake && !cards.data && !cards.error)) return null;

  const sellsByCard = !!cards.data?.account;
  const opened: Kind[] = [sellsByCard ? 'pay' : 'pass', ...picked]; // they keep what was typed; the last one shows
  const kind = opened.at(-1);

  const finish = (rules: Partial<Rules>, ready = true): JSX.Element => (
    <Finish outcome={outcome} disabled={busy || !ready} finish={(publish) => chosen(gateOf(rules), publish)} />
  );
  const form = (answer: Kind): JSX.Element => {
    switch (answer) {
      case 'pay':
        if ('series' in of)
          return (
            <a class="button main" href={to('course', of.series)}>
              {t('Set the prices')}
            </a>
          );
        return (
          <SinglePrice
            video={of.video}
            outcome={outcome}
            busy={busy}
            priced={(pass, publish) => chosen(withPasses(undefined, [pass]), publish)}
          />
        );
      case 'pass':
        return <FindPass label={t('Your pass')} actions={(c) => finish({ ways: [[c]] })} />;
      case 'new':
        return <NewPass outcome={outcome} made={(c, publish) => chosen(gateOf({ ways: [[c]] }), publish)} />;
      case 'people':
        return (
          <People
            actions={(wallets) => finish({ ways: [[condition({ kind: 'allow', wallets })]] }, wallets.length > 0)}
          />
        );
    }
    return <p class="buttons">{finish({ open: true })}</p>;
  };
  const option = (answer: Kind): JSX.Element => {
    const [name, text] = answers()[answer];
    return (
      <div class="kind" key={answer}>
        <label>
          <input type="radio" name="who" checked={answer === kind} onChange={() => setPicked([...picked, answer])} />
          <span>
            <b>{name}</b>
            <span class="soft">{text}</span>
          </span>
        </label>
        {opened.includes(answer) && (
          <div class="more" hidden={answer !== kind}>
            {form(answer)}
          </div>
        )}
      </div>
    );
  };

  const forWallets: Kind[] = canMake ? ['pass', 'new', 'people'] : ['pass', 'people'];
  return (
    <fieldset class="kinds">
      <legend class="unseen">{t('Who may watch')}</legend>
      {canMake && option('pay')}
      {!sellsByCard && forWallets.map(option)}
      {option('all')}
      {sellsByCard && (
        <details>
          <summary>{t('Advanced')}</summary>
          <div class="kinds">{forWallets.map(option)}</div>
        </details>
      )}
    </fieldset>
  );
}
