// Who loses access if a new rule replaces that of some videos.
import { call } from '../api';
import type { Gate, Video } from '../types';
import type { Count } from './count';
import { read, ruleAlone } from './rules';

/** What matters about a video whose rule is replaced. */
export type Affected = Pick<Video, 'id' | 'state' | 'playable' | 'publish' | 'gate' | 'free'>;

/** What a new rule takes away. A number is undefined if it could not be found out. */
export interface Impact {
  /** Published videos whose rule changes. */
  videos: number;
  /** One of them is open to everybody now. */
  wasOpen: boolean;
  /** Wallets that can watch one of them now and could not afterwards. */
  losing: number | undefined;
  /** Wallets that can watch afterwards. */
  after: number | undefined;
  /** Viewers who are watching and would be cut off. */
  cutOff: number | undefined;
  fewerSeats: boolean;
  noVaults: boolean;
}

const fields = 'id,state,playable,publish,gate,free';
const mostWatched = 20; // videos whose sessions are read
const perRequest = 1_000; // wallets in one decision

/** All pages of a list. */
export async function listOf<T>(path: string, name: string): Promise<T[]> {
  const all: T[] = [];
  let next: string | undefined = '';
  while (next !== undefined) {
    const page: Record<string, T[]> & { next_page_token?: string } = await call(
      'GET',
      `${path}&page_size=200${next && `&page_token=${next}`}`,
    );
    all.push(...(page[name] ?? []));
    next = page.next_page_token;
  }
  return all;
}

/** The video with an id, or the videos that get the rule of the series with it. */
export async function affected(kind: string, id: string): Promise<Affected[]> {
  if (kind !== 'series') return [await call<Affected>('GET', `/v1/videos/${id}?fields=${fields}`)];
  const episodes = await listOf<Affected>(`/v1/videos?series=${id}&fields=${fields}`, 'videos');
  return episodes.filter((v) => !v.free);
}

async function count(gate: Gate): Promise<number | undefined> {
  const n = await call<Count>('POST', '/v1/gates:count', { gate }).catch(() => undefined);
  return n && !n.counting ? n.wallets : undefined;
}

/** Counts the wallets that pass an old rule, but not the new one. */
async function losing(old: Gate[], gate: Gate): Promise<number | undefined> {
  const rules = [...new Map(old.map(ruleAlone).map((r) => [JSON.stringify(r), r])).values()];
  const listed = [...rules, gate].map((g) =>
    read(g)
      ?.ways.flat()
      .filter((c) => c.kind === 'allow')
      .flatMap((c) => c.wallets),
  );
  if ([...rules, gate].every((g) => 'allow' in g)) {
    // two long lists would not fit into one gate
    const kept = new Set(listed.pop()?.map((w) => w.toLowerCase()));
    return new Set(
      listed
        .flatMap((l) => l ?? [])
        .map((w) => w.toLowerCase())
        .filter((w) => !kept.has(w)),
    ).size;
  }
  const [before, both] = await Promise.all([count({ any: rules }), count({ all: [{ any: rules }, ruleAlone(gate)] })]);
  return before === undefined || both === undefined ? undefined : Math.max(0, before - both);
}

/** Counts the viewers whom the gate would refuse. Viewers of an open video may have no wallet. */
async function cutOff(videos: Affected[], gate: Gate): Promise<number | undefined> {
  let watched = videos.map((v) => v.id);
  if (watched.length > mostWatched) {
    const now = await call<{ videos: { video: string; watching: number }[] }>('GET', '/v1/activity?hours=1');
    watched = watched.filter((id) => now.videos.some((v) => v.video === id && v.watching > 0)).slice(0, mostWatched);
  }
  const lists = await Promise.all(
    watched.map((id) =>
      listOf<{ wallet: string; state: string }>(`/v1/videos/${id}/sessions?fields=wallet,state`, 'sessions'),
    ),
  );
  const active = lists
    .flat()
    .filter((s) => s.state === 'active')
    .map((s) => s.wallet);
  const signedIn = active.filter((w) => !/^0x0+$/.test(w));
  const wallets = [...new Set(signedIn)];
  let refused = active.length - signedIn.length + wallets.length;
  for (let i = 0; i < wallets.length; i += perRequest) {
    refused -= (
      await call<{ allowed: number }>('POST', '/v1/gates:decide', { gate, wallets: wallets.slice(i, i + perRequest) })
    ).allowed;
  }
  return refused;
}

const seats = (gate: Gate): number => Number(gate.seats_per_token || Number.POSITIVE_INFINITY);

/** What saving a gate takes away. Undefined if it certainly shuts nobody out. */
export async function impactOf(videos: Affected[], gate: Gate): Promise<Impact | undefined> {
  const live = videos.filter((v) => v.gate && (v.state === 'published' || (v.publish && v.playable)));
  if (gate.public === true || live.length === 0) return undefined;
  const old = live.map((v) => v.gate ?? {});
  const wasOpen = old.some((g) => g.public === true);
  const [lost, after, cut] = await Promise.all([
    wasOpen ? undefined : losing(old, gate),
    count(gate),
    cutOff(live, gate).catch(() => undefined),
  ]);
  const fewerSeats = old.some((g) => seats(gate) < seats(g));
  const noVaults = !gate.delegates && old.some((g) => g.delegates);
  if (lost === 0 && !cut && !fewerSeats && !noVaults) return undefined;
  return { videos: live.length, wasOpen, losing: lost, after, cutOff: cut, fewerSeats, noVaults };
}
