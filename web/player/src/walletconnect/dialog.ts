// What WalletConnect shows over the page: a code to scan, or on a phone the apps that can open it.
import { type Choice, button } from '../ui/choice';
import { make } from '../ui/dom';
import { spoken, t } from '../lang';
import { qrCode } from '../ui/qr';
import { isPhone } from '../signin/walletapps';
import { appsFor } from './apps';
import css from './dialog.css?inline';

export class Dialog {
  /** Rejects when the viewer closes the dialog. */
  readonly left: Promise<never>;
  private readonly host = make('div', { lang: spoken() });
  private readonly title = make('h2', { id: 'title' });
  private readonly text = make('p', { id: 'text' });
  private readonly code = make('div', { class: 'code' });
  private readonly choices = make('div', { class: 'choices' });
  private readonly dialog = make('dialog', { 'aria-labelledby': 'title', 'aria-describedby': 'text' }, this.title, this.text, this.code, this.choices);

  constructor() {
    const root = this.host.attachShadow({ mode: 'open' });
    const sheet = new CSSStyleSheet(); // needs no permission of the page's Content Security Policy
    sheet.replaceSync(css);
    root.adoptedStyleSheets = [sheet];
    root.append(this.dialog);
    this.left = new Promise((_, fail) => {
      this.dialog.addEventListener('close', () => {
        this.host.remove();
        fail({ code: 4001, message: '' });
      });
    });
    this.left.catch(() => undefined);
    document.body.append(this.host);
    this.show(t('One moment'), '', []);
    this.dialog.showModal();
  }

  /** Shows a code to scan. On a phone, apps open it by their links. */
  showCode(uri: string): void {
    const label = (text: string): void => this.choices.querySelector('[data-action="wc:copy"]')?.replaceChildren(text);
    const copied = (): void =>
      void navigator.clipboard.writeText(uri).then(
        () => label(t('Link copied')),
        () => label(uri), // to be copied by hand
      );
    const copy: Choice = { label: 'Copy the link', action: 'wc:copy', run: copied };
    const how = t('The app asks you to connect, and then to sign a message. That costs nothing and moves nothing.');
    if (isPhone()) {
      const links = appsFor(uri).map(({ name, link }, i) => ({ label: name, action: `wc:${name}`, href: link, main: i === 0, run: () => undefined }));
      this.show(t('Choose the app that has your pass'), how, [...links, copy]);
      return;
    }
    this.show(t('Scan this with your wallet app'), how, [copy], qrCode(uri));
  }

  /** Says that a question waits in the app, which `link` opens. */
  showQuestion(app: string, link?: string): void {
    const open = link ? [{ label: t('Open {app}', { app }), action: 'wc:open', href: link, main: true, run: () => undefined }] : [];
    this.show(t('Your wallet has a question for you'), t('Answer it in {wallet}, and then come back here.', { wallet: app }), open);
  }

  close(): void {
    this.dialog.close();
  }

  private show(title: string, text: string, choices: Choice[], code?: SVGElement): void {
    this.title.textContent = title;
    this.text.textContent = text;
    this.code.replaceChildren(...(code ? [code] : []));
    this.choices.replaceChildren(...[...choices, { label: 'Not now', action: 'wc:close', run: () => this.close() }].map(button));
  }
}
