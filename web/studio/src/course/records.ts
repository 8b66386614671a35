// Reads the records from which a course follows: its series, videos, passes and sales by card.
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { call } from '../api';
import { listOf } from '../gate/impact';
import type { Collection, Schemas } from '../passes/pass';
import type { Series, Video } from '../types';
import { useReloadOnConflict } from '../use';

export type CardSale = Schemas['CardSale'] & { lacksVideos?: boolean };

export interface Course {
  series: Series;
  /** In their order. */
  lessons: Video[];
}

export interface Shop {
  /** The oldest first. */
  passes: Collection[];
  /** The open sales by card of the passes that were asked for, the newest first. */
  sales: CardSale[];
  cards: Schemas['Cards'];
  canMakePasses: boolean;
  hasEmailLogin: boolean;
}

export async function readCourse(id: string): Promise<Course> {
  const [series, newestFirst] = await Promise.all([
    call<Series>('GET', `/v1/series/${id}`),
    listOf<Video>(`/v1/videos?series=${id}`, 'videos'),
  ]);

  const order = series.videos ?? [];
  const place = (v: Video): number => order.indexOf(v.id) + 1 || order.length + 1;
  return { series, lessons: newestFirst.reverse().sort((a, b) => place(a) - place(b)) };
}

export const readAllSeries = (): Promise<Series[]> => listOf<Series>('/v1/series?', 'series');

export const readPasses = async (): Promise<Collection[]> =>
  (await listOf<Collection>('/v1/passes?', 'passes'))
    // Times are whole seconds, and all tabs must agree on which pass is the older.
    .sort((a, b) => a.created_at.localeCompare(b.created_at) || a.contract.localeCompare(b.contract));

export async function readSales(pass: Collection): Promise<CardSale[]> {
  const list = await call<Schemas['ListCardSalesResponse']>('GET', `/v1/passes/${pass.contract}/card_sales`);
  const open = list.card_sales.filter((sale) => !sale.ended_at);
  // The origin writes only the pass's contract with a checksum.
  return open.map((sale) => ({ ...sale, contract: pass.contract, lacksVideos: list.videos === 'gone' }));
}

export async function readShop(needsSales: (pass: Collection) => boolean): Promise<Shop> {
  const site = await call<Schemas['ListPassesResponse']>('GET', '/v1/passes?page_size=1');
  const canMakePasses = site.chains.length > 0;
  if (!canMakePasses) return { passes: [], sales: [], cards: { unfulfilled: 0 }, canMakePasses, hasEmailLogin: false };

  const [passes, cards] = await Promise.all([readPasses(), call<Schemas['Cards']>('GET', '/v1/cards')]);
  const sales = await Promise.all(passes.filter(needsSales).map(readSales));
  return { passes, sales: sales.flat(), cards, canMakePasses, hasEmailLogin: !!site.offers_email_login };
}

export interface Records<T> {
  data: T | undefined;
  error: unknown;
  /** Resolves once the page shows what is stored now, or has the error. */
  reload: () => Promise<void>;
}

/** Like useLoad, for what takes several requests. It reads again when `key` changes, and on return to the tab. */
export function useRecords<T>(read: () => Promise<T>, key: string): Records<T> {
  const [state, setState] = useState<{ data?: T; error?: unknown }>({});
  const latest = useRef(read);
  latest.current = read;
  const rounds = useRef({ started: 0, shown: 0 });

  const reload = useCallback(async (): Promise<void> => {
    const round = ++rounds.current.started;
    const result = await latest.current().then(
      (data) => ({ data, error: undefined }),
      (error: unknown) => ({ error }),
    );
    if (round < rounds.current.shown) return;
    rounds.current.shown = round;
    setState((before) => ({ ...before, ...result }));
  }, []);

  useEffect(() => {
    void reload();
    addEventListener('focus', reload);
    return () => removeEventListener('focus', reload);
  }, [key, reload]);
  useReloadOnConflict(reload);
  return { data: state.data, error: state.error, reload };
}
