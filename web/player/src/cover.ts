// What a player on another site shows until its viewer wants to watch: poster, title, rule and one
// button. The code that plays is loaded when somebody is about to press it.
import { Api, Problem, type VideoFacts } from './api';
import css from './cover.css?inline';
import { make } from './dom';
import type { Options, StreamgatePlayer } from './element';
import { words } from './errors';
import { spoken, t, translated } from './lang';
import type { Host } from './host';
import { ruleWords } from './rule';
import { addStyle, type Screen } from './screen';
import { openEarly, type Startup } from './startup';
import { notHere, playLabel } from './texts';

/** Loads the code that plays. */
export const load = (): Promise<typeof import('./viewing').Viewing> => import('./viewing').then((m) => m.Viewing);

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
  void show(player, host, screen, start);
};

async function show(player: StreamgatePlayer, host: Host, screen: Screen, start: (host: Host, facts: VideoFacts) => void, early?: Startup): Promise<void> {
  const id = player.getAttribute('video') ?? '';
  const api = new Api(host.edge, host, id);
  const want = (): void => {
    early ??= openEarly(id, api.url(api.sessions(id)), api.headers());
  };
  player.begin = want; // play() was called before the cover is there
  if (player.hasAttribute('autoplay')) {
    want();
    fetchCode();
  }
  let facts: VideoFacts;
  try {
    const known = api.video(id);
    if (early) await Promise.race([early.ahead, new Promise((done) => setTimeout(done, runWithin))]).catch(() => undefined);
    else await translated();
    facts = await known;
  } catch (e) {
    if (player.begin !== want) return; // it shows another video now
    await translated();
    screen.showFault(await reason(e, host.edge), () => void show(player, host, screen, start, early));
    return;
  }
  if (player.begin !== want) return;
  const begin = (): void => {
    want();
    start({ ...host, ...(early && { early }) }, facts);
  };
  if (early) begin();
  else {
    player.begin = begin;
    const isPublic = (facts.gate.rule as { public?: boolean } | undefined)?.public === true;
    showCover(screen, facts, facts.poster ? api.url(facts.poster) : '', playLabel(isPublic || api.signedIn), () => player.begin?.());
  }
  player.announce('ready');
}

/** Shows title and rule on the poster, with one button, until the next phase. A press anywhere calls `run`. */
function showCover(screen: Screen, { title, gate }: VideoFacts, poster: string, label: string, run: () => void): void {
  screen.frame.dataset.state = 'waiting';
  screen.frame.lang = spoken();
  screen.overlay.hidden = true;
  screen.video.poster = poster;
  const main = make('button', { type: 'button', class: 'main', part: 'button main-button', 'data-action': 'play' }, label);
  const shown = make('div', { id: 'cover', part: 'cover' }, make('div', {}, make('b', {}, title), make('span', {}, t('To watch: {rule}.', { rule: ruleWords(gate) }))), main);
  for (const about of ['pointerenter', 'focusin']) shown.addEventListener(about, () => void load().catch(() => undefined), { once: true }); // a failure is reported when the player starts
  shown.addEventListener('click', run, { once: true });
  screen.frame.append(shown);
}

/** Why the facts did not load. The browser hides the answer from sites that the creator does not allow. */
async function reason(e: unknown, edge: string): Promise<string> {
  if (e instanceof Problem && e.status === 404) return t('This video does not exist.');
  if (!(e instanceof TypeError) || edge === location.origin) return words(e);
  return fetch(`${edge}/healthz`, { mode: 'no-cors', credentials: 'omit' }).then(
    () => notHere(location.origin),
    () => words(e),
  );
}
