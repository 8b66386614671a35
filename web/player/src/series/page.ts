// The page of a series, which sells it to strangers and leads customers to their next episode. The edge makes it from
// the home page.
import { Api, Problem, problemOf, request } from '../api/api';
import { onSignOut, showAccount } from '../home/header';
import type { Library } from '../home/library';
import type { HomeLogin } from '../home/login';
import { showMissing } from '../home/missing';
import { home } from '../home/texts';
import * as view from '../home/view';
import { translate, translated } from '../lang';
import { mergeSeen, readPositions, seen } from '../playback/seen';
import { forgetVisits } from '../playback/settings';
import { followPromotions, promotionsAt } from '../shop/promotion';
import { el } from '../ui/dom';
import { nextLook } from '../upcoming/starts';
import { isFreeEpisode } from './list';
import type { Series, Visit } from './series';
import { SeriesView } from './view';

const again = 5_000; // ms until a request that failed is repeated
const namesAfter = 1_000; // ms that the edge gets to read the names of passes
/** The first drawing waits so many ms for the offer and the viewer, or its main button would change under a finger. */
const detailsWithin = 1_500;

const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

export class SeriesPage {
  private readonly api = new Api();
  private readonly view = new SeriesView();
  private readonly visit: Omit<Visit, 'series'> = {
    promotion: undefined,
    isSignedIn: false,
    passes: [],
    others: [],
    seenAt: seen,
  };
  private series: Series | undefined;
  private wallet = '';
  private login: Promise<HomeLogin> | undefined;
  private accountPage: string | undefined;
  private asked = 0; // only the latest answer is used

  async run(): Promise<void> {
    const details = Promise.race([this.askAboutViewer(), pause(detailsWithin)]);
    el('sign-in').addEventListener('click', () => void this.login?.then((ways) => ways.open()));
    onSignOut(() => this.signOut());
    // Back from an episode, or from the checkout.
    addEventListener('pageshow', (e) => e.persisted && void this.askAboutViewer());

    await this.follow(details);
  }

  /** Shows the series in the page's address, and follows it while episodes are announced. */
  private async follow(details: Promise<void>): Promise<void> {
    for (let round = 0; ; round++) {
      let wait = again;
      try {
        const [resp] = await Promise.all([request('GET', `/v1${location.pathname}`), translated(), details]);
        if (round === 0) translate(document);
        if (!resp.ok) throw await problemOf(resp);

        const series = (await resp.json()) as Series;
        this.series = series;
        this.draw();

        const starts = series.videos.filter((v) => v.upcoming).map((v) => Date.parse(v.publish_at ?? '') || 0);
        if (round < 2 && series.videos.some((v) => v.gate?.pending)) wait = namesAfter;
        else if (starts.length === 0) return;
        else wait = nextLook(Math.min(...starts) - Date.parse(resp.headers.get('date') ?? '') || 0, 3);
      } catch (e) {
        if (e instanceof Problem && e.status === 404) {
          this.series = undefined;
          return showMissing();
        }
        if (!this.series) view.say('failed', home.unreachable);
      }
      await pause(wait);
    }
  }

  /** Learns who is signed in, and what they can buy. Prices on a chain may follow later. */
  private async askAboutViewer(): Promise<void> {
    const asked = ++this.asked;
    const { visit } = this;
    const offer = new Promise<void>((done) => {
      void followPromotions(`series=${location.pathname.split('/')[2]}`, ([promotion]) => {
        if (this.asked === asked) visit.promotion = promotion;
        this.draw();
        done();
      });
    });
    const [viewer] = await Promise.all([readPositions('/v1/library/positions'), offer]);

    const isLacking = visit.promotion && !visit.promotion.held;
    const library =
      viewer && isLacking && (await this.api.call<Library>('GET', '/v1/library?details=quick').catch(() => undefined));
    if (this.asked !== asked) return;

    if (viewer) mergeSeen(viewer);
    this.wallet = viewer?.wallet ?? '';
    visit.isSignedIn = !!viewer;
    visit.passes = library ? library.passes : [];
    this.draw();

    if (isLacking) void this.askForOthers();
  }

  private async askForOthers(): Promise<void> {
    if (!this.visit.promotion?.plans?.some((plan) => plan.more_videos)) return;

    this.visit.others = await promotionsAt('/v1/offers?details=quick');
    this.draw();
  }

  private draw(): void {
    const { series, visit } = this;
    if (!series) return;

    view.say('series', { title: series.title, text: '' });
    this.view.draw({ ...visit, series });
    if (!this.view.element.isConnected) el('lists').replaceChildren(this.view.element);

    const gated = series.videos.find((v) => !isFreeEpisode(v));
    if (gated) this.login ??= this.startLogin(gated.id);
    showAccount(this.wallet, { accountPage: this.accountPage, offersSignIn: !!gated });
  }

  /** The ways to sign in are those of a gated episode. */
  private async startLogin(video: string): Promise<HomeLogin> {
    const [{ homeLogin }, demo, facts] = await Promise.all([
      import('../home/login'),
      this.api.demo().catch(() => null),
      this.api.video(video).catch(() => undefined),
    ]);
    const ways = homeLogin(this.api, demo, facts ?? {}, () => void this.askAboutViewer());
    if (!this.wallet) ways.resume();

    this.accountPage = facts?.account_page;
    this.draw();
    return ways;
  }

  private async signOut(): Promise<void> {
    forgetVisits();
    if (this.login) return (await this.login).signOut();

    await this.api.signOut();
    await this.askAboutViewer();
  }
}
