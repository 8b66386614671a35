// The home page: the viewer's passes and courses, the videos that creators list, and where the viewer stopped.
import { Api, Problem, problemOf, request } from '../api/api';
import { patiently } from '../browser/patiently';
import { linked, notedAccount, known } from '../passkey/known';
import type { Library } from './library';
import type { HomeLogin, SignInFacts } from './login';
import { type Listed, type Opening, type Shown, type Site, type Viewer, arrange } from './list';
import type { Offers } from './offers';
import { onSignOut, showAccount } from './header';
import type { Buy } from './passes';
import { el } from '../ui/dom';
import * as view from './view';
import { translate, translated } from '../lang';
import type { Choice } from '../ui/screen';
import { mergeSeen, seen } from '../playback/seen';
import { forgetVisits } from '../playback/settings';
import type { Promotion } from '../shop/promotion';
import { together } from '../text/words';
import { askEarly, type HomeStartup, pageSize } from './startup';
import { home } from './texts';

const again = 5_000; // ms until a list that failed is requested again
const offersWithin = 1_000; // ms
const most = 500; // videos
const longestTimer = 86_400_000; // ms; much longer ones fire at once

class HomePage {
  private readonly api = new Api();
  private videos: Listed[] = [];
  private site: Site = {};
  private enter: Promise<HomeLogin> | undefined;
  private offers: Offers | undefined;
  private passes: typeof import('./passes') | undefined;
  private viewer: Viewer | undefined;
  private asked = 0; // only the latest answer is used
  private timer = 0;
  private buying = false; // the page is not drawn again meanwhile

  async run(): Promise<void> {
    const early = window.asked ?? askEarly();
    await translated();
    translate(document);
    view.say('loading', home.loading);
    view.wait();
    const demo = this.api.demo(early.demo).catch(() => null);
    const login = import('./login');
    const passes = patiently(() => import('./passes')).then((m) => (this.passes = m));
    const offers = this.followOffers();
    await this.list(early.list);
    this.enter = Promise.all([login, demo]).then(([m, d]) => m.homeLogin(this.api, d, this.signInFacts(), () => void this.refresh()));
    el('sign-in').addEventListener('click', () => void this.enter?.then((e) => e.open()));
    onSignOut(() => this.signOut());
    window.addEventListener('pageshow', (e) => e.persisted && void this.recheck()); // back from a video
    const { asked } = this;
    const [viewer] = await Promise.all([this.ask(early), passes]);
    if (viewer === 'nobody' && this.videos.length > 0) await offers;
    if (this.asked !== asked) return; // an email's login has arrived meanwhile
    this.draw(viewer);
    if (isOtherThanLinked(viewer)) void this.enter.then((e) => e.open());
    else if (viewer === 'nobody') void this.enter.then((e) => e.resume());
    if (this.videos.some((v) => v.gate.pending)) await this.learnNames();
    else if (typeof viewer === 'object' && viewer.library?.passes.some((p) => p.partial)) await this.recheck();
  }

  /** Resolves once a stranger's page can be drawn without its top changing. Prices on a chain may follow later. */
  private followOffers(): Promise<void> {
    return new Promise((done) => {
      setTimeout(done, offersWithin);
      import('../shop/promotion').then(
        (m) => m.followPromotions('', (all) => this.showOffers(all).then(done)),
        () => done(),
      );
    });
  }

  /** The ways to sign in follow from what the listed videos need. */
  private signInFacts(): SignInFacts {
    const gated = this.videos.filter((v) => !v.gate.public);
    const page = this;
    return {
      ...this.site,
      for_wallets: gated.some((v) => v.for_wallets),
      get offer() {
        const plans = page.offers?.promotions.flatMap((p) => p.plans ?? []) ?? [];
        return { plans: gated.every((v) => v.by_card) ? plans : plans.filter((plan) => plan.kind !== 'card') };
      },
    };
  }

