// What one pass is good for: how many may watch with it, and whether it outlasts its expiry.
import type { JSX } from 'preact';
import { t } from '../lang';
import { type Collection, same } from '../passes/pass';
import { useLoad } from '../use';
import type { Condition, Rules } from './rules';

/** What the origin gives a new gate on one of its own passes. */
const usualSeats = 3;

export function PassTerms({
  rules,
  before,
  set,
}: {
  rules: Rules;
  before: Rules;
  set: (r: Rules) => void;
}): JSX.Element {
  const own = useLoad<{ passes: Collection[] }>('/v1/passes?page_size=200').data?.passes ?? [];
  const isOwn = (c: Condition): boolean => own.some((p) => same(p.contract, c.contract));

  const wasUnlimited = before.ways.flat().some(isOwn) && !before.settings.seats_per_token;
  const usual = rules.ways.flat().some(isOwn) && !wasUnlimited ? usualSeats : 0;
  const seats = Number(rules.settings.seats_per_token ?? usual);
  const choices = [...new Set([1, 2, usualSeats, 5, 10, seats])].filter(Boolean).toSorted((a, b) => a - b);

  const canExpire = (c: Condition): boolean =>
    c.kind === 'erc5643' || (c.kind === 'erc721' && (isOwn(c) || !!c.admitsExpired));
  const expiring = rules.ways.flat().filter(canExpire);
  const admitExpired = (admitsExpired: boolean): void => {
    const ways = rules.ways.map((way) =>
      way.map((c): Condition => (canExpire(c) ? { ...c, kind: 'erc721', admitsExpired } : c)),
    );
    set({ ...rules, ways });
  };

  return (
    <>
      <label class="choice">
        <span>
          <b>{t('Viewers for each pass at a time:')}</b>{' '}
          <select
            value={seats}
            onChange={(e) =>
              set({ ...rules, settings: { ...rules.settings, seats_per_token: Number(e.currentTarget.value) } })
            }
          >
            {choices.map((n) => (
              <option key={n} value={n}>
                {n}
              </option>
            ))}
            <option value={0}>{t('No limit')}</option>
          </select>{' '}
          <span class="soft">{t('A paused or closed page gives up its seat.')}</span>
        </span>
      </label>
      {expiring.length > 0 && (
        <label class="choice">
          <input
            type="checkbox"
            checked={expiring.every((c) => c.admitsExpired)}
            onChange={(e) => admitExpired(e.currentTarget.checked)}
          />
          <span>
            <b>{t('Expired passes count.')}</b>{' '}
            <span class="soft">{t('Members who have stopped paying can still watch.')}</span>
          </span>
        </label>
      )}
    </>
  );
}
