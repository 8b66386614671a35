// The watch page: a player that uses the whole page, and what stands around it.
import { patiently } from '../browser/patiently';
import { el } from '../ui/dom';
import { define, type StreamgatePlayer } from '../element';
import * as page from './page';
import type { HostEvents } from '../host';
import { clearRedirectMark, goWhereSignedIn, redirectTarget } from './redirect';
import { begin, videoIdOf } from '../session/startup';
import { isTV } from '../ui/tv';
import { Viewing } from '../viewing';

const detailsEvery = 500; // ms

const player = el<StreamgatePlayer>('player');
const heard: { [K in keyof HostEvents]: (detail: HostEvents[K]) => void } = {
  state({ phase, reason }) {
    document.body.dataset.state = phase;
    document.dispatchEvent(new CustomEvent('streamgate:state', { detail: { state: phase, reason, at: performance.now() } }));
  },
  words: page.showWords,
  facts: page.showVideo,
  account: page.showWho,
};
el('sign-out').addEventListener('click', () => void player.signOut().catch(() => undefined)); // the player says so
el('skip').addEventListener('click', (e) => {
  e.preventDefault();
  player.focus();
});

const early = window.early ?? begin();
document.body.classList.toggle('tv', isTV());
player.setAttribute('video', videoIdOf(location.pathname));
define({
  load: () => Viewing,
  host: () => ({
    edge: location.origin,
    early,
    start: early.start,
    keys: document,
    link: () => location.origin + location.pathname + location.search,
    tell: (what, detail) => heard[what](detail),
    full: (edges) => {
      const to = redirectTarget(edges, new URL(location.href));
      if (to) location.replace(to);
    },
    shared: (url) => void goWhereSignedIn(url, location),
    opened: clearRedirectMark,
  }),
});

const { viewing } = player;
if (!viewing) throw new Error('the player has not started');
const { store, session, about } = viewing;
const details = player.shown.then(() => patiently(() => import('./details'))); // after the first frame
const showDetails = (): void => void details.then((m) => m.showDetails(viewing), () => undefined);
store.listen((now, before) => {
  if (now.phase !== before.phase && now.phase !== 'active') showDetails();
});
setInterval(showDetails, detailsEvery);
void player.shown.then(async () => {
  if (!about.demo) return;
  const { startDemo } = await import('../demo/demo');
  return startDemo(about.demo, () => about.facts?.gate.rule, () => {
    if (['denied', 'full'].includes(store.now.phase)) void session.open(false);
  });
});

const logo = document.querySelector<HTMLImageElement>('img.logo');
if (logo) void import('../ui/logo').then((m) => m.showLogo(logo));
