// What members and keys have created, and what remains of it after they lose access.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { absent, call } from '../api';
import { ConfirmButton, Copy, Fault } from '../ui/bits';
import { list, relative } from '../format';
import { t } from '../lang';
import { useAct, useLoad } from '../use';

export interface Grant {
  kind: string;
  id: string;
  name?: string;
  created_by?: string;
  creator_name?: string;
  creator_status?: 'ended';
  expires_at?: string;
  payee?: string;
  paused?: boolean;
  suspended?: boolean;
}

interface Page {
  grants: Grant[];
  next_page_token?: string;
}

/** A member or a key. */
export interface Maker {
  /** As in the audit log, such as member:ID. */
  actor: string;
  name: string;
}

function kindName(kind: string): string {
  switch (kind) {
    case 'member':
      return t('Member');
    case 'invitation':
      return t('Invitation');
    case 'key':
      return t('API key');
    case 'webhook':
      return t('Webhook');
    case 'alert_address':
      return t('Address for alerts');
    case 'login_link':
      return t('Sign-in link');
    case 'recovery_link':
      return t('Recovery link');
    case 'recovered_passkey':
      return t('Sign-in from a recovery link');
    case 'studio_session':
      return t('Studio session');
    case 'upload_link':
      return t('Upload link');
    case 'claim_link':
      return t('Claim link');
    case 'stream_key':
      return t('Stream key');
    case 'preview':
      return t('Preview');
    case 'node':
      return t('Node');
    case 'node_invitation':
      return t('Node invitation');
    case 'viewer_session':
      return t('Viewer session');
    case 'sale':
      return t('Sale');
    case 'royalty':
      return t('Royalty');
    case 'offer_link':
      return t('Link to another shop');
    case 'stripe_account':
      return t('Stripe account');
  }
  return kind;
}

const temporary = 'login_link,node_invitation,preview,recovery_link,stream_key,studio_session,upload_link';

const money = 'offer_link,royalty,sale,stripe_account';

/** The kinds that are suspended when their creator leaves. */
const adoptable = 'alert_address,key,webhook';

const directsMoney = (g: Grant): boolean => money.split(',').includes(g.kind);

function revokeQuestion(kind: string): string {
  switch (kind) {
    case 'recovered_passkey':
      return t('Revoke it? This person is signed out, and may need a new recovery link.');
    case 'sale':
      return t('End this sale for good? Buyers keep their passes.');
    case 'royalty':
      return t('Remove the royalty and the owner of this pass?');
    case 'offer_link':
      return t('Remove this link from all videos, series and passes?');
    case 'stripe_account':
      return t('Pause all checkouts until an owner confirms the account? Renewals and refunds continue.');
  }
  return t('Revoke it? It stops working at once.');
}

function revokeAllQuestion(grants: Grant[], hasClaimLinks: boolean): string {
  const has = (...kinds: string[]): boolean => grants.some((g) => kinds.includes(g.kind));
  const recovered = grants.filter((g) => g.kind === 'recovered_passkey').map((g) => g.name);
  const sentences = [
    has('member', 'node') ? t('Revoke all but members and nodes?') : t('Revoke everything in this list?'),
    recovered.length > 0 && t('This signs out {names}, who may need a new recovery link from you.', { names: recovered.join(', ') }),
    has('key', 'webhook') && t('Programs that use these keys or webhooks stop working.'),
    hasClaimLinks && t('Customers’ unused claim links end too, so do this only after a theft.'),
    has('sale', 'royalty', 'offer_link') && t('Sales, royalties and links end for good, so confirm first those that you want to keep.'),
    has('stripe_account') && t('Nobody can buy by card until an owner confirms the Stripe account.'),
  ];
  return sentences.filter(Boolean).join(' ');
}

/** Members and nodes are removed where they are listed. */
const revocable = (g: Grant): boolean => g.kind !== 'member' && g.kind !== 'node' && !g.paused;

/** Loads grants, again whenever `version` changes. */
export function useGrants(query: string, version: unknown, size = 200): { page: Page | undefined; error: unknown } {
  const { data, error, reload } = useLoad<Page>(`/v1/grants?page_size=${size}&${query}`);
  const [first] = useState(version);
  useEffect(() => {
    if (version !== first) reload();
  }, [version, first, reload]);
  // The origin forgets those who left long ago, once their last grant has ended.
  return absent(error) ? { page: { grants: [] }, error: undefined } : { page: data, error };
}

const creatorName = (g: Grant): string => (g.created_by === 'admin' ? t('the admin token') : g.creator_name || (g.created_by ?? ''));

function Creator({ of: g }: { of: Grant }): JSX.Element | null {
  if (!g.created_by) return directsMoney(g) ? <p class="note stop">{t('Its creator is unknown: check where the money goes.')}</p> : null;
  const name = creatorName(g);
  if (g.creator_status !== 'ended') return <p class="note">{t('Created by {name}', { name })}</p>;
  return <p class="note stop">{g.created_by.startsWith('key:') ? t('Created by {name}, a key that has ended', { name }) : t('Created by {name}, who was removed', { name })}</p>;
}