  private async showOffers(promotions: Promotion[]): Promise<void> {
    if (promotions.length === 0 && !this.offers) return;
    const code = await import('./offers').catch(() => undefined);
    if (!code) return;

    this.offers ??= new code.Offers();
    this.offers.promotions = promotions;
    if (this.viewer) this.draw(this.viewer);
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
        const site: Site = {};
        for (let next: string | undefined = ''; next !== undefined && videos.length < most; ) {
          const page: { videos: Listed[]; next_page_token?: string } & Site = await get(
            `/v1/videos?page_size=${pageSize}${next && `&page_token=${encodeURIComponent(next)}`}`,
            next ? undefined : first,
          );
          videos.push(...page.videos);
          const { library, passkey_domain, site_moved, account_page } = page;
          Object.assign(site, { library, passkey_domain, site_moved, account_page, partial: site.partial || page.partial });
          next = page.next_page_token;
        }
        this.videos = videos;
        this.site = site;
        return;
      } catch {
        view.clear();
        view.say('failed', home.unreachable);
        await new Promise((done) => setTimeout(done, again));
      }
    }
  }

  /** Asks what the viewer's account opens. */
  private async ask(begun?: HomeStartup): Promise<Viewer> {
    const { asked } = this;
    const isCurrent = (): boolean => this.asked === asked; // not after a sign-out
    const unread: Library = { passes: [], courses: [], partial: true };
    const library = get<Library>('/v1/library', begun?.library).catch(() => unread);
    try {
      const opened = await get<{ wallet: string; videos: Opening[] }>('/v1/videos:opened', begun?.opened);
      const passkey = notedAccount().toLowerCase() === opened.wallet.toLowerCase();
      const own = await library;
      if (isCurrent()) mergeSeen({ wallet: opened.wallet, positions: own.positions ?? [] });
      if (!this.site.library) return { ...opened, passkey };
      // A customer must not read that they have nothing, only because a server does not answer.
      return own.partial && own.passes.length + own.courses.length === 0 && this.videos.length === 0 ? 'stale' : { ...opened, passkey, library: own };
    } catch (e) {
      return e instanceof Problem && e.status === 401 ? 'nobody' : 'stale';
    }
  }

  private async signOut(): Promise<void> {
    await (await this.enter)?.signOut();
    forgetVisits();
  }

  /** Asks again, after signing in or out. */
  private async refresh(): Promise<void> {
    const asked = ++this.asked;
    view.say('loading', home.looking);
    const viewer = await this.ask();
    if (this.asked === asked) this.draw(viewer);
  }

  private draw(viewer: Viewer): void {
    if (this.buying) return;
    const page = arrange(this.videos, viewer, seen, this.site);
    const account = typeof viewer === 'object' ? viewer : undefined;
    const run = (): void => void this.enter?.then((e) => e.open());
    const signIn = (label: string): Choice => ({ label, action: 'sign-in', main: !offersLead(), run });
    view.show(page);
    this.viewer = viewer;
    this.offers?.show(viewer);
    const choices = page.signIn && !hasBand() ? [signIn(page.state === 'signed-out' ? home.signIn : home.otherAccount)] : [];
    view.say(page.state, branded(page, this.site), choices);
    this.passes?.showPasses(page.passes ?? [], account && !account.passkey ? this.buyFor(account.wallet) : undefined);
    showAccount(account?.wallet ?? '', { accountPage: this.site.account_page, offersSignIn: hasBand() });
    el('sign-out').hidden = viewer === 'nobody';
    if (typeof viewer !== 'object') el('links').hidden = true;
    else void import('./links').then((m) => m.showLinks(this.api)).catch(() => undefined); // the page is complete without them
    clearTimeout(this.timer);
    const unread = viewer === 'stale' || account?.library?.partial || account?.videos.some((o) => o.opens === 'unknown');
    const ends = (page.passes ?? []).flatMap((p) => (p.ends_at && !p.ended ? [Date.parse(p.ends_at) - Date.now()] : []));
    const lacksPrices = page.passes?.some((p) => p.partial);
    const wait = unread || lacksPrices ? again : Math.max(Math.min(...ends), again);
    if (wait < longestTimer) this.timer = window.setTimeout(() => void this.recheck(), wait);
  }

  private buyFor(account: string): Buy {
    return async (sale, say) => {
      const wallet = async () => (await this.enter)?.walletOf(account);
      this.buying = true;
      const arrived = await import('./buy').then((m) => m.buy(m.shopFor(sale, account, wallet), sale, say)).finally(() => (this.buying = false));
      if (arrived) await this.recheck();
    };
  }

  /** Asks again without a word, while a chain cannot be read or when a pass has ended. */
  private async recheck(): Promise<void> {
    const asked = ++this.asked;
    const viewer = await this.ask();
    if (this.asked === asked) this.draw(viewer);
  }
}

const offersLead = (): boolean => el('offers').classList.contains('leading');

/** On the band of a site that sells, signing in moves to the header. */
const hasBand = (): boolean => el('hello').classList.contains('night');

/** Greets a stranger with the site's name and its words, which the edge has put into the page. */
function branded(page: Shown, { partial }: Site): { title: string; text: string } {
  const meta = (name: string): string => document.querySelector<HTMLMetaElement>(`meta[name=${name}]`)?.content ?? '';
  if (page.state !== 'signed-out' && page.state !== 'empty') return page;
  const about = meta('description') && together(meta('description'), partial ? home.partial : '');
  if (hasBand()) return { title: meta('application-name') || location.hostname, text: about };
  return { title: meta('application-name') || page.title, text: about || page.text };
}

/** Whether a claim link has led here, and its passkey is not the one that is signed in. */
function isOtherThanLinked(viewer: Viewer): boolean {
  const link = linked();
  if (!link || viewer === 'stale') return false;
  return viewer === 'nobody' || known()?.key !== link.key || !viewer.passkey;
}

/** Requests a path, or reads the response that is on its way already. */
async function get<T>(path: string, begun?: Promise<Response>): Promise<T> {
  const resp = await (begun ?? request('GET', path));
  if (!resp.ok) throw await problemOf(resp);
  return (await resp.json()) as T;
}

const logo = document.querySelector<HTMLImageElement>('img.logo');
if (logo) void import('../ui/logo').then((m) => m.showLogo(logo));

// The edge makes two more pages from this one.
const { page } = document.body.dataset;
if (page === 'series') void patiently(() => import('../series/page')).then((m) => new m.SeriesPage().run());
else if (page) void import('./missing').then((m) => m.showMissing());
else void new HomePage().run();
