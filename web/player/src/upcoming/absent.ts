// Waits for a video that cannot be watched: with a session if it starts soon, and otherwise by asking the edge.
import { Problem, type VideoFacts } from '../api/api';
import { translated } from '../lang';
import { upcoming } from '../state';
import type { FilmPlayer } from '../trailer/play';
import { type Announced, type Lobby, Notice, type PlayerLobby } from './notice';
import { lookEvery, nextLook } from './starts';

/** From this many ms before the start, a page waits with a session. Tabs that stay open for days need no room yet. */
const soonFrom = 3_600_000;

/**
 * Stands in for the video until it can be watched, and returns its facts then. Returns undefined if the player is removed
 * first. On the watch page, it also fills in what stands around the player.
 *
 * A cover gets the announcement as soon as its player is needed: to sign in, or to wait with a session.
 */
export async function whenWatchable(
  film: FilmPlayer,
  id: string,
  watchPage: boolean,
  lobby: Lobby = { kind: 'none' },
): Promise<VideoFacts | undefined> {
  const { screen, api } = film;
  const notice = new Notice(film, watchPage, lobby);
  const check = lobby.kind === 'player' ? checker(lobby) : undefined;
  const page = () => (lobby.kind === 'player' ? lobby.store.now : undefined);
  await translated();
  for (let misses = 0, show = false; screen.frame.isConnected;) {
    const waited = page()?.waits;
    try {
      const facts = await api.video(id);
      show = !!facts.live;
      if (!facts.upcoming) {
        notice.remove();
        return facts;
      }
      // A session at another edge may have started sooner than this one knows.
      if (page()?.phase !== 'active') {
        const announced = facts as Announced;
        const changed = notice.announce(announced);
        const soon = notice.left() < soonFrom;
        const mayWait = soon && (announced.gate?.public || api.signedIn);
        if (lobby.kind === 'cover' && (notice.entered || (lobby.autoplay && mayWait))) {
          notice.remove();
          return facts;
        }
        await check?.(announced, soon, changed);
      }
    } catch (e) {
      if (e instanceof Problem && e.status === 404) {
        await notice.missing();
        continue;
      }
      // The countdown goes on, and the edge is asked again.
    }
    const plays = page()?.phase === 'active';
    const left = plays ? 0 : notice.left();
    misses = left > 0 || waited ? 0 : misses + 1;
    // With a session, only a new title or start time is left to ask about.
    await pause(page()?.waits ? lookEvery * (1 + Math.random()) : nextPoll(left, misses, show), notice);
  }
  notice.remove();
  return undefined;
}

/** A show does not wait for those who look too seldom, and may begin early. */
function nextPoll(left: number, misses: number, show: boolean): number {
  const most = show ? (left > 0 ? 8_000 : 2_000) * (1 + Math.random()) : Infinity;
  return Math.min(most, nextLook(left, misses));
}

/** Returns a function for each announcement, which lets the player ask the gate when that may give something new. */
function checker(lobby: PlayerLobby): (facts: Announced, soon: boolean, changed: boolean) => Promise<void> {
  let last = { soon: false, at: 0 };
  return async (facts, soon, changed) => {
    if (!facts.gate || (facts.gate.public && !soon)) return;
    const { reason, waits } = lobby.store.now;
    const foundNoRoom = soon && reason === upcoming && !waits;
    const triesAgain = foundNoRoom && performance.now() - last.at > lookEvery;
    if (!changed && soon === last.soon && !triesAgain) return;
    last = { soon, at: performance.now() };
    await lobby.check(facts as VideoFacts, soon);
  };
}

/** Waits, but only until the viewer returns to the page: timers stand still while a device sleeps. */
function pause(ms: number, notice: Notice): Promise<void> {
  return new Promise((done) => {
    const end = (): void => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', returned);
      done();
    };
    const returned = (): void => void (document.hidden || end());
    const timer = setTimeout(end, ms);
    notice.lookNow = end;
    document.addEventListener('visibilitychange', returned);
  });
}
