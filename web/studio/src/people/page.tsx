// Who and what may change something here.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call } from '../api';
import { Skeleton, Copy, Failed, Fault, Confirm, ConfirmButton } from '../ui/bits';
import { relative } from '../format';
import { t } from '../lang';
import { type Adopted, CreatedBy, LinksAndSessions, type Maker, MoneyGrants, NewSecret, useCreators, WillBeSuspended } from './grants';
import { type Key, Keys } from './keys';
import { useLeftBehind } from './leftbehind';
import { Recovery } from './recovery';
import { type Hook, Webhooks } from './webhooks';
import { Vouching } from '../setup/vouching';
import type { Me } from '../types';
import { useAct, useLoad } from '../use';
import { type Provider, useProvider } from '../signin/sso';
import { useMay } from '../signin/who';

interface Member {
  id: string;
  name: string;
  wallet: string;
  role: string;
  passkeys?: number;
  sso?: 'linked' | 'other_provider';
  sso_account?: string;
  last_seen_at?: string | null;
}

interface Invitation {
  id: string;
  name: string;
  role: string;
  url?: string;
  expires_at: string;
}

type Section = 'people' | 'keys' | 'webhooks';

const roles = ['owner', 'editor', 'analyst', 'operator'];

/** A role, and what one may do with it. */
function roleName(role: string): string {
  switch (role) {
    case 'owner':
      return t('Owner: everything');
    case 'editor':
      return t('Editor: videos');
    case 'analyst':
      return t('Analyst: view only');
    case 'operator':
      return t('Operator: regions');
  }
  return role;
}

const removalQuestion = (name: string): string =>
  t('Remove {name}? They lose access at once, also through their keys and webhooks. Sales and customers’ links keep working.', { name });

function roleQuestion(name: string, role: string): string {
  if (role === 'owner') return t('Make {name} an owner? Owners can do everything, including removing you.', { name });
  return t('Change the role of {name} to “{role}”? Their keys, webhooks, invitations and links are limited to what this role may do.', { name, role: roleName(role) });
}

/** How a member signs in. Those without a wallet have the zero address. */
function waysOf({ wallet, passkeys, sso, sso_account: account }: Member, provider: Provider | undefined): string {
  if (sso === 'linked') return t('Single sign-on as {account}', { account: account ?? '' });
  if (sso || provider?.required) return t('Needs a recovery link to sign in');

  const ways = [!/^0x0+$/.test(wallet) && short(wallet), passkeys && t('{n} passkeys', { n: passkeys })];
  const own = ways.filter(Boolean).join(', ');
  if (!own) return t('Needs a recovery link to sign in');
  return provider ? t('{ways}, without single sign-on', { ways: own }) : own;
}

const whenDisabled = ({ name }: Provider): string =>
  t(
    'Whoever is disabled at {name} is signed out within eight hours. Their keys, invitations and other grants keep working until you remove them here.',
    { name },
  );

