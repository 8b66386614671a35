// The inline script of the page. vite.config.ts inserts it, and the edge's Content Security
// Policy allows it by hash.
import { linkedAt } from '../text/moment';
import { begin } from '../session/startup';

const start = linkedAt(location);
window.early = begin(start);

// The way to another edge, or into a wallet app, keeps only the query.
if (start !== undefined && /[#&]t=/.test(location.hash)) {
  const query = new URLSearchParams(location.search);
  query.set('t', String(start));
  history.replaceState(null, '', `?${query}`);
}
