// The script for pages of other sites, https://EDGE/embed.js. Our own page for frames uses it too.
import { Account } from '../api/account';
import { cover, load } from './cover';
import { define } from '../element';
import { startFrame } from './frame';
import { defineSeries } from './serieselement';
import { secondsOf } from '../text/moment';

const edge = new URL(import.meta.url).origin;

if (location.origin === edge) startFrame();
else {
  const account = new Account(true);
  const backend = (url: string | null): { backend?: string } => (url ? { backend: new URL(url, location.href).href } : {});
  define({ host: (player) => ({ edge, account, foreign: true, link: () => location.href, start: secondsOf(player.getAttribute('start')), ...backend(player.getAttribute('session')) }), load, cover });
}
defineSeries(edge);
