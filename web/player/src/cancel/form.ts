// The forms at /cancel and /withdraw, which need no sign-in. They say the same for every address.
import { emailForm } from '../account/code';
import { Problem } from '../api/api';
import { choices, note, secondary, show, toAccountPage, view } from '../claim/view';
import { t } from '../lang';
import { make } from '../ui/dom';
import { facts } from '../ui/facts';
import { call, explain, isOffered, timeText, withdraws } from './api';

// One element for the whole visit, so that an error does not delete what was typed.
const details = make('input', { id: 'details', maxlength: '200', autocomplete: 'off', dir: 'auto' });

const title = (): string => (withdraws ? t('Withdraw from a purchase') : t('Cancel a membership'));

function showNotOffered(): void {
  const text = t('This form is not available here. Use your account or the link in your emails, or contact us.');
  show('none', title(), note(text), choices([toAccountPage]));
}

export function showForm(): void {
  document.title = `${title()} · ${document.querySelector('.name')?.textContent ?? ''}`;
  if (!isOffered(location.pathname)) {
    showNotOffered();
    return;
  }

  const form = emailForm(withdraws ? t('Withdraw now') : t('Cancel now'), (email) => void send(email));
  form.querySelector('label')?.replaceChildren(t('The email address you paid with'));
  form.lastElementChild?.before(
    make('label', { for: 'details' }, t('Order number or name on the card (optional)')),
    details,
    make('small', {}, t('Without an order number, it covers all that fit. A name helps if the address was mistyped.')),
  );

  const about = withdraws
    ? t('This covers your purchases of the last 14 days, or else your latest one. We confirm it by email.')
    : t('There is no need to sign in. You keep the time that you have paid for. We confirm it by email.');
  show('none', title(), note(about), form);
}

async function send(mail: string): Promise<void> {
  view.problem = '';
  show('turn', t('One moment'));
  try {
    const request = { mail, details: details.value, withdraw: withdraws };
    showReceived(mail, (await call<{ received_at: string }>('', request)).received_at);
  } catch (e) {
    if (e instanceof Problem && e.status === 404) return showNotOffered();

    view.problem = explain(e);
    showForm();
  }
}

function showReceived(email: string, at: string): void {
  show(
    'mail',
    t('We received your request'),
    facts([
      [t('Request'), title()],
      [t('Email'), email],
      [t('Details'), details.value.trim()],
      [t('Received'), timeText(at)],
    ]),
    note(t('If this address has an order, we confirm by email now. Look in your spam folder too.')),
    make(
      'p',
      { class: 'notice' },
      t('No email within an hour? Then we may have found nothing to end. Try another address, or contact us.'),
    ),
    secondary([
      { label: t('Print or save this page'), action: 'print', run: () => print() },
      { label: 'Use another address', action: 'back', run: showForm },
    ]),
  );
}
