// The card in place of the video: why it does not play, and what to do. A viewer who may watch does not need it for
// the first frame, so it is loaded after that. Until then, screen.ts shows a plain message.
import css from './card.css?inline';
import { button, type Choice } from '../ui/choice';
import { timeOfDay } from './cutofftexts';
import { make } from '../ui/dom';
import { t } from '../lang';
import { Locked, type Message } from './locked';
import { type MoreChoices, Panels } from './panels';
import type { Parts } from '../parts';
import { proofRows, rowsOf, saveAction } from './proof';
import { checkAgain, continuePurchase, cutOffActions, otherAccount, passActions } from './actions';
import { BuyAgain } from './buyagain';
import { Mending } from './mending';
import { offerAfter, Prices } from './prices';
import { missingText } from '../pass/plans';
import { together } from '../text/words';
import { endOf, withListRule } from './refusaltexts';
import { requirements } from './requirements';
import { audienceText } from '../pass/rule';
import { isSoldByCard } from '../shop/bycard';
import { leadsToShop, signInChoices, teaser, veil } from './signin';
import { offSite, type Page } from '../state';
import { textOf } from './texts';
import { noteSeen } from '../playback/seen';
import { isPreview } from '../preview/id';
import { TrailerOffer } from '../trailer/offer';
import { isTV } from '../ui/tv';

export class Card {
  private readonly teaser = make('div', { id: 'overlay-teaser', part: 'teaser' });
  private readonly rules = make('ul', { id: 'overlay-rules', part: 'rules' });
  private readonly more = make('details', { id: 'overlay-more' });
  private readonly proof = make('details', { id: 'overlay-proof' });
  private readonly panels: Panels | undefined;
  private readonly locked: Locked | undefined;
  private readonly buyAgain: BuyAgain;
  private readonly mending: Mending;
  private readonly prices: Prices;
  private readonly trailer: TrailerOffer;
  private at: number; // where the video is, or stopped

  /** On the watch page, panels around the player take what is folded into the card elsewhere. */
  constructor(
    private readonly parts: Parts,
    private readonly watchPage: boolean,
  ) {
    const { video, overlay, actions } = parts.screen;
    parts.screen.style(css);
    overlay.prepend(this.teaser);
    actions.before(this.rules);
    this.trailer = new TrailerOffer(parts, (seconds) => this.continueAfterOpening(seconds));
    actions.after(make('div', { class: 'folds' }, this.more, this.proof));
    parts.store.listen((now) => now.phase === 'active' && this.trailer.stop());
    if (watchPage && !isTV()) {
      this.panels = new Panels();
      this.locked = new Locked(parts);
    }
    this.buyAgain = new BuyAgain(parts);
    this.mending = new Mending(parts);
    this.prices = new Prices(parts);
    this.at = video.currentTime;
    video.addEventListener('timeupdate', () => (this.at = video.currentTime || this.at)); // a stopped player is at 0
    timeOfDay(); // the first call is slow, and must not delay a cut-off
  }

  /** Shows a state. Returns the card's own words and buttons. */
  draw(state: Page, choices: Choice[]): Message {
    const { locked } = this;
    const isLocked = !!locked?.explains(state);
    this.parts.screen.frame.toggleAttribute('data-locked', isLocked);
    if (locked && isLocked) return this.drawLocked(locked, state, choices);

    locked?.clear();
    return this.drawCard(state, choices);
  }

  /** Leaves the words and buttons to a panel of the page. */
  private drawLocked(locked: Locked, p: Page, choices: Choice[]): Message {
    const { login } = this.parts;
    this.panels?.clear();

    const remedy = this.mending.remedyIn(p);
    const said = textOf(p, { at: this.at, passkey: true, email: login.usesEmail, isOffered: true });
    if (remedy) locked.showRemedy(remedy);
    else if (p.phase === 'revoked') locked.showStep(p, said, [otherAccount(this.parts)]);
    else locked.showStep(p, said, p.phase === 'signed-out' ? signInChoices(choices, true) : choices);

    this.drawTeaser(p, veil(this.parts), !locked.hasFreeLesson);
    return { title: locked.veil, text: '', choices: [] };
  }