const nameOf = (g: Grant): string => (g.kind === 'node' || g.kind === 'alert_address' ? g.id : (g.name ?? ''));

/** Says that a grant is suspended, and lets an owner take over one that somebody else has created. */
function Adoption({ of: g, may, actor, adopted }: Shared & { of: Grant }): JSX.Element | null {
  const act = useAct();
  if (!adoptable.split(',').includes(g.kind)) return null;

  const adopt = async (): Promise<void> => {
    const { secret } = await call<{ secret?: string }>('POST', `/v1/grants/${g.kind}/${encodeURIComponent(g.id)}:adopt`);
    adopted({ name: nameOf(g), secret });
  };
  const question =
    g.kind === 'alert_address'
      ? t('Should {name} get alerts? You then count as its creator.', { name: g.id })
      : t('Adopt “{name}”? It gets a new secret, and the old one stops working at once.', { name: nameOf(g) });
  return (
    <>
      {g.suspended && <p class="note stop">{t('Suspended until an owner adopts it.')}</p>}
      {may && g.created_by !== actor && g.created_by !== 'admin' && (
        <ConfirmButton class="plain flush" label={t('Adopt')} question={question} yes={t('Adopt')} does={() => void act.run(adopt)} />
      )}
      <Fault error={act.error} />
    </>
  );
}

/** An adopted grant. An address has no secret. */
export interface Adopted {
  name: string;
  secret: string | undefined;
}

/** Shows a new secret. It takes the focus, because the entry that was adopted may be far down the page. */
export function NewSecret({ name, secret }: Adopted): JSX.Element | null {
  const notice = useRef<HTMLDivElement>(null);
  useEffect(() => notice.current?.focus(), [secret]);
  if (!secret) return null;

  return (
    <div class="notice lower" role="status" tabIndex={-1} ref={notice}>
      <div>
        <b>{t('The new secret for “{name}”', { name })}</b>
        <p>{t('Copy it into your program now: it is shown only once.')}</p>
        <Copy main text={secret} of={name} />
      </div>
    </div>
  );
}

/** Lists what the removal of a member will suspend. */
export function WillBeSuspended({ actor }: Maker): JSX.Element {
  const { page, error } = useGrants(`kind=${adoptable}&created_by=${encodeURIComponent(actor)}`, 0);
  const names = page?.grants.map((g) => `${kindName(g.kind)} “${nameOf(g)}”`) ?? [];
  return (
    <>
      {names.length > 0 && <span>{t('Suspended until an owner adopts them: {names}.', { names: list(names) })}</span>}
      <Fault error={error} />
    </>
  );
}

/** Returns a function that shows who created a key or webhook of `entries`. `show` opens what remains of a creator who has left. */
export function useCreators(kind: 'key' | 'webhook', entries: unknown, show: (maker: Maker) => void, shared: Shared): (id: string) => JSX.Element | undefined {
  const { page } = useGrants(`kind=${kind}`, entries);
  return (id) => {
    const g = page?.grants.find((each) => each.id === id);
    return g && (
      <>
        <Creator of={g} />
        <Adoption of={g} {...shared} />
        {g.creator_status === 'ended' && <p><button type="button" class="plain flush" onClick={() => show({ actor: g.created_by ?? '', name: creatorName(g) })}>{t('Show what they created')}</button></p>}
      </>
    );
  };
}

interface Shared {
  may: boolean;
  /** Grows with each change on the page. */
  version: number;
  /** Who is signed in, as in the audit log. */
  actor: string;
  changed: () => void;
  adopted: (grant: Adopted) => void;
}

function Rows({ page, ...shared }: Shared & { page: Page }): JSX.Element {
  const { may, actor, changed } = shared;
  const act = useAct();
  const revoke = (g: Grant): void => void act.run(() => call('DELETE', `/v1/grants/${g.kind}/${encodeURIComponent(g.id)}`)).then(changed);
  const confirm = (g: Grant): void => void act.run(() => call('POST', `/v1/grants/${g.kind}/${g.id}:confirm`)).then(changed);
  const needsConfirming = (g: Grant): boolean => g.paused || g.created_by !== actor;
  return (
    <>
      <Fault error={act.error} />
      <div class="sheet">
        {page.grants.map((g) => (
          <article class="entry" key={`${g.kind} ${g.id}`}>
            <div>
              <h3>{kindName(g.kind)}{nameOf(g) && <span class="soft"> {nameOf(g)}</span>}</h3>
              {directsMoney(g) && <p class="payee">{g.payee ?? g.id}</p>}
              <Creator of={g} />
              <Adoption of={g} {...shared} />
              {g.paused && <p class="note stop">{t('Checkouts are paused. Renewals still go to this account.')}</p>}
            </div>
            {may && directsMoney(g) && needsConfirming(g) ? (
              <ConfirmButton class="plain" label={t('Confirm')} question={t('Is this where the money should go? You then count as its creator.')}
                yes={t('Confirm')} does={() => confirm(g)} />
            ) : (
              <p>{g.expires_at && t('Expires {when}', { when: relative(g.expires_at) })}</p>
            )}
            {may && revocable(g) && (
              <ConfirmButton class="plain" label={t('Revoke')} question={revokeQuestion(g.kind)} yes={t('Revoke')} does={() => revoke(g)} />
            )}
          </article>
        ))}
      </div>
      {page.next_page_token && <p class="note">{t('There are more. The command “streamgate grant list” shows all.')}</p>}
    </>
  );
}

