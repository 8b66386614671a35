// The home page: the videos that creators list, which of them this wallet opens, and where the viewer
// stopped.
import { Api, Problem, problemOf, request } from '../api/api';
import { type HomeLogin, homeLogin } from './login';
import { type Listed, type Opening, type Viewer, arrange } from './list';
import { el } from '../ui/dom';
import * as view from './view';
import { translate, translated } from '../lang';
import type { Choice } from '../ui/screen';
import { seen } from '../playback/seen';
import { short } from '../text/short';
import { askEarly, pageSize } from './startup';
import { home } from './texts';

const again = 5_000; // ms until a list that failed is requested again
const most = 500; // videos

class HomePage {
  private readonly api = new Api();
  private videos: Listed[] = [];
  private partial = false; // the list may lack the videos of a server
  private enter: Promise<HomeLogin> | undefined;
  private asked = 0; // only the latest answer is used
  private timer = 0;

  async run(): Promise<void> {
    const early = window.asked ?? askEarly();
    await translated();
    translate(document);
    view.say('loading', home.loading);
    view.wait();
    const demo = this.api.demo(early.demo).catch(() => null);
    this.enter = demo.then((d) => homeLogin(this.api, d, () => void this.refresh()));
    el('sign-out').addEventListener('click', () => void this.enter?.then((e) => e.signOut()));
    await this.list(early.list);
    this.draw(await this.ask(early.opened));
    if (this.videos.some((v) => v.gate.pending)) await this.learnNames();
  }

  /** Gets the list again, with the names of passes that the edge was still reading. */
  private async learnNames(): Promise<void> {
    await this.list(request('GET', `/v1/videos?page_size=${pageSize}&wait=names`));
    await this.recheck();
  }

  /** Gets all pages of the list, and tries until that works. */
  private async list(begun?: Promise<Response>): Promise<void> {
    for (let first = begun; ; first = undefined) {
      try {
        const videos: Listed[] = [];
        let partial = false;
        for (let next: string | undefined = ''; next !== undefined && videos.length < most; ) {
          const page: { videos: Listed[]; next_page_token?: string; partial?: boolean } = await get(`/v1/videos?page_size=${pageSize}${next && `&page_token=${encodeURIComponent(next)}`}`, next ? undefined : first);
          videos.push(...page.videos);
          partial ||= page.partial === true;
          next = page.next_page_token;
        }
        this.videos = videos;
        this.partial = partial;
        return;
      } catch {
        view.clear();
        view.say('failed', home.unreachable);
        await new Promise((done) => setTimeout(done, again));
      }
    }
  }

  /** Asks what the viewer's wallet opens. */
  private async ask(begun?: Promise<Response>): Promise<Viewer> {
    try {
      return await get<{ wallet: string; videos: Opening[] }>('/v1/videos:opened', begun);
    } catch (e) {
      return e instanceof Problem && e.status === 401 ? 'nobody' : 'stale';
    }
  }

  /** Asks again, after signing in or out. */
  private async refresh(): Promise<void> {
    const asked = ++this.asked;
    view.say('loading', home.looking);
    const viewer = await this.ask();
    if (this.asked === asked) this.draw(viewer);
  }

  private draw(viewer: Viewer): void {
    const page = arrange(this.videos, viewer, seen, this.partial);
    const signIn = (label: string): Choice => ({ label, action: 'sign-in', main: true, run: () => void this.enter?.then((e) => e.open()) });
    view.say(page.state, page, page.signIn ? [signIn(page.state === 'signed-out' ? home.signIn : home.otherAccount)] : []);
    view.show(page);
    el('who').textContent = typeof viewer === 'object' ? short(viewer.wallet) : '';
    el('sign-out').hidden = viewer === 'nobody';
    if (typeof viewer !== 'object') el('links').hidden = true;
    else void import('./links').then((m) => m.showLinks(this.api)).catch(() => undefined); // the page is complete without them
    clearTimeout(this.timer);
    const unread = viewer === 'stale' || (typeof viewer === 'object' && viewer.videos.some((o) => o.opens === 'unknown'));
    if (unread) this.timer = window.setTimeout(() => void this.recheck(), again);
  }

  /** Asks again without a word, while a chain cannot be read. */
  private async recheck(): Promise<void> {
    const asked = ++this.asked;
    const viewer = await this.ask();
    if (this.asked === asked) this.draw(viewer);
  }
}

/** Requests a path, or reads the response that is on its way already. */
async function get<T>(path: string, begun?: Promise<Response>): Promise<T> {
  const resp = await (begun ?? request('GET', path));
  if (!resp.ok) throw await problemOf(resp);
  return (await resp.json()) as T;
}

// The edge makes two more pages from this one.
const { page } = document.body.dataset;
if (page) void import('../series/page').then((m) => (page === 'series' ? m.showSeries() : m.showMissing()));
else void new HomePage().run();
