// The panels around the player of the watch page, after a refusal or a cut-off.
import { button, type Choice } from '../ui/choice';
import { isBurnt, movedText } from './cutofftexts';
import { make } from '../ui/dom';
import { spoken, t } from '../lang';
import css from './panels.css?inline';
import { proofRows, rowsOf, saveAction } from './proof';
import { requirements } from './requirements';
import type { Needs } from '../pass/rule';
import { addStyle } from '../ui/screen';
import type { Page } from '../state';

/** The buttons that the card of a refusal has no room for. */
export interface MoreChoices {
  passes: Choice[];
  accounts: Choice[];
  check: Choice[];
}

const panel = (title: string, ...content: Node[]): HTMLElement =>
  make('section', { class: 'panel' }, make('h2', {}, title), ...content);
const hint = (text: string): HTMLElement => make('p', {}, text);
const buttons = (choices: Choice[]): HTMLElement =>
  make('div', { class: 'buttons' }, ...choices.map((c) => button({ ...c, main: false })));

export class Panels {
  private readonly below = make('div', { id: 'why', class: 'stopped' });
  private readonly beside = make('div', { id: 'what-now', class: 'stopped' });
  // These stay open when the panels are drawn again.
  private readonly details = make('details');
  private readonly otherWays = make('details');

  constructor() {
    addStyle(document, css);
    document.querySelector('.under')?.after(this.below);
    document.getElementById('demo')?.after(this.beside); // so that the demo's buttons stay in place
  }

  clear(): void {
    this.show([], []);
  }

  refused(
    p: Page,
    needs: Needs | undefined,
    { passes, accounts, check }: MoreChoices,
    passkey: boolean,
    email = false,
  ): void {
    const holder = passkey ? t('What this passkey holds') : t('What this wallet holds');
    const holds = panel(
      p.refusal?.rules ? (email ? t('Your passes') : holder) : t('The proof'),
      make('ul', { id: 'holds' }, ...requirements(p)),
      buttons([...check, ...saveAction(p)]),
      this.detailsOf(p, needs, passkey),
    );
    const beside = [];
    if (passes.length > 0) beside.push(panel(t('Other ways to get a pass'), buttons(passes)));
    if (accounts.length > 0) beside.push(this.otherAccounts(accounts, passkey));
    this.show([holds], beside);
  }

  private otherAccounts(accounts: Choice[], passkey: boolean): HTMLElement {
    const title = t('Is it in another account?');
    if (!passkey) {
      const advice = t(
        'Many people keep their passes apart. Switch the account in your wallet, or choose another wallet.',
      );
      return panel(title, hint(advice), buttons(accounts));
    }
    this.otherWays.replaceChildren(
      make('summary', {}, t('Other ways to sign in')),
      buttons(accounts.filter((c) => c.folded)),
    );
    return panel(title, buttons(accounts.filter((c) => !c.folded)), this.otherWays);
  }

  cutOff(p: Page, needs: Needs | undefined, passkey: boolean): void {
    const { receipt, transfer } = p;
    const stopped = p.waits ? undefined : transfer;
    const facts = rowsOf([
      [t('What moved'), transfer && movedText(transfer, needs)],
      [
        t('When'),
        receipt && new Date(receipt.decided_at).toLocaleString(spoken(), { dateStyle: 'long', timeStyle: 'medium' }),
      ],
      [
        t('Video stopped'),
        stopped && t('{ms} ms after the server saw the transfer', { ms: Math.ceil(stopped.took_ms) }),
      ],
    ]);
    const proof = panel(
      t('The proof'),
      hint(t('The server signed this decision. Anybody can check it, even years from now.')),
      make('dl', {}, ...facts),
      buttons(saveAction(p)),
      this.detailsOf(p, needs, passkey),
    );
    const beside = [
      panel(
        t('Did you sell it or give it away?'),
        hint(t('Then all is as it should be. Videos that your other passes open still play.')),
      ),
      panel(
        t('It was not you?'),
        hint(
          t(
            'Then somebody else may be able to use your wallet. Create a new wallet, and move your remaining passes and coins there first.',
          ),
        ),
      ),
    ];
    this.show([proof], transfer && !isBurnt(transfer) ? beside : []);
  }

  private detailsOf(p: Page, needs: Needs | undefined, passkey: boolean): HTMLElement {
    this.details.replaceChildren(
      make('summary', {}, t('Details')),
      make('dl', {}, ...rowsOf(proofRows(p, needs, passkey))),
    );
    return this.details;
  }

  private show(below: HTMLElement[], beside: HTMLElement[]): void {
    this.below.replaceChildren(...below);
    this.beside.replaceChildren(...beside);
  }
}
