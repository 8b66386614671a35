// The step Paying account: its balance, where to send money, and the daily limit for fees.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { coinOf } from '../../../player/src/pass/coin';
import { t } from '../lang';
import { roughly } from '../passes/pass';
import { Copy } from '../ui/bits';
import { change } from './change';
import { useSetup } from './context';
import { amountOf } from './entries';
import { Field } from './field';
import { FormDialog } from './form';
import { salesCovered, salesInWords, suggestedAmount } from './funds';
import { Action, Row } from './row';
import type { Chain, Payments, Setup } from './steps';

export function AccountStep(): JSX.Element {
  const { chains, has_paying_key: hasKey } = useSetup().setup;

  return (
    <Row name="paying_account" title={t('Paying account')}>
      <p>
        {t('It pays the chain’s fee for each sale, so that buyers need no coins.')}{' '}
        {hasKey && chains.length === 0 && t('Its address appears here once you have chosen a chain.')}
      </p>
      {!hasKey && (
        <p>
          {t('This server has no key for it. The operator sets one in the configuration file, under')}{' '}
          <code>origin.claims</code>.
        </p>
      )}
      {hasKey && chains.map((chain) => <ChainAccount key={chain.id} chain={chain} />)}
    </Row>
  );
}

function ChainAccount({ chain }: { chain: Chain }): JSX.Element {
  const { setup, payments } = useSetup();
  const [isOpen, setOpen] = useState(false);
  const status = payments.find((p) => p.chain === chain.id);
  const mayChange = setup.enabled && chain.source === 'studio' && !chain.daily_limit_in_file;

  return (
    <div class="setup-entry">
      {status && <Funds chain={chain} status={status} />}
      {chain.daily_limit && (
        <p>
          {t('Fees may cost up to {limit} {coin} a day.', { limit: chain.daily_limit, coin: coinOf(chain.id) })}{' '}
          {chain.daily_limit_in_file && t('The configuration file sets this limit.')}
        </p>
      )}
      {!chain.daily_limit && <p>{t('It pays no fees on {chain}, which has no daily limit.', { chain: chain.name })}</p>}
      {!chain.daily_limit && !mayChange && (
        <p>
          {t('The operator sets one in the configuration file, under')} <code>origin.claims.daily_limits</code>.
        </p>
      )}
      {mayChange && (
        <div class="buttons">
          <Action label={t('Change the daily limit')} open={() => setOpen(true)} />
        </div>
      )}
      {isOpen && <LimitDialog chain={chain} close={() => setOpen(false)} />}
    </div>
  );
}

function balanceInWords(chain: Chain, status: Payments): string {
  if (!status.balance_wei) return t('Its balance on {chain} has not been read yet.', { chain: chain.name });
  if (status.balance_wei === '0') return t('It has no money on {chain} yet.', { chain: chain.name });

  return t('It has {balance} on {chain}, which covers {sales}.', {
    balance: roughly(status.balance_wei, chain.id),
    chain: chain.name,
    sales: salesInWords(salesCovered(status)),
  });
}

function Funds({ chain, status }: { chain: Chain; status: Payments }): JSX.Element {
  const amount = suggestedAmount(status);
  const values = { chain: chain.name, coin: coinOf(chain.id) };

  return (
    <>
      <p>{balanceInWords(chain, status)}</p>
      {amount > 0 ? (
        <p>
          <b>
            {t('Send {amount} on the network {chain} to this address.', {
              ...values,
              amount: roughly(amount, chain.id),
            })}
          </b>{' '}
          {t('It then covers {sales} at today’s fees.', { sales: salesInWords(salesCovered(status, amount)) })}{' '}
          {chain.test
            ? t('A faucet gives out test coins for free.')
            : t('Coins that are sent on another network do not count.')}
        </p>
      ) : (
        <p>{t('To top it up, send {coin} on the network {chain} to this address.', values)}</p>
      )}
      <Copy text={status.account} class="paying-address" of={t('Address of the paying account')} />
    </>
  );
}

function LimitDialog({ chain, close }: { chain: Chain; close: () => void }): JSX.Element {
  const [limit, setLimit] = useState(chain.daily_limit);
  const save = (): Promise<Setup> =>
    change('PUT', `chains/${chain.id}`, {
      providers: chain.hosts.map((host) => ({ host })),
      daily_limit: amountOf(limit),
    });

  return (
    <FormDialog title={t('Fees on {chain}', { chain: chain.name })} submit={t('Save')} save={save} close={close}>
      <Field
        label={t('Daily limit')}
        field="/daily_limit"
        kind="decimal"
        required
        hint={t('In {coin}. Once fees reach it, new buyers wait for their passes until 00:00 UTC.', {
          coin: coinOf(chain.id),
        })}
        value={limit}
        set={setLimit}
      />
    </FormDialog>
  );
}
