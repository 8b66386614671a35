// Opens the video with the wallet on a phone: shows a code until somebody has typed it there and the
// wallet has signed. This module is loaded when the viewer asks for a code.
import { type Api, Problem } from '../api/api';
import css from './code.css?inline';
import { CodeView } from './codeview';
import { isTemporary, words } from '../api/errors';
import { t } from '../lang';
import { awaitNews, begin, type Code, type PairingStatus } from './requests';
import type { Choice } from '../ui/screen';
import { codeTexts as say, deviceText } from './codetexts';
import { isTV } from '../ui/tv';
import type { Parts } from '../parts';

const again = 3_000; // ms before a failed request is repeated
const attempts = 20; // without an answer, which is a minute

/** The code that each player shows: aborted when the viewer chooses another way, or wants a new code. */
const shown = new WeakMap<Parts, AbortController>();

/** Shows a code, and opens the session once the viewer has approved. */
export async function openWithPhone(p: Parts): Promise<void> {
  shown.get(p)?.abort();
  const left = new AbortController();
  shown.set(p, left);
  p.session.leave();
  p.store.send({ type: 'pairing' });
  p.store.listen((now) => now.phase !== 'pairing' && left.abort());
  p.screen.style(css);
  const view = new CodeView(p.screen.frame, p.about.facts);
  left.signal.addEventListener('abort', () => view.remove());
  const byEmail = p.login.email.choice(false); // a phone cannot approve for an email account
  const back: Choice[] = isTV() ? [byEmail ?? []].flat() : [{ label: say.back, action: 'code-back', run: () => p.store.send({ type: 'signed-out' }) }];
  const renew: Choice = { label: say.again, action: 'code-new', main: true, run: () => void openWithPhone(p) };
  try {
    while (!left.signal.aborted) {
      const code = await begin(p.api, p.id).catch((e: unknown) => (isTemporary(e) ? undefined : Promise.reject(e)));
      if (left.signal.aborted) return;
      if (!code) {
        view.showWords(t('Temporarily unavailable'), t('This page tries again by itself.'));
        view.showChoices(back, false);
        await pause(again);
        continue;
      }

      view.showCode(code.verification_uri, code.user_code, Date.now() + code.expires_in * 1000);
      view.showChoices(back, false);
      const end = await follow(p.api, code, left.signal, ({ state, phone }) => {
        if (state !== 'typed' || !phone) return;
        view.showWords(say.typed(deviceText(phone.agent, phone.country)), say.confirm);
        view.showChoices([{ ...renew, main: false }, ...back], false); // the next thing to do is on the phone
      });
      if (left.signal.aborted) return;
      if (end === 'approved') {
        await p.session.open(false);
        return;
      }
      if (end === 'declined') {
        view.showWords(say.declined, say.nothing);
        view.showChoices([renew, ...back], isTV());
        return;
      }
    }
  } catch (e) {
    if (!left.signal.aborted) p.store.send({ type: 'failed', detail: words(e) });
  }
}

/** Waits until a phone has decided or the code has expired. `tell` learns of each step. */
async function follow(api: Api, code: Code, left: AbortSignal, tell: (n: PairingStatus) => void): Promise<'approved' | 'declined' | 'expired'> {
  for (let version = 0, failed = 0; !left.aborted; ) {
    try {
      const begun = performance.now();
      const news = await awaitNews(api, code, version);
      failed = 0;
      if (left.aborted) break;
      if (news.version === version) {
        if (performance.now() - begun < again) await pause(again); // the edge is stopping and does not wait
        continue;
      }
      version = news.version;
      if (news.state === 'approved') {
        api.use(news.token);
        return 'approved';
      }
      if (news.state === 'declined') return 'declined';
      tell(news);
    } catch (e) {
      if (e instanceof Problem && e.status === 404) return 'expired';
      if (++failed === attempts) throw e;
      await pause(e instanceof Problem ? Math.max(e.retryAfter, again) : again);
    }
  }
  return 'expired';
}

function pause(ms: number): Promise<void> {
  return new Promise((done) => setTimeout(done, ms));
}
