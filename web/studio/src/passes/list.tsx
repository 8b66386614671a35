// The page "Passes": those that were made here, and the other contracts that rules name.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { sentence } from '../errors';
import { nameOf, useContracts } from '../gate/names';
import { t } from '../lang';
import { go } from '../route';
import { SetupLink } from '../setup/link';
import { useIsOwner, useMay } from '../signin/who';
import { Failed, Fault, Skeleton } from '../ui/bits';
import { useAct, useLoad } from '../use';
import { CardTroubles } from './cardorders';
import { ChainChoice } from './chainchoice';
import { CustodyNote, useNewEmailLogin } from './emaillogin';
import { PassFigures } from './figures';
import { Field, Picture, submit, useFollow } from './parts';
import { type Collection, type Pass, type PassAt, pageOf, pathOf, type Schemas, same } from './pass';
import { PaymentFigures, PaymentNotices, usePayments } from './payments';
import { NotCreated } from './retry';
import { span, Validity } from './validity';

/** A deployment with a detail is delayed, perhaps until tomorrow. */
const nearlyDeployed = (c: Collection): boolean => (c.state === 'waiting' || c.state === 'sent') && !c.detail;

type Customers = Pick<Schemas['ListCustomersResponse'], 'passes' | 'complete'>;
const customersPath = '/v1/customers?page_size=1&fields=id';

function NoSponsor(): JSX.Element {
  const advice = useIsOwner()
    ? t('To create passes here, your site needs a chain and a paying account.')
    : t('To create passes here, ask the operator to sponsor them.');
  return (
    <p class="note lower">
      {advice} <SetupLink />
    </p>
  );
}

export function PassList(): JSX.Element {
  const [token, setToken] = useState('');
  const list = useFollow<Schemas['ListPassesResponse']>(`/v1/passes?page_token=${token}`, (page) =>
    page.passes.some(nearlyDeployed),
  );
  const used = useLoad<{ contracts: PassAt[] }>('/v1/contracts?fields=chain,contract').data?.contracts ?? [];
  const found = useContracts(used);
  const payments = usePayments();
  const [making, setMaking] = useState(false);
  const may = useMay('videos:write');
  const customers = useFollow<Customers>(useMay('sessions:read') ? customersPath : null, (c) => !c.complete).data;
  const countsOf = (p: PassAt): RowProps['counts'] =>
    customers && (customers.passes.find((c) => c.chain === p.chain && same(c.contract, p.contract))?.counts ?? {});
  if (!list.data) return list.error ? <Failed error={list.error} again={list.reload} /> : <Skeleton />;
  const { passes, chains, next_page_token: next } = list.data;
  const others = found.flatMap((f) =>
    !next && f?.kind === 'erc721' && !passes.some((p) => same(p.contract, f.address)) ? [f] : [],
  );
  return (
    <>
      <div class="head">
        <div>
          <h1>{t('Passes')}</h1>
          <p>{t('A pass opens your videos. Give it to people, send them a link for it, or sell it.')}</p>
        </div>
        {may && chains.length > 0 && !making && (
          <button type="button" class="main" onClick={() => setMaking(true)}>
            {t('New pass')}
          </button>
        )}
      </div>
      <PaymentNotices chains={payments} />
      <CardTroubles />
      {making && <Create close={() => setMaking(false)} />}
      {chains.length === 0 && <NoSponsor />}
      <div class="sheet">
        {passes.map((p) => (
          <Row key={p.contract} at={p} name={p.name} collection={p} counts={countsOf(p)} changed={list.reload} />
        ))}
        {others.map((f) => (
          <Row
            key={`${f.chain} ${f.address}`}
            at={{ chain: f.chain, contract: f.address }}
            name={nameOf(f, f.address)}
            counts={countsOf({ chain: f.chain, contract: f.address })}
            changed={list.reload}
          />
        ))}
        {passes.length + others.length === 0 && <p class="pass-line soft">{t('There are no passes yet.')}</p>}
      </div>
      {(next || token) && (
        <p class="up2">
          <button type="button" onClick={() => setToken(next ?? '')}>
            {next ? t('Older passes') : t('Newest passes')}
          </button>
        </p>
      )}
      {payments.map((status) => (
        <PaymentFigures key={status.chain} status={status} named={payments.length > 1} />
      ))}
    </>
  );
}

/** The terms of a pass, or why it does not exist yet. */
export function about(c: Collection | undefined, videoCount: number): string {
  const videos = t('Opens {n} videos', { n: videoCount });
  if (!c) return `${videos} · ${t('Created outside the studio')}`;
  if (c.state !== 'done') return c.detail ? sentence(c.detail) : t('Being written to the blockchain');
  const left = c.supply && t('{left} of {supply} available', { left: c.left ?? 0, supply: c.supply });
  const valid = c.lasts_seconds && t('Valid for {span}', { span: span(c.lasts_seconds) });
  return [videos, valid, left].filter(Boolean).join(' · ');
}

interface RowProps {
  at: PassAt;
  name: string;
  /** Missing for a contract from outside the studio. */
  collection?: Collection;
  counts: Record<string, number> | undefined;
  changed: () => void;
}

function Row({ at, name, collection, counts, changed }: RowProps): JSX.Element {
  const pass = useLoad<Pass>(`${pathOf(at)}&fields=has_picture,video_count`).data;
  return (
    <div class="row pass-row">
      <Picture name={name} src={pass?.has_picture && `/v1/passes/${at.contract}/picture`} />
      <div>
        <h2>
          <a dir="auto" href={pageOf(at)}>
            {name}
          </a>
        </h2>
        {collection?.state === 'failed' ? (
          <NotCreated collection={collection} retried={changed} />
        ) : (
          <p class="note">{pass && about(collection, pass.video_count)}</p>
        )}
      </div>
      {(!collection || collection.state === 'done') && (
        <PassFigures pass={at} name={name} counts={counts} isOwn={!!collection} />
      )}
    </div>
  );
}

function Create({ close }: { close: () => void }): JSX.Element {
  const [name, setName] = useState('');
  const [supply, setSupply] = useState('');
  const [lasts, setLasts] = useState(0);
  const [chain, setChain] = useState<number>();
  const emailLogin = useNewEmailLogin();
  const act = useAct();
  const create = async (): Promise<void> => {
    const wanted = { name, supply: Number(supply), lasts_seconds: lasts, chain, email_login: emailLogin };
    go(pageOf(await call<Collection>('POST', '/v1/passes', wanted)));
  };
  return (
    <form class="panel pass-form lower" aria-label={t('New pass')} onSubmit={submit(() => act.run(create))}>
      <Field label={t('What is it called?')} value={name} set={setName} required maxLength={60} />
      <Field
        label={t('How many can there be?')}
        value={supply}
        set={setSupply}
        max={100_000}
        note={t('Optional. Up to 100,000.')}
      />
      <Validity seconds={lasts} set={setLasts} />
      <ChainChoice chain={chain} set={setChain} />
      {emailLogin && <CustodyNote />}
      <p class="buttons">
        <button type="submit" class="main" disabled={act.busy}>
          {t('Create pass')}
        </button>
        <button type="button" onClick={close}>
          {t('Cancel')}
        </button>
      </p>
      <Fault error={act.error} />
    </form>
  );
}