/** Says how many claim links were revoked, and sends new ones on request. */
function RevokedLinks({ actor, n }: { actor: string; n: number }): JSX.Element {
  const [sent, setSent] = useState<{ links: number; emails: number }>();
  const act = useAct();
  const reissue = (): void => void act.run(async () => setSent(await call('POST', '/v1/claim_links:reissue', { created_by: actor })));
  if (sent) return <p>{t('New links: {links}. Sent by email: {emails}. Copy the others from the page of their pass.', sent)}</p>;

  return (
    <div>
      <p>{t('Claim links that have ended: {n}. Cancel any order that a thief made on the page of its pass, and then send new links.', { n })}</p>
      <button type="button" disabled={act.busy} onClick={reissue}>{t('Send new links')}</button>
      <Fault error={act.error} />
    </div>
  );
}

/** What remains of the things that a member or key created, with one step to revoke it. */
export function CreatedBy({ maker, close, ...shared }: Shared & { maker: Maker; close: () => void }): JSX.Element {
  const kinds = `invitation,member,node,recovered_passkey,viewer_session,${adoptable},${temporary},${money}`;
  const { page, error } = useGrants(`kind=${kinds}&created_by=${encodeURIComponent(maker.actor)}`, shared.version);
  // Linked wallets and claim links can be many, so they are only mentioned.
  const links = useGrants(`kind=viewer_link&created_by=${encodeURIComponent(maker.actor)}`, shared.version, 1);
  const linked = links.page?.grants.length;
  const claims = useGrants(`kind=claim_link&created_by=${encodeURIComponent(maker.actor)}`, shared.version, 1);
  const hasClaimLinks = Boolean(claims.page?.grants.length);
  const [endedLinks, setEndedLinks] = useState(0);
  const act = useAct();
  const revokeAll = (): void => void act.run(async () => {
    const ended = await call<{ ended_claim_links: number }>('POST', '/v1/grants:revoke', { created_by: maker.actor });
    setEndedLinks(ended.ended_claim_links);
  }).then(shared.changed);
  const isEmpty = page?.grants.length === 0 && linked === 0 && !hasClaimLinks;
  return (
    <div class="panel lower stack" role="status">
      <b>{isEmpty ? t('Nothing that {name} created still gives access.', { name: maker.name }) : t('Created by {name}', { name: maker.name })}</b>
      {page && page.grants.length > 0 && <Rows page={page} {...shared} />}
      {Boolean(linked) && <p>{t('Wallets that viewers linked on your site stay linked, because the viewers signed for them. This command lists them:')} <code>streamgate grant list --kind viewer_link --created-by {maker.actor}</code></p>}
      {hasClaimLinks && <p>{t('Unused claim links belong to their orders, and keep working.')}</p>}
      {endedLinks > 0 && <RevokedLinks actor={maker.actor} n={endedLinks} />}
      <div class="buttons">
        {shared.may && page && (hasClaimLinks || page.grants.some(revocable)) && (
          <ConfirmButton label={t('Revoke all')} question={revokeAllQuestion(page.grants, hasClaimLinks)} yes={t('Revoke all')} does={revokeAll} />
        )}
        <button type="button" class="plain" onClick={close}>{t('Close')}</button>
      </div>
      <Fault error={act.error ?? error ?? links.error ?? claims.error} />
    </div>
  );
}

/** The section with everything that directs money. */
export function MoneyGrants(shared: Shared): JSX.Element {
  const { page, error } = useGrants(`kind=${money}`, shared.version);
  return (
    <section class="topic" aria-label={t('Where money goes')}>
      <div>
        <h2>{t('Where money goes')}</h2>
        <p class="note">{t('These continue when their creator leaves, until you revoke them.')}</p>
      </div>
      <div>
        <Fault error={error} />
        {page && (page.grants.length === 0 ? <p class="soft">{t('Nothing is on sale.')}</p> : <Rows page={page} {...shared} />)}
      </div>
    </section>
  );
}

/** The section with the grants that have no section of their own. */
export function LinksAndSessions(shared: Shared): JSX.Element {
  const { page, error } = useGrants(`kind=${temporary}`, shared.version);
  return (
    <section class="topic">
      <div><h2>{t('Links and sessions')}</h2><p class="note">{t('They end when they expire, or when whoever created them loses access.')}</p></div>
      <div>
        <Fault error={error} />
        {page && (page.grants.length === 0 ? <p class="soft">{t('There are none.')}</p> : <Rows page={page} {...shared} />)}
      </div>
    </section>
  );
}