  private drawCard(state: Page, choices: Choice[]): Message {
    const gate = this.parts.about.facts?.gate;
    const needs = gate?.needs;
    const p = withListRule(state, needs);
    const hasRule = gate && !isSoldByCard(this.parts.about.facts);
    const audience = hasRule ? t('{sentence}.', { sentence: audienceText(gate) }) : '';
    const cutOff = p.phase === 'revoked' && p.reason !== offSite;
    const refused = p.phase === 'denied' ? this.arrange(choices) : undefined;
    if (refused && this.watchPage) queueMicrotask(() => continuePurchase(this.parts)); // it changes the state
    this.drawTeaser(p, p.phase === 'signed-out' ? teaser(this.parts) : []);
    this.prices.complete();

    const passkey = this.parts.login.usesPasskey;
    const email = this.parts.login.usesEmail;
    if (refused) this.panels?.refused(p, needs, refused.more, passkey, email);
    else if (cutOff) this.panels?.cutOff(p, needs, passkey);
    else this.panels?.clear();

    const folded = !this.panels && !isTV();
    const rules = folded ? requirements(p) : [];
    this.rules.replaceChildren(...(rules.length > 1 ? rules : [])); // the heading says it all for a single one
    const isSigningIn = p.phase === 'signed-out' || p.phase === 'unanswered';
    const offered =
      p.phase === 'signed-out' ? signInChoices(choices, this.watchPage, leadsToShop(this.parts)) : choices;
    const otherWays = isSigningIn && !isTV() ? offered.filter((c) => c.folded) : [];
    if (otherWays.length > 0) fold(this.more, t('Other ways to sign in'), [row(otherWays)]);
    else fold(this.more, t('More options'), folded && refused ? [row(Object.values(refused.more).flat())] : []);
    fold(
      this.proof,
      t('Details'),
      folded && (refused || cutOff)
        ? [make('dl', {}, ...rowsOf(proofRows(p, needs, passkey))), row(saveAction(p))]
        : [],
    );

    const remedy = this.mending.remedyIn(p);
    if (remedy) return isTV() ? { ...remedy, choices } : remedy; // a television cannot open Stripe's pages

    let shown = offered.filter((c) => !otherWays.includes(c));
    if (refused)
      shown = [...refused.main, ...(isTV() ? Object.values(refused.more).flat() : [])]; // a remote control cannot unfold
    else if (cutOff) shown = cutOffActions(this.parts, this.buyAgain.isPossible());
    const isOffered = shown.some((c) => /^(offer|get-pass|free-pass|another-pass)/.test(c.action));
    const { title, text } = textOf(p, { audience, at: this.at, passkey, email, isOffered, ...(needs && { needs }) });
    // Only the facts say whether people sign in with a wallet.
    if (p.phase === 'signed-out' && !this.parts.about.facts) return { title, text: '', choices: shown };

    const missing = refused && p.refusal ? missingText(offerAfter(this.parts, p.refusal)) : '';
    return { title, text: together(text, missing), choices: shown };
  }

  /** Shows the poster and the offer before a sign-in, and the trailer's button there or below a refusal. */
  private drawTeaser({ phase }: Page, content: Element[], offersTrailer = true): void {
    const { about, host, screen } = this.parts;
    const { element } = this.trailer;
    // The button stays in its place between two drawings, or it would lose the focus.
    for (const old of [...this.teaser.children]) if (old !== element) old.remove();
    this.teaser.prepend(...content);
    const trailer = host.handOver || !offersTrailer ? undefined : about.facts?.trailer;
    if (!trailer || (phase !== 'signed-out' && phase !== 'denied')) {
      element.remove();
      return;
    }
    void this.trailer.offer(trailer);
    if (phase === 'signed-out' && element.parentNode !== this.teaser) this.teaser.append(element);
    if (phase === 'denied' && element.previousSibling !== screen.actions) screen.actions.after(element);
  }

  /** Lets the video start where the viewer has left its opening, also after they have got a pass on another page. */
  private continueAfterOpening(seconds: number): void {
    const { id, about, host, player } = this.parts;
    if (!about.facts?.trailer_is_opening || host.start || seconds <= player.position.start) return;
    player.position.start = seconds;
    if (host.edge === location.origin && !isPreview(id)) noteSeen(id, seconds, about.facts.duration_seconds);
  }

  /** Picks the main button of a refusal: a way to a pass, or else another account. Further plans stand beside it. */
  private arrange(signIn: Choice[]): { main: Choice[]; more: MoreChoices } {
    const passes = passActions(this.parts);
    const accounts = signIn.map((c) => ({ ...c, main: false }));
    const check = [checkAgain(this.parts)];
    if (this.parts.store.now.refusal?.pending) return { main: [], more: { passes, accounts, check } };
    const awaitsRenewal = !!endOf(this.parts.store.now.refusal);
    const first = passes.shift() ?? (awaitsRenewal ? check.shift() : accounts.shift());
    const isSale = (c: Choice): boolean => c.action !== 'offer';
    // Whoever has used the wrong address must see that way out before buying again.
    const isOtherAddress = (c: Choice): boolean => c.action === 'email' && this.parts.login.usesEmail;
    return {
      main: first ? [{ ...first, main: true }, ...passes.filter(isSale), ...accounts.filter(isOtherAddress)] : [],
      more: { passes: passes.filter((c) => !isSale(c)), accounts: accounts.filter((c) => !isOtherAddress(c)), check },
    };
  }
}

const row = (choices: Choice[]): HTMLElement => make('div', { class: 'choices' }, ...choices.map(button));

/** Fills a fold, or hides it if there is nothing to put in. */
function fold(details: HTMLDetailsElement, summary: string, content: HTMLElement[]): void {
  details.hidden = content.length === 0;
  details.open &&= !details.hidden;
  details.replaceChildren(...(details.hidden ? [] : [make('summary', {}, summary), ...content]));
}
