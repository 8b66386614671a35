// The page for frames, https://EDGE/embed/ID and https://EDGE/series/ID/embed, and the window in which their viewers sign in.
import { Account } from '../api/account';
import { parseURL } from '../browser/standins';
import { cover, load } from './cover';
import { define, type StreamgatePlayer } from '../element';
import { t, translated } from '../lang';
import type { HostEvents, Host, Notify } from '../host';
import { linkedAt } from '../text/moment';
import { isPreview } from '../preview/id';
import { handOver, SignInWindow } from './popup';
import { isSandboxed } from './sandbox';
import { make } from '../ui/dom';
import { addStyle, type Screen } from '../ui/screen';
import { videoIdOf } from '../session/startup';

const [, kind, id = '', last] = location.pathname.split('/');
const isSeries = kind === 'series';
const window_ = !isSeries && last;
const start = isSeries ? undefined : linkedAt(location);
const framed = window.parent !== window;
/** A preview is only framed by the studio, and has its login in a cookie. */
const inStudio = framed && isPreview(id);

/** The origin of the page around the frame. Firefox tells it only as the referrer. */
function around(): string {
  const { ancestorOrigins } = location as { ancestorOrigins?: DOMStringList };
  if (ancestorOrigins?.[0]) return ancestorOrigins[0];
  return parseURL(document.referrer)?.origin ?? '';
}

/** The episodes of a series share it. */
let account: Account | undefined;

function host(player: StreamgatePlayer): Host {
  const video = encodeURIComponent(player.getAttribute('video') ?? '');
  const query = isSeries ? `?series=${id}` : start ? `?t=${start}` : '';
  const watch = `${location.origin}/watch/${video}${query}`;
  const tell: Notify = (what, detail) => {
    if (what === 'facts' && !isSeries) document.title = (detail as HostEvents['facts']).title;
  };
  const here = { edge: location.origin, link: () => watch, start, tell };
  if (window_) {
    const [challenge = '', insteadOf = ''] = location.hash.slice(1).split(',');
    return { ...here, insteadOf, handOver: (api) => handOver(api, challenge, watch) };
  }
  if (!framed) return here;
  if (isSandboxed()) {
    // A public video can get a gate while it plays.
    const signIn = (): Promise<void> => Promise.reject(new Error(`${t('Open this address to watch:')} ${watch}`));
    return { ...here, site: around(), signIn };
  }
  let next = new SignInWindow(`/embed/${video}/sign-in`);
  const signIn: Host['signIn'] = (api, insteadOf) => {
    const now = next;
    next = new SignInWindow(`/embed/${video}/sign-in`);
    return now.signIn(api, insteadOf);
  };
  if (inStudio) return { ...here, signIn };
  account ??= new Account(true);
  return { ...here, account, site: around(), signIn };
}

/** A window is a page of its own, so screen readers expect a main part with a heading. */
function addLandmarks(player: HTMLElement): void {
  const heading = make('h1', {}, document.title);
  const main = make('main', {}, heading);
  heading.style.cssText = 'position: absolute; margin: 0; clip-path: inset(50%)';
  main.style.height = '100%';
  player.replaceWith(main);
  main.append(player);
}

/** Starts the player of the page. */
export function startFrame(): void {
  const player = document.querySelector<StreamgatePlayer>('streamgate-player');
  let shown: HTMLElement | null = player;
  if (isSeries) {
    shown = document.createElement('streamgate-series');
    shown.setAttribute('fill', '');
    player?.replaceWith(shown);
  }
  shown?.setAttribute(isSeries ? 'series' : 'video', videoIdOf(`/${id}`));
  for (const name of ['muted', 'autoplay']) {
    if (new URLSearchParams(location.search).has(name)) shown?.setAttribute(name, '');
  }
  if (isSandboxed()) addStyle(document, 'streamgate-player::part(next) { display: none }'); // its link could not be followed
  // Without the site, the edge could not end the session when the creator takes the site off the list.
  const hidden = framed && !window_ && !inStudio && !around();
  const sayHidden = (screen: Screen): void => void translated().then(() => screen.showFault(t('The page around this player hides its address. Its owner can mend that: the frame needs referrerpolicy="strict-origin-when-cross-origin".')));
  if (window_ && player) addLandmarks(player);
  const site = window_ && /^#passkey,(.+)/.exec(location.hash)?.[1];
  if (site) {
    const signFor = (screen: Screen): void => void import('../passkey/window').then((m) => m.signFor(site, id, screen));
    define({ host, load, cover: (_, __, screen) => signFor(screen) });
    return;
  }
  define({ host, load, ...(!window_ && { cover: hidden ? (_, __, screen) => sayHidden(screen) : cover }) });
  if (inStudio && player) void import('../preview/preview').then((m) => m.followStudio(player));
}
