// What a player on another site shows until its viewer wants to watch: poster, title, rule and one
// button. The code that plays is loaded when somebody is about to press it.
import { Api, Problem, type VideoFacts } from '../api/api';
import { isOutdated, outdatedText } from '../browser/outdated';
import { patiently } from '../browser/patiently';
import css from './cover.css?inline';
import { make } from '../ui/dom';
import type { Options, StreamgatePlayer } from '../element';
import { words } from '../api/errors';
import { spoken, t, translated } from '../lang';
import type { Host } from '../host';
import { askForPrices, offerText } from '../pass/plans';
import { isSoldByCard } from '../shop/bycard';
import { audienceText } from '../pass/rule';
import { addStyle, type Screen } from '../ui/screen';
import { openEarly, type Startup } from '../session/startup';
import { addressToCopy, isSandboxed } from './sandbox';
import type { FilmPlayer } from '../trailer/play';
import type { Lobby } from '../upcoming/notice';

/** Loads the code that plays. */
export const load = (): Promise<typeof import('../viewing').Viewing> => patiently(() => import('../viewing')).then((m) => m.Viewing);

const second: FilmPlayer['second'] = async (host, screen, facts) => new (await load())(facts.id, host, screen, () => undefined, facts);

/** Its file. The build puts the name here (vite.config.ts). */
const file = '__viewing__';

/** Fetches that code without running it. */
function fetchCode(): void {
  document.head.append(make('link', { rel: 'modulepreload', href: new URL(file, import.meta.url).href, crossorigin: '' }));
}

/**
 * With `autoplay`, the code runs after this many ms, or when the session is open. Sooner, it would keep the browser from
 * requesting the first files.
 */
const runWithin = 200;

/** Shows the cover, or starts at once with the attribute `autoplay`. */
export const cover: NonNullable<Options['cover']> = (player, host, screen, start) => {
  if (player.shadowRoot) addStyle(player.shadowRoot, css);
  const begin = (): void => void show(player, host, screen, start);
  // Our own pages have a notice at their top.
  if (host.foreign && isOutdated()) void translated().then(() => screen.showFault(t(outdatedText), begin));
  else begin();
};

async function show(player: StreamgatePlayer, host: Host, screen: Screen, start: (host: Host, facts: VideoFacts) => void, early?: Startup): Promise<void> {
  const id = player.getAttribute('video') ?? '';
  const api = new Api(host.edge, host, id);
  const want = (): void => {
    screen.unlock(); // the page may call play() during a press on its own button
    early ??= openEarly(id, api.url(api.sessions(id, 'details=quick')), api.headers(), host.start);
  };
  player.begin = want; // play() was called before the cover is there
  if (player.hasAttribute('autoplay')) {
    want();
    fetchCode();
  }
  const awaitVideo = async (): Promise<void> => {
    const { whenWatchable } = await import('../upcoming/absent');
    const lobby: Lobby = host.backend ? { kind: 'none' } : { kind: 'cover', autoplay: player.hasAttribute('autoplay') };
    const next = await whenWatchable({ screen, api, second }, id, false, lobby);
    if (!next || player.begin !== want) return;
    if (next.upcoming) start(host, next); // to sign in or to wait with a session
    else await show(player, host, screen, start);
  };
  let facts: VideoFacts;
  try {
    const known = api.video(id);
    if (early) await Promise.race([early.ahead, new Promise((done) => setTimeout(done, runWithin))]).catch(() => undefined);
    else await translated();
    facts = await known;
    if (facts.upcoming) return await awaitVideo();
  } catch (e) {
    if (player.begin !== want) return; // it shows another video now
    if (e instanceof Problem && e.status === 404) return awaitVideo();
    await translated();
    screen.showFault(await whyNotLoaded(e, host.edge), () => void show(player, host, screen, start, early));
    return;
  }
  if (player.begin !== want) return;
  const begin = (): void => {
    want();
    start({ ...host, ...(early && { early }) }, facts);
  };
  const isPublic = (facts.gate.rule as { public?: boolean } | undefined)?.public === true;
  const needsOwnPage = !isPublic && !host.foreign && isSandboxed();
  if (early && !needsOwnPage) begin();
  else {
    if (needsOwnPage) await translated();
    else player.begin = begin;
    const action = needsOwnPage ? addressToCopy(host.link()) : () => player.begin?.();
    showCover(screen, facts, facts.poster ? api.url(facts.poster) : '', isPublic || api.signedIn, action);
    const complete = async (): Promise<boolean> => {
      const text = screen.frame.querySelector('#cover div');
      if (!text?.isConnected) return false;
      facts = await api.named(id);
      text.replaceChildren(...coverText(facts, isPublic || api.signedIn));
      return !!facts.offer?.missing_prices;
    };
    if (facts.gate.pending || facts.offer?.missing_prices) void askForPrices(complete);
  }
  player.announce('ready');
}

/**
 * Shows title and rule on the poster until the next phase. `action` is what a press anywhere calls, or what to show in
 * place of the button.
 */
function showCover(screen: Screen, facts: VideoFacts, poster: string, mayWatch: boolean, action: HTMLElement | (() => void)): void {
  screen.frame.dataset.state = 'waiting';
  screen.frame.lang = spoken();
  screen.overlay.hidden = true;
  screen.video.poster = poster;
  const shown = make('div', { id: 'cover', part: 'cover' }, make('div', {}, ...coverText(facts, mayWatch)));
  screen.frame.append(shown);
  if (action instanceof HTMLElement) {
    shown.append(action);
    shown.className = 'elsewhere';
    return;
  }
  const label = mayWatch ? t('Play') : t('Sign in to watch');
  shown.append(make('button', { type: 'button', class: 'main', part: 'button main-button', 'data-action': 'play' }, label));
  const preload = (): void => void load().catch(() => undefined); // a failure is reported when the player starts
  for (const about of ['pointerenter', 'focusin']) shown.addEventListener(about, preload, { once: true });
  shown.addEventListener('click', action, { once: true });
}

/** The title, who may watch, and what a pass costs or where to get one. */
function coverText(facts: VideoFacts, mayWatch: boolean): HTMLElement[] {
  const lines = [isSoldByCard(facts) ? '' : audienceText(facts.gate), mayWatch ? '' : offerText(facts.offer)];
  return [make('b', {}, facts.title), ...lines.filter(Boolean).map((line) => make('span', {}, line))];
}

/** Why the facts did not load. The browser hides the answer from sites that the creator does not allow. */
export async function whyNotLoaded(e: unknown, edge: string): Promise<string> {
  if (!(e instanceof TypeError) || edge === location.origin) return words(e);
  return fetch(`${edge}/healthz`, { mode: 'no-cors', credentials: 'omit' }).then(
    () => t('This video may not be shown on {site}. Its creator can allow the site.', { site: location.origin }),
    () => words(e),
  );
}
