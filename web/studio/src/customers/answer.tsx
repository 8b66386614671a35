// The answer to "I cannot watch": the likeliest cause, and what to do about it.
import type { JSX } from 'preact';
import { day, moment, relative } from '../format';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { to } from '../route';
import { Notice } from '../ui/bits';
import type { Customer } from './words';

type Diagnosis = Schemas['CustomerDiagnosis'];

/** The heading, and the advice. */
function wordsOf(d: Diagnosis): [string, string] {
  const values = { pass: d.pass_name ?? t('their pass'), day: d.time ? day(d.time) : '' };
  const all: Record<Diagnosis['cause'], [string, string]> = {
    none: [
      t('Nothing is wrong with their pass'),
      t('If they cannot watch, they may be signed out, or signed in with a passkey or an address that has no pass.'),
    ],
    payment_failed: [
      t('Their payment of {day} has failed', values),
      d.valid_until
        ? t('“{pass}” works until {when}. They can update their card from your site’s home page.', {
            ...values,
            when: moment(d.valid_until),
          })
        : t('“{pass}” works again as soon as they update their card. A locked video leads them there.', values),
    ],
    unclaimed: [
      t('They have not used their link'),
      t('“{pass}” is waiting for them. Under Manage, you can send the link again.', values),
    ],
    arriving: [t('Their pass is on its way'), t('They can watch as soon as “{pass}” has arrived.', values)],
    not_arrived: [t('Their pass did not arrive'), t('The line of “{pass}” below says why.', values)],
    refunded: [t('They got their money back'), t('The refund has ended “{pass}”. They can buy it again.', values)],
    disputed: [
      t('They have disputed their payment'),
      t('That has ended “{pass}”. Answer the dispute at Stripe.', values),
    ],
    stranded: [
      t('Their passkey belongs to your earlier domain'),
      t('Under Manage, replace the link of “{pass}”, so that they can move it to a new passkey.', values),
    ],
    expired: [
      d.video ? t('Their pass for this video has expired') : t('Their pass expired on {day}', values),
      t('They can buy it again, or you can renew it under Manage.'),
    ],
    ended: [t('Their pass has ended'), t('They need a new one to watch.')],
    pass_elsewhere: [
      t('Their pass is on another passkey or account'),
      t(
        'That device is signed in with one that does not have it. They can sign in with the other, or you can replace their link under Manage.',
      ),
    ],
    seats_taken: [
      t('They are watching on too many devices'),
      t('All seats of their pass were taken. They can stop the video on another device, or you can allow more.'),
    ],
    site_not_allowed: [
      t('They watched on a site that you do not allow'),
      t('Send them the video’s own page, or allow that site.'),
    ],
    rule_changed: [t('You have changed who may watch'), t('Their passes no longer open that video.')],
    no_pass: [t('None of their passes opens this video'), t('Check who may watch it, and what they have bought.')],
  };
  return all[d.cause];
}

export function Answer({ customer: { diagnosis: d, last_viewing } }: { customer: Customer }): JSX.Element | null {
  if (!d) return null;

  const [title, advice] = wordsOf(d);
  const attempt =
    d.video &&
    d.time &&
    t('They could not watch “{title}” {when}.', { title: d.title ?? d.video, when: relative(d.time) });
  const watched = last_viewing
    ? t('They last watched {when}.', { when: relative(last_viewing.time) })
    : t('They have not watched yet.');
  const isAboutRule = ['seats_taken', 'rule_changed', 'no_pass'].includes(d.cause);
  const rule = isAboutRule && d.video && (
    <a class="button" href={to('video', d.video, 'gate')}>
      {t('Who may watch')}
    </a>
  );

  const isFine = d.cause === 'none';
  const sentences = isFine ? [watched, advice] : [attempt, advice, watched];
  const sign = isFine ? 'in' : d.cause === 'arriving' ? 'turn' : 'no';
  return (
    <section class="pass-warning" aria-label={t('Can they watch?')}>
      <Notice sign={sign} bad={sign === 'no'} title={title} buttons={rule}>
        {sentences.filter(Boolean).join(' ')}
      </Notice>
    </section>
  );
}
