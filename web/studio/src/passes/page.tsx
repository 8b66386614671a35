// The page of one pass.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { absent, call } from '../api';
import { sentence } from '../errors';
import { nameOf, useContracts } from '../gate/names';
import { t } from '../lang';
import { to } from '../route';
import { useMay } from '../signin/who';
import { ShopLink } from '../site/shop';
import { Copy, EmptyState, Failed, Fault, Notice, Skeleton } from '../ui/bits';
import { Choose } from '../ui/files';
import { useAct, useLoad } from '../use';
import { CardTroubles } from './cardorders';
import { EmailLogin } from './emaillogin';
import { Holders } from './holders';
import { Links } from './links';
import { about } from './list';
import { Recovery } from './mail';
import { Picture } from './parts';
import { type Pass, pageOf, pathOf, type Schemas } from './pass';
import { PaymentNotices, usePayments } from './payments';
import { Profile } from './profile';
import { NotCreated } from './retry';
import { Sales } from './sales';

const mostVideos = 10; // that are listed

export function PassPage({ id, part }: { id: string; part: string }): JSX.Element {
  const [, chain = '0', contract = '0'] = /^(\d+)-(0x[\da-f]{40})$/i.exec(id) ?? [];
  const at = { chain: Number(chain), contract };
  const { data: pass, error, reload } = useLoad<Pass>(pathOf(at), 3_000);
  const [found] = useContracts(pass && !pass.collection ? [at] : []);
  const allPayments = usePayments();
  const payments = allPayments.filter((p) => p.chain === at.chain);
  const seesPeople = useMay('sessions:read');
  if (!pass && (absent(error) || !at.chain)) {
    const back = (
      <a class="button main" href={to('passes')}>
        {t('All passes')}
      </a>
    );
    return <EmptyState sign="no" title={t('There is no such pass')} buttons={back} />;
  }
  if (!pass) return error ? <Failed error={error} again={reload} /> : <Skeleton />;
  const name = pass.collection?.name ?? nameOf(found, contract);
  const tabs = [
    { part: 'holders', title: t('Holders'), Part: Holders, shown: seesPeople },
    { part: 'links', title: t('Claim links'), Part: Links, shown: seesPeople && pass.collection },
    { part: 'sales', title: t('Sales'), Part: Sales, shown: true },
  ].filter((tab) => tab.shown);
  const now = tabs.find((tab) => tab.part === part) ?? tabs[0];
  return (
    <>
      <div class="head">
        <div>
          <p class="trail">
            <a href={to('passes')}>{t('All passes')}</a>
          </p>
          <h1 dir="auto">{name}</h1>
          {pass.collection?.state === 'failed' ? (
            <NotCreated collection={pass.collection} retried={reload} />
          ) : (
            <p>{about(pass.collection, pass.video_count)}</p>
          )}
        </div>
      </div>
      {pass.collection && <PaymentNotices chains={payments} />}
      {pass.collection && allPayments.length > 0 && payments.length === 0 && (
        <Notice sign="cut" bad title={t('Your site no longer uses the chain of this pass')}>
          {t('It cannot be given, sold or claimed until an owner adds chain {id} again.', { id: String(at.chain) })}
        </Notice>
      )}
      {pass.collection?.warning && (
        <Notice sign="idle" title={t('This pass is running out of room')}>
          {sentence(pass.collection.warning)}
        </Notice>
      )}
      {pass.collection && <CardTroubles contract={pass.contract} />}
      {seesPeople && pass.collection && <Kept pass={pass} />}
      <div class="two">
        <div>
          <nav class="series lower" aria-label={name}>
            {tabs.map((tab) => (
              <a key={tab.part} href={pageOf(pass, tab.part)} aria-current={tab === now || undefined}>
                {tab.title}
              </a>
            ))}
          </nav>
          {now && <now.Part pass={pass} changed={reload} />}
        </div>
        <div class="stack">
          <PictureChoice pass={pass} name={name} changed={reload} />
          {pass.collection?.profile && (
            <Profile contract={pass.contract} profile={pass.collection.profile} changed={reload} />
          )}
          <ShopLink
            path={pathOf(pass, '/offer')}
            note={t('If you sell this pass elsewhere, strangers are sent there from all its videos, also later ones.')}
          />
          {pass.collection && (
            <EmailLogin collection={pass.collection} sendsMail={!!pass.sends_mail} changed={reload} />
          )}
          {pass.sends_mail && pass.collection && <Recovery collection={pass.collection} changed={reload} />}
          <Videos pass={pass} />
        </div>
      </div>
    </>
  );
}

/** Tells the creator about cancelled orders whose pass still exists. */
function Kept({ pass }: { pass: Pass }): JSX.Element | null {
  const path = `/v1/passes/${pass.contract}/claim_links?state=kept&page_size=5`;
  const list = useLoad<Schemas['ListClaimLinksResponse']>(path, 5_000).data;
  if (!list?.counts.kept) return null;
  return (
    <Notice sign="cut" bad title={t('{n} passes of cancelled orders went to other wallets', { n: list.counts.kept })}>
      {t('Such a pass stays valid until you take it back under “Holders”. Search there for: {orders}', {
        orders: list.claim_links.map((o) => o.order_id || o.token_id).join(', '),
      })}
    </Notice>
  );
}

function PictureChoice({ pass, name, changed }: { pass: Pass; name: string; changed: () => void }): JSX.Element {
  const [round, setRound] = useState(Date.now()); // browsers keep a picture for as long as its address is the same
  const may = useMay('videos:write');
  const act = useAct();
  const path = `/v1/passes/${pass.contract}/picture`;
  const set = (file?: File): void =>
    void act.run(async () => {
      await (file ? call('PUT', pathOf(pass, '/picture'), file) : call('DELETE', path));
      setRound(Date.now());
      changed();
    });
  return (
    <section class="panel" aria-label={t('Picture')} aria-busy={act.busy}>
      <Picture name={name} src={pass.has_picture && `${path}?${round}`} />
      {may && (
        <p class="buttons up2">
          <Choose accept="image/*" chosen={([file]) => file && set(file)}>
            {t('Choose a picture')}
          </Choose>
          {pass.has_picture && (
            <button type="button" class="plain" onClick={() => set()}>
              {t('Remove')}
            </button>
          )}
        </p>
      )}
      <Fault error={act.error} />
      <div class="up2">
        <Copy text={pass.contract} of={t('Address of the pass')} />
      </div>
    </section>
  );
}

function Videos({ pass: { videos, video_count } }: { pass: Pass }): JSX.Element {
  const shown = videos.slice(0, mostVideos);
  return (
    <section class="panel">
      <h2>{t('Videos')}</h2>
      {video_count === 0 && (
        <p class="note up1">{t('None yet. Open a video, and choose this pass under “Who may watch”.')}</p>
      )}
      <ul>
        {shown.map((v) => (
          <li key={v.id} class="up1">
            <a dir="auto" href={to('video', v.id)}>
              {v.title}
            </a>
            {!v.checks_expiry && <p class="note">{t('Expired passes open it too.')}</p>}
          </li>
        ))}
      </ul>
      {video_count > mostVideos && <p class="note up1">{t('and {n} more', { n: video_count - mostVideos })}</p>}
    </section>
  );
}
