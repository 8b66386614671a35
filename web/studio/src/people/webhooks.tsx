// Webhooks: events that the studio sends to the creator's own site when something happens.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../api';
import { Copy, Fault, Ring, ConfirmButton } from '../ui/bits';
import { sentence } from '../errors';
import { relative, time } from '../format';
import { t } from '../lang';
import { type Loaded, useAct, useLoad } from '../use';

export interface Hook {
  id: string;
  url: string;
  secret?: string;
  types?: string[];
  description?: string;
  enabled: boolean;
  reason?: string; // why it was switched off
  previous_secret_expires_at?: string;
}

interface Delivery {
  id: string;
  type: string;
  state: string;
  status?: number; // of the site's last answer
  last_at: string;
  error?: string;
  next_at?: string;
  took_ms: number;
}

type Choice = [id: string, types: string[], label: () => string];

const passChanges = ['pass.claimed', 'pass.moved', 'pass.taken_back', 'pass.kept'];
const orderChanges = ['order.paid', 'order.renewed', 'order.refunded', 'order.disputed', 'order.unfulfilled'];
const cancellations = ['order.cancelled', 'order.withdrawn', 'order.resumed'];

/** Which events a message is about. */
const choices: Choice[] = [
  ['access', ['access.revoked', 'access.restored'], () => t('When somebody is cut off or gets the pass back')],
  ['shows', ['live.started', 'live.interrupted', 'live.ended'], () => t('When a show starts, is interrupted or ends')],
  ['passes', [...passChanges, 'pass.failed'], () => t('When a pass is claimed, moved or taken back, or has a problem')],
  ['orders', orderChanges, () => t('When an order by card is paid, renewed, refunded or disputed, or gets no pass')],
  ['cancellations', cancellations, () => t('When a customer cancels or withdraws, or undoes that')],
  ['videos', ['video.ready', 'video.published', 'video.errored'], () => t('When a video is ready, published, or cannot be shown')],
  ['checks', ['check.failing', 'check.recovered'], () => t('When a check of the site fails, or recovers')],
  ['all', [], () => t('Everything that happens')],
];

/** Webhooks that an earlier release created keep their types, so they need a label too. */
const labelled: Choice[] = [...choices, ['', passChanges, () => t('When a pass is claimed, moved or taken back')]];

const about = (h: Hook): string => labelled.find(([, types]) => types.toSorted().join() === (h.types ?? []).toSorted().join())?.[2]() ?? (h.types ?? []).join(', ');

export function Webhooks({ may, hooks, creator, children }: { may: boolean; hooks: Loaded<{ webhooks: Hook[] }>; creator: (id: string) => ComponentChildren; children?: ComponentChildren }): JSX.Element {
  const [adding, setAdding] = useState(false);
  const [made, setMade] = useState<Hook>();
  const all = hooks.data?.webhooks ?? [];
  return (
    <section class="topic">
      <div>
        <h2>{t('Webhooks')}</h2>
        <p class="note">{t('The studio calls your site when something happens.')}</p>
        {may && !adding && <button type="button" onClick={() => setAdding(true)}>{t('Add webhook')}</button>}
      </div>
      <div>
        {adding && <Add done={(h) => { setAdding(false); if (h) setMade(h); hooks.reload(); }} />}
        {made?.secret && <div class="notice lower" role="status"><div><b>{t('The secret for {url}', { url: made.url })}</b><p>{t('Your site uses it to verify that an event is from this studio. It is shown only once.')}</p><Copy main text={made.secret} of={made.url} /></div></div>}
        {children}
        {all.length === 0 ? <p class="soft">{hooks.data && t('There are no webhooks.')}</p> : <div class="sheet">{all.map((h) => <Row key={h.id} hook={h} creator={creator(h.id)} may={may} reload={hooks.reload} rotated={setMade} />)}</div>}
        <Fault error={hooks.error} />
      </div>
    </section>
  );
}

