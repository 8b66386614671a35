// The page of one customer: whether they can watch, their passes, their history, and what they have watched.
import '../css/customers.css';
import { Fragment, type JSX } from 'preact';
import { useState } from 'preact/hooks';
import { absent, call } from '../api';
import { sentence } from '../errors';
import { day, moment } from '../format';
import { t } from '../lang';
import { PaymentsFor } from '../passes/cardorders';
import { HolderLine } from '../passes/holders';
import { LinkLine } from '../passes/links';
import { useFollow } from '../passes/parts';
import { type Pass, pageOf, pathOf, type Schemas, same } from '../passes/pass';
import { to } from '../route';
import { useMay } from '../signin/who';
import { ConfirmButton, Copy, EmptyState, Failed, Fault, Ring, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { Answer } from './answer';
import { History } from './history';
import { usePassNames } from './passnames';
import { type Customer, type Holding, keptIn, nameOf, stateOf } from './words';

const underWay = (c: Customer): boolean => c.passes.some((h) => stateOf(h)[0] === 'turn' && !h.detail);

export function CustomerPage({ id }: { id: string }): JSX.Element {
  const { data: c, error, reload } = useFollow(`/v1/customers/${encodeURIComponent(id)}`, underWay);
  const passName = usePassNames(c?.passes ?? []);
  const all = <a href={to('customers')}>{t('All customers')}</a>;
  if (absent(error)) return <EmptyState sign="no" title={t('There is no such customer')} buttons={all} />;
  if (!c) return error ? <Failed error={error} again={reload} /> : <Skeleton />;
  const name = nameOf(c);
  const about = [c.email !== name && c.email, c.since && t('Customer since {day}', { day: day(c.since) })];
  return (
    <>
      <div class="head">
        <div>
          <p class="trail">{all}</p>
          <h1 dir="auto">{name}</h1>
          <p>{about.filter(Boolean).join(' · ')}</p>
        </div>
      </div>
      <Answer customer={c} />
      <div class="two">
        <div>
          <h2 class="customer-total">{t('Passes')}</h2>
          <ul class="sheet" aria-label={t('Passes')}>
            {c.passes.map((h) => (
              <Fragment key={`${h.contract} ${h.token_id}`}>
                <PassLine holding={h} name={passName(h)} changed={reload} />
                {h.source === 'card' && <PaymentsFor contract={h.contract} token={h.token_id} changed={reload} />}
              </Fragment>
            ))}
          </ul>
          {c.pass_count > c.passes.length && (
            <p class="note up1">{t('and {n} more', { n: c.pass_count - c.passes.length })}</p>
          )}
          <History entries={c.history ?? []} />
          <Viewings customer={c} />
        </div>
        <div class="stack">
          {c.passes.some((h) => h.in_account) && <Account id={id} />}
          <Data customer={c} erased={reload} />
        </div>
      </div>
    </>
  );
}

/** One pass of a customer with its actions at hand, for another page. */
export function PassOf({ customer, contract, token }: Record<'customer' | 'contract' | 'token', string>): JSX.Element {
  const { data: c, error, reload } = useFollow(`/v1/customers/${encodeURIComponent(customer)}`, underWay);
  const passName = usePassNames(c?.passes ?? []);
  const holding = c?.passes.find((h) => same(h.contract, contract) && h.token_id === token);
  if (!holding) return <Fault error={error} />;
  return (
    <ul class="sheet up1" aria-label={t('Passes')}>
      <PassLine holding={holding} name={passName(holding)} changed={reload} startsOpen />
    </ul>
  );
}

interface PassLineProps {
  holding: Holding;
  name: string;
  changed: () => void;
  startsOpen?: boolean;
}

function PassLine({ holding: h, name, changed, startsOpen = false }: PassLineProps): JSX.Element {
  const [open, setOpen] = useState(startsOpen);
  const [ring, state] = stateOf(h, true);
  const source =
    h.source &&
    { gift: t('Gift'), sale: t('From a sale'), card: t('Paid by card'), link: h.order_id || t('Claim link') }[h.source];
  const facts = [source, h.since && day(h.since), t('No. {id}', { id: h.token_id }), keptIn(h)];
  const canChange = useMay('videos:write') && !!h.pass_name && (!!h.order_id || h.state !== 'ended');
  return (
    <li class="pass-line">
      <div>
        <a dir="auto" href={pageOf(h)}>
          {name}
        </a>
        <p class="note">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      <p>
        <Ring is={ring} /> {state}
      </p>
      <div class="buttons">
        {canChange && (
          <button
            type="button"
            class="plain flush"
            aria-expanded={open}
            aria-label={`${t('Manage')}: ${name}`}
            onClick={() => setOpen(!open)}
          >
            {t('Manage')}
          </button>
        )}
      </div>
      {h.detail && <p class="note">{sentence(h.detail)}</p>}
      {open && canChange && <Manage holding={h} changed={changed} />}
    </li>
  );
}

type Lines = Partial<Schemas['ListClaimLinksResponse'] & Schemas['ListPassHoldersResponse']>;

/** The line that the page of the pass has for this order or holder, with its actions. */
function Manage({ holding: h, changed }: { holding: Holding; changed: () => void }): JSX.Element {
  const pass = useLoad<Pass>(pathOf(h));
  const path = h.order_id
    ? `/v1/passes/${h.contract}/claim_links?q=${h.token_id}`
    : `${pathOf(h, '/holders')}&q=${h.token_id}`;
  const lines = useLoad<Lines>(path, 3_000);
  const link = lines.data?.claim_links?.find((l) => l.token_id === h.token_id);
  const holder = lines.data?.holders?.find((l) => l.token_id === h.token_id && same(l.wallet, h.wallet ?? ''));
  const reload = (): void => {
    lines.reload();
    changed();
  };
  const lasts = pass.data?.collection?.lasts_seconds ?? 0;
  return (
    <div class="customer-manage">
      {pass.data && (link || holder) && (
        <ul>
          {link && (
            <LinkLine
              contract={h.contract}
              lasts={lasts}
              sendsMail={!!pass.data.sends_mail}
              link={link}
              isReplaced={false}
              changed={reload}
            />
          )}
          {holder && <HolderLine pass={pass.data} holder={holder} changed={reload} />}
        </ul>
      )}
      <Fault error={pass.error ?? lines.error} />
    </div>
  );
}

function Viewings({ customer: { viewings = [] } }: { customer: Customer }): JSX.Element {
  return (
    <>
      <h2 class="customer-total">{t('Last watched')}</h2>
      <ul class="sheet" aria-label={t('Last watched')}>
        {viewings.map((v) => (
          <li key={v.video} class="pass-line">
            {v.title === undefined ? (
              <p class="soft">{t('A deleted video')}</p>
            ) : (
              <a dir="auto" href={to('video', v.video)}>
                {v.title}
              </a>
            )}
            <p>{moment(v.time)}</p>
          </li>
        ))}
        {viewings.length === 0 && <li class="pass-line soft">{t('Has not watched')}</li>}
      </ul>
    </>
  );
}

function Account({ id }: { id: string }): JSX.Element | null {
  const may = useMay('people:write');
  const [devices, setDevices] = useState<number>();
  const act = useAct();
  const signOut = async (): Promise<void> => {
    const path = `/v1/customers/${encodeURIComponent(id)}:signOut`;
    setDevices((await call<Schemas['SignOutCustomerResponse']>('POST', path)).devices);
  };
  if (!may) return null;

  return (
    <section class="panel" aria-label={t('Email account')}>
      <h2>{t('Email account')}</h2>
      <p class="note up1">
        {t('Whoever can read their email can sign in again. If their mailbox is stolen, replace their links.')}
      </p>
      <div class="up1">
        <ConfirmButton
          label={t('Sign out everywhere')}
          question={t('Sign this customer out on all devices? Their videos stop, and they need a new code.')}
          yes={t('Sign them out')}
          does={() => void act.run(signOut)}
        />
      </div>
      <p class="note up1" role="status">
        {devices !== undefined && t('{n} devices were signed out.', { n: devices })}
      </p>
      <Fault error={act.error} />
    </section>
  );
}

function Data({ customer: c, erased }: { customer: Customer; erased: () => void }): JSX.Element | null {
  const may = useMay('people:write');
  const act = useAct();
  const erase = async (): Promise<void> => {
    for (const wallet of c.wallets) await call('DELETE', `/v1/events?wallet=${wallet}`);
    for (const { contract, token_id } of c.passes.filter((h) => h.order_id && !h.wallet)) {
      await call('POST', `/v1/passes/${contract}/claim_links:erase`, { token_id });
    }
  };
  if (c.wallets.length === 0 && !may) return null;
  return (
    <section class="panel">
      <h2>{c.wallets.length > 0 ? t('Addresses on the blockchain') : t('Personal data')}</h2>
      {c.wallets.map((wallet) => (
        <div key={wallet} class="up1">
          <Copy text={wallet} of={t('Address')} />
          {c.displaced_wallets?.includes(wallet) && (
            <p class="note">
              {t(
                'This address, and what it has watched, may be somebody else’s: its link was replaced, or its pass recovered.',
              )}
            </p>
          )}
        </div>
      ))}
      {may && (
        <div class="up2">
          <ConfirmButton
            label={t('Erase their data')}
            question={t(
              'Erase the name, email address and viewing history of this customer? Their passes and links go on, and a member is still charged, but gets no reminders and cannot cancel with the form. This cannot be undone.',
            )}
            yes={t('Erase')}
            does={() => void act.run(erase).then(erased)}
          />
        </div>
      )}
      <Fault error={act.error} />
    </section>
  );
}
