// Keys with which programs call the API.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Copy, Fault, ConfirmButton } from '../ui/bits';
import { day, list, relative } from '../format';
import { t } from '../lang';
import { type Loaded, useAct } from '../use';
import type { Maker } from './grants';

export interface Key {
  id: string;
  name: string;
  secret?: string;
  scopes: string[];
  test?: boolean;
  /** Whose viewers it may act for. */
  site?: string;
  expires_at?: string | null;
  last_used_at?: string | null;
}

const scopes = ['videos:read', 'videos:write', 'orders:write', 'sessions:read', 'people:read', 'people:write', 'nodes:read', 'nodes:write',
  'audit:read', 'viewers:read', 'viewers:write'];

/** What a scope allows, after "may". */
function can(scope: string): string {
  switch (scope) {
    case 'videos:read':
      return t('see videos');
    case 'videos:write':
      return t('change videos');
    case 'orders:write':
      return t('create, renew and cancel the orders of your shop');
    case 'sessions:read':
      return t('see who watches');
    case 'people:read':
      return t('see people and keys');
    case 'people:write':
      return t('change people and keys');
    case 'nodes:read':
      return t('see regions');
    case 'nodes:write':
      return t('change regions');
    case 'audit:read':
      return t('see who changed what');
    case 'viewers:read':
      return t('see the viewers of your website');
    case 'viewers:write':
      return t('sign in the viewers of your website');
  }
  return scope;
}

const lives: [string, () => string][] = [['720h', () => t('In a month')], ['4320h', () => t('In six months')], ['8760h', () => t('In a year')], ['', () => t('Never')]];

export function Keys({ may, keys, creator, ended, children }: { may: boolean; keys: Loaded<{ keys: Key[] }>; creator: (id: string) => ComponentChildren; ended: (key: Maker) => void; children?: ComponentChildren }): JSX.Element {
  const [making, setMaking] = useState(false);
  const [made, setMade] = useState<Key>();
  const act = useAct();
  const end = (k: Key): void => void act.run(async () => {
    await call('DELETE', `/v1/keys/${k.id}`);
    ended({ actor: `key:${k.id}`, name: k.name });
  }).then(keys.reload);
  const all = keys.data?.keys ?? [];
  return (
    <section class="topic">
      <div>
        <h2>{t('API keys')}</h2>
        <p class="note">{t('A key lets a program do what you select, and nothing else.')}</p>
        {may && !making && <button type="button" onClick={() => setMaking(true)}>{t('Create API key')}</button>}
      </div>
      <div>
        {making && <NewKey done={(k) => { setMaking(false); if (k) setMade(k); keys.reload(); }} />}
        {made?.secret && (
          <div class="notice lower" role="status">
            <div><b>{t('The key for “{name}”', { name: made.name })}</b><p>{t('Copy it now: it is shown only once. Anybody who has it gets these permissions.')}</p><Copy main text={made.secret} of={made.name} /></div>
          </div>
        )}
        <Fault error={act.error ?? keys.error} />
        {children}
        {all.length === 0 ? <p class="soft">{keys.data && t('There are no keys.')}</p> : (
          <div class="sheet">
            {all.map((k) => (
              <article class="entry" key={k.id}>
                <div><h3>{k.name}{k.test && <span class="soft"> ({t('for tests')})</span>}</h3><p>{t('May {what}', { what: list(k.scopes.map(can)) })}{k.site && ` (${k.site})`}</p><p class="note">{k.last_used_at ? t('Used {when}', { when: relative(k.last_used_at) }) : t('Never used')}</p>{creator(k.id)}</div>
                <p>{k.expires_at ? t('Expires {day}', { day: day(k.expires_at) }) : t('Does not expire')}</p>
                {may && <ConfirmButton label={t('Revoke')} question={t('Revoke “{name}”? Programs that use it stop working.', { name: k.name })} yes={t('Revoke key')} does={() => end(k)} />}
              </article>
            ))}
          </div>
        )}
      </div>
    </section>
  );
}

function NewKey({ done }: { done: (made?: Key) => void }): JSX.Element {
  const [name, setName] = useState('');
  const [ticked, setTicked] = useState<string[]>(['videos:read']);
  const [life, setLife] = useState('4320h');
  const [test, setTest] = useState(false);
  const [site, setSite] = useState('');
  const forViewers = ticked.some((s) => s.startsWith('viewers:'));
  const act = useAct();
  const make = (): void => void act.run(async () => done(await call<Key>('POST', '/v1/keys', { name: name.trim(), scopes: ticked, ...(life && { expires_in: life }), ...(test && { test }), ...(forViewers && { site: site.trim() }) })));
  return (
    <form class="panel lower stack" onSubmit={(e) => { e.preventDefault(); make(); }}>
      <p class="field"><label for="key-name">{t('Which program is it for?')}</label><input id="key-name" required maxLength={100} value={name} placeholder={t('For example: our website')} onInput={(e) => setName(e.currentTarget.value)} /></p>
      <fieldset>
        <legend class="label">{t('Permissions')}</legend>
        <div class="scopes">
          {scopes.map((s) => <label class="choice" key={s}><input type="checkbox" checked={ticked.includes(s)} onChange={(e) => setTicked(e.currentTarget.checked ? [...ticked, s] : ticked.filter((x) => x !== s))} /><span>{can(s)} <span class="note mono">{s}</span></span></label>)}
        </div>
      </fieldset>
      {forViewers && <p class="field"><label for="key-site">{t('Address of your website')}</label><input id="key-site" type="url" required value={site} placeholder="https://club.example" aria-describedby="key-site-note" onInput={(e) => setSite(e.currentTarget.value)} /><span id="key-site-note" class="note">{t('The key is only for the viewers of this website.')}</span></p>}
      <p class="field"><label for="life">{t('Expires')}</label><select id="life" value={life} onChange={(e) => setLife(e.currentTarget.value)}>{lives.map(([value, text]) => <option key={value} value={value}>{text()}</option>)}</select></p>
      <label class="choice"><input type="checkbox" checked={test} onChange={(e) => setTest(e.currentTarget.checked)} /><span>{t('Only for tests:')} <span class="soft">{t('it sees no real videos.')}</span></span></label>
      <div class="buttons"><button type="submit" class="main" disabled={act.busy || !name.trim() || ticked.length === 0}>{t('Create')}</button><button type="button" class="plain" onClick={() => done()}>{t('Cancel')}</button></div>
      <Fault error={act.error} />
    </form>
  );
}