function Add({ done }: { done: (made?: Hook) => void }): JSX.Element {
  const [url, setUrl] = useState('');
  const [kind, setKind] = useState('access');
  const act = useAct();
  const add = (): void => void act.run(async () => {
    const types = choices.find(([k]) => k === kind)?.[1] ?? [];
    done(await call<Hook>('POST', '/v1/webhooks', { url: url.trim(), ...(types.length > 0 && { types }) }));
  });
  return (
    <form class="panel lower stack" onSubmit={(e) => { e.preventDefault(); add(); }}>
      <p class="field"><label for="hook">{t('Endpoint URL')}</label><input id="hook" type="url" required value={url} placeholder="https://example.org/messages" onInput={(e) => setUrl(e.currentTarget.value)} /></p>
      <p class="field"><label for="hook-kind">{t('Events')}</label><select id="hook-kind" value={kind} onChange={(e) => setKind(e.currentTarget.value)}>{choices.map(([k, , text]) => <option key={k} value={k}>{text()}</option>)}</select></p>
      <div class="buttons"><button type="submit" class="main" disabled={act.busy}>{t('Add')}</button><button type="button" class="plain" onClick={() => done()}>{t('Cancel')}</button></div>
      <Fault error={act.error} />
    </form>
  );
}

/** What became of a message. */
function Outcome({ of: d }: { of: Delivery }): JSX.Element {
  if (d.status && d.status >= 200 && d.status < 300) return <span><Ring is="in" /> {t('Arrived in {n} ms', { n: Math.round(d.took_ms) })}</span>;
  const why = d.error ? sentence(d.error) : d.status ? t('Your site answered {status}.', { status: String(d.status) }) : t('On its way.');
  return <span class="stop"><Ring is="cut" /> {why} {d.next_at && t('Next try at {time}.', { time: time(d.next_at) })}</span>;
}

function Row({ hook: h, creator, may, reload, rotated }: { hook: Hook; creator: ComponentChildren; may: boolean; reload: () => void; rotated: (hook: Hook) => void }): JSX.Element {
  const path = `/v1/webhooks/${h.id}`;
  const sent = useLoad<{ deliveries: Delivery[] }>(`${path}/deliveries?page_size=5`, 10_000);
  const act = useAct();
  const post = (to: string): void => void act.run(() => call('POST', to, {})).then(sent.reload);
  const rotate = (): void => void act.run(async () => rotated(await call<Hook>('POST', `${path}:rotateSecret`, {}))).then(reload);
  const switchOn = (): void => void act.run(() => call('PATCH', path, { enabled: true })).then(reload);
  const [test, setTest] = useState<Delivery>(); // is not in the log
  const all = [...(test ? [test] : []), ...(sent.data?.deliveries ?? [])];
  return (
    <article class="entry">
      <div>
        <h3 class="mono">{h.url.replace(/^https:\/\//, '')}</h3>
        <p>{about(h)}</p>
        {creator}
        {!h.enabled && <p class="stop">{t('Switched off.')} {h.reason}</p>}
        {may && !h.enabled && (
          <button type="button" class="plain flush" disabled={act.busy} onClick={switchOn}>
            {t('Switch on again')}
          </button>
        )}
        {h.previous_secret_expires_at && <p class="note">{t('The previous secret expires {when}.', { when: relative(h.previous_secret_expires_at) })}</p>}
        {may && <ConfirmButton class="plain flush" label={t('Replace secret')} question={t('Replace the secret? The current one keeps working for a day.')} yes={t('Replace secret')} does={rotate} />}
      </div>
      {may ? <button type="button" disabled={act.busy} onClick={() => void act.run(async () => setTest(await call<Delivery>('POST', `${path}:test`, {})))}>{t('Send a test')}</button> : <span />}
      {may && <ConfirmButton class="plain" label={t('Remove')} question={t('Remove this webhook? Your site gets no more events.')} yes={t('Remove')} does={() => void act.run(() => call('DELETE', path)).then(reload)} />}
      {all.length > 0 && (
        <ol class="deliveries" aria-live="polite">
          {all.map((d) => (
            <li key={d.id}>
              <time>{time(d.last_at)}</time><b>{d === test ? t('Test') : d.type}</b>
              <Outcome of={d} />
              {may && d !== test && <button type="button" class="plain flush" disabled={act.busy} onClick={() => post(`${path}/deliveries/${d.id}:resend`)}>{t('Resend')}</button>}
            </li>
          ))}
        </ol>
      )}
      <Fault error={act.error} />
    </article>
  );
}
