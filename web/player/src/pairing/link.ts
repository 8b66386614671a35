// The page on the phone: the viewer types the code that another screen shows, and a wallet allows that
// screen to play one video.
import { Api, Problem, type VideoFacts } from '../api/api';
import { el, make } from '../ui/dom';
import { words } from '../api/errors';
import { type PairingRequest, approve, decline, message, type } from './requests';
import { type Choice, button } from '../ui/choice';
import { t, translate, translated } from '../lang';
import { keep, showScreens } from './screens';
import { expected } from '../passkey/known';
import { passkeyDomain, signWithPasskey } from '../passkey/way';
import { audienceText } from '../pass/rule';
import { short } from '../text/short';
import { blank, type Unsigned } from '../state';
import { deviceText } from './codetexts';
import { linkTexts as say } from './linktexts';
import { textOf } from '../card/texts';
import { isPhone, walletApps } from '../signin/walletapps';
import { WalletError } from '../signin/walleterror';
import { demoWallets, discover, injected, type Wallet } from '../signin/wallets';
import { showLogo } from '../ui/logo';

const api = new Api();
const main = el('main');
const wallets: Wallet[] = [];
let showing: () => void = () => undefined; // shows the current step again, when a wallet appears

/** Replaces what the page shows. */
function show(title: string, text: string, choices: Choice[], sign = '', ...between: Node[]): void {
  const ring = sign ? [make('span', { class: `ring big ${sign}`, 'aria-hidden': 'true' })] : [];
  main.replaceChildren(...ring, make('h1', {}, title), ...(text ? [make('p', { class: 'soft' }, text)] : []), ...between, make('div', { class: 'choices' }, ...choices.map(button)));
}

/** The first step: the code, in a browser that has a wallet. */
function start(): void {
  showing = start;
  if (wallets.length === 0 && !passkeyDomain(location.origin)) {
    withoutWallet();
    return;
  }
  if (document.getElementById('typed')) return; // a further wallet must not delete what was typed
  const input = make('input', { id: 'typed', autocomplete: 'one-time-code', autocapitalize: 'characters', spellcheck: 'false', maxlength: '9', 'aria-describedby': 'problem' });
  const problem = make('p', { id: 'problem', class: 'error', role: 'alert' });
  const go = make('button', { class: 'main', 'data-action': 'go' }, say.go);
  const form = make('form', {}, make('label', { for: 'typed' }, say.label), input, problem, go);
  form.addEventListener('submit', (e) => {
    e.preventDefault();
    go.disabled = true;
    problem.textContent = '';
    look(input.value.normalize('NFKC')).catch((e: unknown) => {
      input.setAttribute('aria-invalid', 'true');
      problem.textContent = codeProblem(e);
      go.disabled = false;
      input.focus();
    });
  });
  show(say.title, say.intro, [], '', form);
  input.focus();
}

function codeProblem(e: unknown): string {
  if (e instanceof Problem && e.status === 400) return say.malformed;
  if (e instanceof Problem && e.status === 404) return say.unknown;
  return words(e);
}

function withoutWallet(): void {
  const address = location.origin + location.pathname;
  const copy: Choice = {
    label: say.copy,
    action: 'copy',
    run: () => {
      const label = (text: string): void => main.querySelector('[data-action="copy"]')?.replaceChildren(text);
      (navigator.clipboard?.writeText(address) ?? Promise.reject(new Error('no clipboard'))).then(
        () => label(say.copied),
        () => label(address), // to be copied by hand
      );
    },
  };
  if (!isPhone()) {
    show(say.noWalletHere, say.noWalletHereText, [copy]);
    return;
  }
  const apps = walletApps(new URL(address)).map((a, i) => ({ label: a.name, action: `app:${a.name}`, href: a.link, main: i === 0, run: () => undefined }));
  show(say.noWallet, say.noWalletText, [...apps, copy]);
}

/** Learns what the screen with this code asks for. */
async function look(code: string): Promise<void> {
  const asked = await type(api, code);
  ask(code, asked, await api.named(asked.video));
}

