// Hands in a copy that was found somewhere, and shows whom it came from.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { short } from '../../../player/src/text/short';
import { call, Problem } from '../api';
import { PassOf } from '../customers/page';
import { sentence } from '../errors';
import { t } from '../lang';
import type { Schemas } from '../passes/pass';
import { to } from '../route';
import { Copy, Fault, Ring } from '../ui/bits';
import { Choose } from '../ui/files';
import { useAct, useLoad } from '../use';

type Trace = Schemas['Trace'];

const pieceBytes = 8 << 20;
const tries = 5;
const pause = 3_000; // ms between two tries

/** Sends a piece, and again if the line or the origin fails. */
async function put(path: string, piece: Blob, signal: AbortSignal): Promise<Trace> {
  for (let n = 1; ; n++) {
    try {
      return await call<Trace>('PUT', path, piece, { signal });
    } catch (e) {
      if (signal.aborted || n === tries || (e instanceof Problem && e.status < 500)) throw e;
      await new Promise((done) => setTimeout(done, pause));
    }
  }
}

/** The id of the video's latest trace. It outlasts a reload, because reading a copy takes minutes. */
function useLatest(video: string): [string, (id: string) => void] {
  const key = `trace ${video}`;
  const [id, setID] = useState(() => sessionStorage.getItem(key) ?? '');
  useEffect(() => (id ? sessionStorage.setItem(key, id) : sessionStorage.removeItem(key)), [key, id]);
  return [id, setID];
}

export function FoundCopy({ video }: { video: string }): JSX.Element {
  const all = `/v1/videos/${video}/traces`;
  const [id, setID] = useLatest(video);
  const [isOver, setOver] = useState(false);
  const { data, error } = useLoad<Trace>(id ? `${all}/${id}` : null, isOver ? 0 : 1_000);
  const trace = id && data?.id === id ? data : undefined;
  const isGone = error instanceof Problem && error.status === 404;
  useEffect(() => setOver(isGone || trace?.state === 'done' || trace?.state === 'failed'), [isGone, trace]);
  const sending = useRef<AbortController | null>(null);
  const act = useAct();

  const forget = async (which: string): Promise<void> => {
    sending.current?.abort();
    setID('');
    if (which) await call('DELETE', `${all}/${which}`).catch(() => undefined); // it also ends by itself
  };
  const handIn = async (file: File): Promise<void> => {
    await forget(id);
    sending.current = new AbortController();
    const { signal } = sending.current;
    const made = await call<Trace>('POST', all, { size_bytes: file.size });
    setID(made.id);
    try {
      for (let at = 0; at < file.size; at += pieceBytes) {
        await put(`${all}/${made.id}/copy?offset=${at}`, file.slice(at, at + pieceBytes), signal);
      }
    } catch (e) {
      if (signal.aborted) return;
      await forget(made.id);
      throw e;
    }
  };
  const isUnderWay = !!id && !isOver;
  return (
    <div class="up2">
      <p class="buttons">
        {isUnderWay ? (
          <button type="button" onClick={() => void forget(id)}>
            {t('Cancel')}
          </button>
        ) : (
          <Choose chosen={([file]) => file && void act.run(() => handIn(file))}>{t('Trace a copy')}</Choose>
        )}
        <span class="note" role="status">
          {isUnderWay && trace && <Ring is="turn" />} {status(trace)}
        </span>
      </p>
      {trace && isOver && <Result trace={trace} />}
      <Fault error={act.error ?? (id ? error : undefined)} />
    </div>
  );
}

function status(trace: Trace | undefined): string {
  switch (trace?.state) {
    case 'receiving':
      return t('Sending the copy: {percent} %', {
        percent: Math.floor((100 * trace.received_bytes) / trace.size_bytes),
      });
    case 'waiting':
      return t('Waiting for another copy');
    case 'reading':
      return t('Reading the watermark: {percent} %', { percent: trace.percent });
    case 'done':
    case 'failed':
      return t('The copy has been deleted.');
    default:
      return t('Found this video somewhere else? Two to five minutes of it are enough.');
  }
}

function Result({ trace }: { trace: Trace }): JSX.Element {
  const notes = trace.notes?.map((note) => <p key={note}>{note}</p>);
  if (trace.matches.length === 0) {
    return (
      <div class="notice up1" role="alert">
        <div>
          <b>{trace.state === 'failed' ? t('The copy could not be read') : t('The copy names nobody')}</b>
          <p>{sentence(trace.detail ?? '')}</p>
          {notes}
        </div>
      </div>
    );
  }
  return (
    <>
      {trace.matches.map((m) => (
        <Match key={m.wallet} match={m} />
      ))}
      {notes && <div class="note up1">{notes}</div>}
    </>
  );
}

function Match({ match: m }: { match: Schemas['TraceMatch'] }): JSX.Element {
  const headline = m.doubt
    ? t('The copy came from {wallet}, whose owner is not known', { wallet: short(m.wallet) })
    : t('The copy came from {who}', { who: m.name || m.email || short(m.wallet) });
  return (
    <div class="panel up1">
      <div role="alert">
        <h3 dir="auto">{headline}</h3>
      </div>
      <p>{[m.name && m.email, m.order_id && t('Order {id}', { id: m.order_id })].filter(Boolean).join(' · ')}</p>
      <Copy text={m.wallet} of={t('Address')} />
      <p class="note up1">
        {t('The chance that an innocent viewer matches as well is {odds}.', { odds: odds(m.chance) })}{' '}
        {t('This names a wallet, not a person: somebody else may have used it.')}
      </p>
      {m.detail && <p class="up1">{m.detail}</p>}
      {m.history?.map((pass) => (
        <div key={`${pass.contract} ${pass.token_id} ${pass.how}`} class="up1">
          <p class="trace-pass">{pass.detail}</p>
          {pass.can_take_back && <PassOf customer={pass.customer} contract={pass.contract} token={pass.token_id} />}
          <p class="up1">
            <a href={to('customer', pass.customer)}>{m.doubt ? t('See the pass') : t('See the customer')}</a>
          </p>
        </div>
      ))}
      {!m.history && <p>{t('To keep it out, change who may watch.')}</p>}
    </div>
  );
}

function odds(chance: number): string {
  if (chance < 1e-12) return t('below one in a trillion');
  return chance < 1e-9 ? t('below one in a billion') : t('below one in a million');
}