/** The page "People". */
export function People({ me }: { me: Me }): JSX.Element {
  const members = useLoad<{ members: Member[] }>('/v1/members');
  const invitations = useLoad<{ invitations: Invitation[] }>('/v1/invitations');
  const keys = useLoad<{ keys: Key[] }>('/v1/keys');
  const hooks = useLoad<{ webhooks: Hook[] }>('/v1/webhooks');
  const [version, setVersion] = useState(0);
  const [maker, setMaker] = useState<Maker>(); // whose grants are shown
  const [section, setSection] = useState<Section>('people'); // and where
  const may = useMay('people:write');
  const act = useAct();
  const [role, setRole] = useState<{ of: string; to: string }>(); // chosen, but not confirmed yet
  const show = (at: Section) => (of: Maker): void => {
    setMaker(of);
    setSection(at);
  };
  const [adoption, setAdoption] = useState<Adopted>();
  const [leaving, setLeaving] = useState<string>(); // the member whose removal is not confirmed yet
  const provider = useProvider();
  const leftBehind = useLeftBehind(keys.data);
  // A removal or demotion can change every list of the page.
  const changed = (): void => {
    for (const list of [members, invitations, keys, hooks]) list.reload();
    setVersion((n) => n + 1);
  };
  const change = (method: string, path: string, body?: unknown, of?: Maker): void => void act.run(async () => {
    await call(method, path, body);
    if (of) show('people')(of);
  }).then(changed);
  const makerOf = (m: Member): Maker => ({ actor: `member:${m.id}`, name: m.name || short(m.wallet) });
  const adopted = (grant: Adopted): void => {
    setAdoption(grant);
    changed();
  };
  const shared = { may, version, changed, adopted, actor: me.id ? `member:${me.id}` : 'admin' };
  const keyCreator = useCreators('key', keys.data, show('keys'), shared);
  const hookCreator = useCreators('webhook', hooks.data, show('webhooks'), shared);
  if (members.error && !members.data) return <Failed error={members.error} again={members.reload} />;
  const created = (at: Section): JSX.Element | undefined => (maker && at === section ? <CreatedBy key={maker.actor} maker={maker} close={() => setMaker(undefined)} {...shared} /> : undefined);
  return (
    <>
      <div class="head"><div><h1>{t('People and programs')}</h1><p>{t('Who may do what in this studio. Viewers are not here: their pass is their key.')}</p></div></div>
      {adoption && <NewSecret {...adoption} />}
      <section class="topic">
        <div>
          <h2>{t('People')}</h2>
          <p class="note">{t('Every change in the studio carries the name of who made it.')}</p>
          {provider && <p class="note up1">{whenDisabled(provider)}</p>}
        </div>
        <div>
          {may && <Invite provider={provider} invited={changed} />}
          <Fault error={act.error} />
          {created('people')}
          {!members.data ? <Skeleton rows={2} /> : (
            <div class="sheet">
              {members.data.members.map((m) => (
                <article class="entry" key={m.id}>
                  <div>
                    <h3>{m.name || short(m.wallet)} {m.id === me.id && <span class="soft">{t('(you)')}</span>}</h3>
                    <p class="note">
                      {waysOf(m, provider)}
                      {m.last_seen_at && `, ${t('last here {when}', { when: relative(m.last_seen_at) })}`}
                    </p>
                    {m.sso && leftBehind(m.id)}
                    <button type="button" class="plain flush" onClick={() => show('people')(makerOf(m))}>{t('Show what they created')}</button>
                  </div>
                  {may && m.id !== me.id
                    ? <select aria-label={t('Role of {name}', { name: m.name || short(m.wallet) })} value={role?.of === m.id ? role.to : m.role} onChange={(e) => setRole({ of: m.id, to: e.currentTarget.value })}>{roles.map((r) => <option key={r} value={r}>{roleName(r)}</option>)}</select>
                    : <p>{roleName(m.role)}</p>}
                  {may && m.id !== me.id && leaving !== m.id && <button type="button" class="plain" onClick={() => setLeaving(m.id)}>{t('Remove')}</button>}
                  {leaving === m.id && (
                    <Confirm question={removalQuestion(makerOf(m).name)} yes={t('Remove')} close={() => setLeaving(undefined)}
                      does={() => change('DELETE', `/v1/members/${m.id}`, undefined, makerOf(m))}>
                      <WillBeSuspended {...makerOf(m)} />
                    </Confirm>
                  )}
                  {may && m.id !== me.id && <div class="recovery"><Recovery id={m.id} name={m.name} usesSSO={!!m.sso || !!provider?.required} changed={changed} /></div>}
                  {role?.of === m.id && role.to === 'owner' && m.role !== 'owner' && <Vouching />}
                  {role?.of === m.id && role.to !== m.role && <Confirm question={roleQuestion(makerOf(m).name, role.to)} yes={t('Change role')} close={() => setRole(undefined)} does={() => change('PATCH', `/v1/members/${m.id}`, { role: role.to }, role.to === 'owner' ? undefined : makerOf(m))} />}
                </article>
              ))}
              {invitations.data?.invitations.map((i) => (
                <article class="entry" key={i.id}>
                  <div><h3>{i.name}</h3><p class="note">{t('Invited, has not answered. The link expires {when}.', { when: relative(i.expires_at) })}</p></div>
                  <p>{roleName(i.role)}</p>
                  {may && (
                    <ConfirmButton class="plain" label={t('Revoke')} question={t('Revoke the invitation? Its link stops working.')}
                      yes={t('Revoke')} does={() => change('DELETE', `/v1/invitations/${i.id}`)} />
                  )}
                </article>
              ))}
              {members.data.members.length + (invitations.data?.invitations.length ?? 0) === 0 && <p class="entry soft">{t('Nobody yet. Invite yourself first, to sign in with a passkey or your wallet.')}</p>}
            </div>
          )}
        </div>
      </section>
      <MoneyGrants {...shared} />
      <Keys may={may} keys={keys} creator={keyCreator} ended={(key) => { show('keys')(key); changed(); }}>{created('keys')}</Keys>
      <Webhooks may={may} hooks={hooks} creator={hookCreator}>{created('webhooks')}</Webhooks>
      <LinksAndSessions {...shared} />
    </>
  );
}

function howToJoin(provider: Provider | undefined): string {
  if (!provider) return t('They create a passkey, or use their own wallet.');
  const { name, required } = provider;
  return required ? t('They use their account at {name}.', { name }) : t('They use their account at {name}, a passkey or a wallet.', { name });
}

function Invite({ provider, invited }: { provider: Provider | undefined; invited: () => void }): JSX.Element {
  const [name, setName] = useState('');
  const [role, setRole] = useState('editor');
  const [made, setMade] = useState<Invitation>();
  const act = useAct();
  const invite = (): void => void act.run(async () => {
    setMade(await call<Invitation>('POST', '/v1/invitations', { name: name.trim(), role }));
    setName('');
    invited();
  });
  return (
    <div class="lower">
      <form class="new" onSubmit={(e) => { e.preventDefault(); invite(); }}>
        <p class="field"><label for="invite">{t('Invite somebody')}</label><input id="invite" value={name} required maxLength={100} placeholder={t('Name')} onInput={(e) => setName(e.currentTarget.value)} /></p>
        <p class="field"><label for="role">{t('Role')}</label><select id="role" value={role} onChange={(e) => setRole(e.currentTarget.value)}>{roles.map((r) => <option key={r} value={r}>{roleName(r)}</option>)}</select></p>
        <button type="submit" disabled={act.busy || !name.trim()}>{t('Create invitation')}</button>
      </form>
      {role === 'owner' && <Vouching />}
      {made?.url && (
        <div class="notice up1">
          <div>
            <b>{t('Send this link to {name}', { name: made.name })}</b>
            <p>{t('It works once, and expires {when}.', { when: relative(made.expires_at) })} {howToJoin(provider)}</p>
            <Copy main text={made.url} of={t('Invitation of {name}', { name: made.name })} />
          </div>
        </div>
      )}
      <Fault error={act.error} />
    </div>
  );
}