/** The second step: says which screen asks for which video, and offers the wallets. */
function ask(code: string, asked: PairingRequest, video: VideoFacts, allWays = false): void {
  showing = () => ask(code, asked, video, allWays);
  const { screen, site } = asked;
  const row = (name: string, value: string, other = false): Node[] => [make('dt', {}, name), make('dd', other ? { class: 'other' } : {}, value)];
  const facts = make('dl', { class: 'facts' }, ...row(say.screen, deviceText(screen.agent, screen.country)), ...row(say.network, screen.same_network ? say.sameNetwork : say.otherNetwork, !screen.same_network), ...row(say.site, site));
  const demo = (w: Wallet): boolean => !w.asks;
  const sign: Choice[] = wallets.map((w) => ({ label: demo(w) ? say.signAs(w.name) : say.sign(w.name), action: `wallet:${w.id}`, icon: w.icon, run: () => void signWith(w, code, asked, video) }));
  const domain = passkeyDomain(location.origin, video.passkey_domain);
  const passkey: Choice[] = domain ? [{ label: 'Allow with a passkey', action: 'passkey', run: () => void withPasskey(domain, code, asked, video) }] : [];
  const apps = wallets.every((w) => w.id === 'walletconnect') ? [{ label: say.other, action: 'apps', run: withoutWallet }] : [];
  const others = { label: 'Other ways to sign in', action: 'other-ways', run: () => ask(code, asked, video, true) };
  const isPasskeyAlone = passkey.length > 0 && !!expected() && !allWays;
  const ways = (isPasskeyAlone ? [...passkey, others] : [...sign, ...passkey, ...apps]).map((c, i) => ({ ...c, main: i === 0 && c.action !== 'apps' }));
  show(say.ask, '', [...ways, { label: say.decline, action: 'decline', run: () => void refuse(code) }], '', make('h2', {}, video.title), make('p', { class: 'soft' }, audienceText(video.gate)), facts, make('p', { class: 'notice' }, say.warning));
}

async function refuse(code: string): Promise<void> {
  showing = () => undefined;
  await decline(api, code).catch(() => undefined); // the code expires anyway
  show(say.declined, say.declinedText, [{ label: say.another, action: 'another', run: start }], 'no');
}

const chainOf = (video: VideoFacts): number => Number(/"chain":\s*(\d+)/.exec(JSON.stringify(video.gate.rule ?? {}))?.[1]) || 1;

async function allow(code: string, asked: PairingRequest, video: VideoFacts, text: string, signature: string): Promise<void> {
  const { token, expires_at } = await approve(api, code, text, signature);
  keep({ token, until: expires_at, title: video.title, agent: asked.screen.agent });
  show(say.done, say.doneText, [], 'in');
  showScreens(api);
}

async function withPasskey(domain: string, code: string, asked: PairingRequest, video: VideoFacts): Promise<void> {
  showing = () => undefined;
  try {
    const at = { domain, edge: location.origin, video: video.id };
    const { issued, signature } = await signWithPasskey(at, (address) => message(api, code, address, chainOf(video)));
    await allow(code, asked, video, issued.message, signature);
  } catch (e) {
    const why = e instanceof Problem && e.kind === 'denied' ? audienceText(video.gate) : words(e);
    show(t('That did not work'), why, [{ label: 'Back', action: 'other', run: () => ask(code, asked, video) }], 'no');
  }
}

/** The third step: the wallet signs. */
async function signWith(w: Wallet, code: string, asked: PairingRequest, video: VideoFacts, as?: string, other?: string): Promise<void> {
  const back: Choice = { label: say.other, action: 'other', run: () => ask(code, asked, video) };
  showing = () => undefined;
  let left = false; // the viewer does not wait for the wallet
  const leave = (): void => {
    left = true;
    back.run();
  };
  show(say.asking, say.askingText(w.name), [{ ...back, run: leave }], 'turn');
  const again = (label: string, address?: string, instead?: string): Choice => ({ label, action: 'again', main: true, run: () => void signWith(w, code, asked, video, address, instead) });
  let address = as ?? '';
  try {
    address ||= await w.address(other);
    const chain = (await w.chain?.()) ?? chainOf(video);
    const { message: text } = await message(api, code, address, chain);
    const signature = await w.sign(text, address);
    if (left) return;
    await allow(code, asked, video, text, signature);
  } catch (e) {
    if (left) return;
    if (e instanceof WalletError) unsigned({ why: e.why, wallet: w.name, detail: e.message }, [again(say.again), back]);
    else if (e instanceof Problem && e.signer) unsigned({ why: 'other-account', wallet: w.name, asked: address, signed: e.signer }, [again(`${say.again}: ${short(e.signer)}`, e.signer), back]);
    else if (e instanceof Problem && e.kind === 'denied') show(say.refused, t('{sentence}.', { sentence: audienceText(video.gate) }), [...(w.asks ? [again(t('Try another account of {wallet}', { wallet: w.name }), undefined, address)] : []), back], 'no');
    else if (e instanceof Problem && e.status === 404) show(say.failed, say.unknown, [{ label: say.another, action: 'another', main: true, run: start }], 'no');
    else show(say.failed, words(e), [again(say.again), back], 'no');
  }
}

function unsigned(why: Unsigned, choices: Choice[]): void {
  const { title, text } = textOf({ ...blank, phase: 'unsigned', unsigned: why });
  show(title, text, choices, 'no');
}

async function run(): Promise<void> {
  await translated();
  translate(document);
  showScreens(api);
  const demo = await api.demo().catch(() => null);
  if (demo) wallets.push(...demoWallets(demo));
  discover((w) => {
    if (wallets[0]?.id === 'injected') wallets.shift(); // the same wallet, under its own name
    wallets.push(w);
    showing();
  }, new AbortController().signal);
  const only = injected();
  if (only && wallets.length === 0) wallets.push(only);
  start();
}

document.querySelectorAll<HTMLImageElement>('img.logo').forEach(showLogo);
void run();
