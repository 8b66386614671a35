// The demo's panel: which of its wallets hold the pass of this video, their addresses, and buttons to
// transfer the pass. It is in English only.
import type { DemoConfig } from '../api/api';
import { button } from '../ui/choice';
import './demo.css';
import type { DemoWallet, Holding, Passes } from './pass';
import { type Reading, readRule, type Wanted } from './rule';
import { el, make } from '../ui/dom';
import { words } from '../api/errors';
import { short } from '../text/short';

const lookEvery = 3_000; // ms
const unreachable = "The demo's chain cannot be reached.";

/** Shows the panel for the gate that `rule` returns. Calls `moved` after each transfer. */
export async function startDemo(demo: DemoConfig, rule: () => unknown, moved: () => void): Promise<void> {
  const { Passes } = await import('./pass');
  const panel = new Panel(demo, new Passes(demo), rule, moved);
  // The rule or the holders may have been changed in the studio.
  document.addEventListener('streamgate:state', () => void panel.refresh());
  window.addEventListener('focus', () => void panel.refresh());
  setInterval(() => panel.look(), lookEvery);
  await panel.refresh();
}

class Panel {
  private readonly heading = make('h2', { id: 'demo-heading' });
  private readonly hint = make('p', { class: 'hint' });
  private readonly choice = make('select', { 'aria-label': 'Pass to show' });
  private readonly note = make('p', { id: 'chain-note', role: 'status' });
  private readonly people = make('ul', { id: 'people' });
  private readonly rows;
  private pass: Wanted | undefined;
  private reads = 0; // only the latest is shown
  private sending = false;
  private looking = false;

  constructor(
    private readonly demo: DemoConfig,
    private readonly passes: Passes,
    private readonly rule: () => unknown,
    private readonly moved: () => void,
  ) {
    this.rows = demo.wallets.map((wallet) => {
      const label = make('span', { class: 'holder' }, wallet.name);
      const address = make('code', {}, short(wallet.address));
      const copy = make('button', { type: 'button', class: 'copy', 'data-action': `copy:${wallet.name}`, 'aria-label': `Copy ${wallet.name}'s address`, title: wallet.address }, 'Copy');
      copy.addEventListener('click', () => void this.copy(wallet, address));
      const send = button({ label: `Send the pass to ${wallet.name}`, action: `send:${wallet.name}`, run: () => void this.send(wallet) }) as HTMLButtonElement;
      send.hidden = true;
      return { label, send, item: make('li', {}, label, make('span', { class: 'address' }, address, copy), send) };
    });
    this.people.append(...this.rows.map((r) => r.item));
    this.choice.hidden = true;
    this.choice.addEventListener('change', () => void this.refresh());
    el('demo').lang = 'en';
    el('demo').replaceChildren(this.heading, this.hint, this.choice, this.people, this.note);
  }

  /** Notices a transfer that was made in another browser. It leaves an open list of passes alone. */
  look(): void {
    if (this.looking || document.hidden || document.activeElement === this.choice) return;
    this.looking = true;
    void this.refresh().finally(() => {
      this.looking = false;
    });
  }

  /** Reads the chain and shows the result. During a transfer it does nothing, because the transfer ends with it. */
  async refresh(): Promise<void> {
    if (this.sending) return;
    const read = ++this.reads;
    const reading = readRule(this.rule(), this.demo.chain_id);
    const chosen = Math.max(0, reading.passes.findIndex((p) => p.contract === this.choice.value));
    const pass = reading.passes[chosen];
    try {
      const [names, holdings] = await Promise.all([Promise.all(reading.passes.map((p) => this.passes.name(p.contract))), pass ? this.passes.holdings(pass) : []]);
      if (read !== this.reads) return;
      this.pass = pass;
      this.heading.textContent = names[chosen] ?? (reading.open ? 'Open to all' : 'Demo wallets');
      this.hint.textContent = hintFor(reading, holdings);
      this.choice.replaceChildren(...reading.passes.map((p, i) => new Option(names[i], p.contract, false, i === chosen)));
      this.choice.hidden = names.length < 2;
      this.show(holdings);
      if (this.note.textContent === unreachable) this.note.textContent = '';
    } catch {
      if (read !== this.reads) return;
      this.heading.textContent ||= 'Demo wallets';
      this.note.textContent = unreachable;
    }
    this.setBusy(false);
    el('demo').hidden = false;
  }

  private show(holdings: Holding[]): void {
    for (const [i, { item, label, send }] of this.rows.entries()) {
      const name = this.demo.wallets[i]?.name ?? '';
      const held = holdings[i]?.ids.length ?? 0;
      item.classList.toggle('holds', held > 0);
      label.textContent = held === 0 ? name : `${name} holds ${held === 1 ? 'the pass' : `${held} passes`}`;
      send.hidden = !holdings.some((h, j) => j !== i && h.ids.length > 0);
    }
  }

  private setBusy(busy: boolean): void {
    this.people.setAttribute('aria-busy', String(busy));
    for (const { send } of this.rows) send.disabled = busy;
  }

  private async send(to: DemoWallet): Promise<void> {
    if (!this.pass) return;
    this.sending = true;
    this.reads++;
    this.setBusy(true);
    this.note.textContent = 'Transferring the pass …';
    try {
      this.note.textContent = `Block ${await this.passes.send(this.pass, to)}: ${to.name} has the pass.`;
      this.moved();
    } catch (e) {
      this.note.textContent = words(e);
    }
    this.sending = false;
    await this.refresh();
  }

  private async copy(wallet: DemoWallet, shown: HTMLElement): Promise<void> {
    try {
      await navigator.clipboard.writeText(wallet.address);
      this.note.textContent = `Copied ${wallet.name}'s address.`;
    } catch {
      shown.textContent = wallet.address;
      getSelection()?.selectAllChildren(shown);
      this.note.textContent = 'The browser did not allow copying. The address is selected for you.';
    }
  }
}

function hintFor({ open, passes, simple }: Reading, holdings: Holding[]): string {
  if (open) return 'Everybody may watch this video, with or without a pass.';
  if (passes.length === 0) return 'No pass of this video can be sent from here. Use these addresses to try its rule.';
  if (holdings.every((h) => h.ids.length === 0)) return 'Neither wallet holds this pass. Copy an address and give it one in the studio.';
  return simple ? 'Only its holders can watch this video. Send it to the other wallet and see.' : "This pass is part of the video's rule. Send it to the other wallet and see.";
}
