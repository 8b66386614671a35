// Which steps of the setup are done.
import { t } from '../lang';
import type { Schemas } from '../passes/pass';

export type Setup = Schemas['SiteSetup'];
export type Chain = Schemas['SetupChain'];
export type Check = Schemas['SiteCheck'];
export type Payments = Schemas['ChainPayments'];

/** All but the last are also the names of checks. */
export type StepName = 'chain' | 'paying_account' | 'cards' | 'mail' | 'backups' | 'passkey';

/** How a member can sign in at this address. */
export interface Logins {
  passkeys: Schemas['Passkey'][];
  hasWallet: boolean;
  /** They have no other way, and need no spare one. */
  usesSSO?: boolean;
  /** The origin lets only a recent session add a passkey. */
  isRecent: boolean;
}

/** What the origin says about everything that the steps cover. */
export interface Facts {
  setup: Setup;
  checks: Check[];
  payments: Payments[];
  cards: Schemas['Cards'];
  /** Undefined for the admin session, which has none. */
  logins: Logins | undefined;
}

export interface Step {
  name: StepName;
  isDone: boolean;
  check: Check | undefined;
}

/** A low balance still pays for sales. */
const canPay = (p: Payments): boolean => !!p.balance_wei && !p.warnings.some((w) => w.code === 'account-empty');

const hasSpare = ({ passkeys, hasWallet }: Logins): boolean => passkeys.length >= (hasWallet ? 1 : 2);

/** The steps, in the order in which an owner takes them. */
export function stepsOf({ setup, checks, payments, cards, logins }: Facts): Step[] {
  const checkOf = (name: StepName): Check | undefined => checks.find((c) => c.name === name);
  const step = (name: StepName, isSet: boolean): Step => {
    const check = checkOf(name);
    return { name, check, isDone: isSet && check?.state !== 'failing' };
  };

  const steps = [
    step('chain', setup.chains.length > 0),
    step('paying_account', payments.length > 0 && payments.every(canPay)),
    step('cards', !!cards.account),
    step('mail', setup.mail.source !== 'none'),
    step('backups', checkOf('backups')?.state === 'ok' || setup.backups.declined),
  ];
  return logins && !logins.usesSSO ? [...steps, step('passkey', hasSpare(logins))] : steps;
}

/** Whether something that was set up has stopped working. */
export const hasFailure = (steps: Step[]): boolean => steps.some((s) => s.check?.state === 'failing');

/** Says how many steps are left. */
export function headingOf(steps: Step[]): string {
  if (hasFailure(steps)) return t('Something needs your attention');

  const left = steps.filter((s) => !s.isDone);
  if (left.length === 0) return t('Your site is set up');
  if (left.length === 1) return t('One step is left before you sell');

  const count = [t('Two'), t('Three'), t('Four'), t('Five'), t('Six')][left.length - 2] ?? left.length;
  return t('{count} steps are left before you sell', { count });
}
