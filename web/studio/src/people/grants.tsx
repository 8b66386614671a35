// What members and keys have created, and what remains of it after they lose access.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { call } from '../api';
import { ConfirmButton, Fault } from '../bits';
import { relative } from '../format';
import { t } from '../lang';
import { useAct, useLoad } from '../use';

interface Grant {
  kind: string;
  id: string;
  name?: string;
  created_by?: string;
  expires_at?: string;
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
    case 'login_link':
      return t('Sign-in link');
    case 'studio_session':
      return t('Studio session');
    case 'upload_link':
      return t('Upload link');
    case 'preview':
      return t('Preview');
    case 'node':
      return t('Node');
    case 'node_invitation':
      return t('Node invitation');
    case 'viewer_session':
      return t('Viewer session');
  }
  return kind;
}

const temporary = 'login_link,node_invitation,preview,studio_session,upload_link';

/** Members and nodes are removed where they are listed. */
const revocable = (g: Grant): boolean => g.kind !== 'member' && g.kind !== 'node';

/** Loads grants, again whenever `version` changes. */
function useGrants(query: string, version: number): { page: Page | undefined; error: unknown } {
  const { data, error, reload } = useLoad<Page>(`/v1/grants?page_size=200&${query}`);
  const [first] = useState(version);
  useEffect(() => {
    if (version !== first) reload();
  }, [version, first, reload]);
  return { page: data, error };
}

interface Shared {
  may: boolean;
  /** Grows with each change on the page. */
  version: number;
  changed: () => void;
  /** The name of a member or key, if the page knows it. */
  nameOf: (actor: string) => string | undefined;
}

function Rows({ page, may, changed, nameOf }: Shared & { page: Page }): JSX.Element {
  const act = useAct();
  const revoke = (g: Grant): void => void act.run(() => call('DELETE', `/v1/grants/${g.kind}/${encodeURIComponent(g.id)}`)).then(changed);
  return (
    <>
      <Fault error={act.error} />
      <div class="sheet">
        {page.grants.map((g) => (
          <article class="entry" key={`${g.kind} ${g.id}`}>
            <div>
              <h3>{kindName(g.kind)}{(g.kind === 'node' || g.name) && <span class="soft"> {g.kind === 'node' ? g.id : g.name}</span>}</h3>
              {g.created_by && <p class="note">{t('Created by {name}', { name: nameOf(g.created_by) ?? g.created_by })}</p>}
            </div>
            <p>{g.expires_at && t('Expires {when}', { when: relative(g.expires_at) })}</p>
            {may && revocable(g) && <ConfirmButton class="plain" label={t('Revoke')} question={t('Revoke it? It stops working at once.')} yes={t('Revoke')} does={() => revoke(g)} />}
          </article>
        ))}
      </div>
      {page.next_page_token && <p class="note">{t('There are more. The command “streamgate grant list” shows all.')}</p>}
    </>
  );
}

/** What still works of the things that a member or key created, with one step to revoke it. */
export function CreatedBy({ maker, close, ...shared }: Shared & { maker: Maker; close: () => void }): JSX.Element {
  const { page, error } = useGrants(`kind=invitation,key,member,node,viewer_session,webhook,${temporary}&created_by=${encodeURIComponent(maker.actor)}`, shared.version);
  const act = useAct();
  const revokeAll = (): void => void act.run(() => call('POST', '/v1/grants:revoke', { created_by: maker.actor })).then(shared.changed);
  return (
    <div class="panel lower stack" role="status">
      <b>{page?.grants.length === 0 ? t('Nothing that {name} created still gives access.', { name: maker.name }) : t('Created by {name} and still working', { name: maker.name })}</b>
      {page && page.grants.length > 0 && <Rows page={page} {...shared} />}
      <div class="buttons">
        {shared.may && page?.grants.some(revocable) && <ConfirmButton label={t('Revoke all')} question={t('Revoke all but members and nodes? Programs that use these keys or webhooks stop working.')} yes={t('Revoke all')} does={revokeAll} />}
        <button type="button" class="plain" onClick={close}>{t('Close')}</button>
      </div>
      <Fault error={act.error ?? error} />
    </div>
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
