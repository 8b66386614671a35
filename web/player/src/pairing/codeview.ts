// What a screen without a wallet shows while it waits for a phone: an address, a code and a QR code.
import type { VideoFacts } from '../api/api';
import { type Choice, button } from '../ui/choice';
import { make } from '../ui/dom';
import { offerText } from '../pass/plans';
import { qrCode } from '../ui/qr';
import { audienceText } from '../pass/rule';
import { codeTexts as say } from './codetexts';
import { isPhone } from '../signin/walletapps';

const minute = 60_000; // ms

export class CodeView {
  private readonly main = make('div', { class: 'ways' });
  private readonly rest = make('p');
  private readonly actions = make('div', { class: 'choices' });
  private readonly view: HTMLElement;
  private timer = 0;

  constructor(
    frame: HTMLElement,
    video: VideoFacts | undefined,
  ) {
    const next = make('p', {}, say.next, ' ', make('b', {}, video?.title ?? ''));
    if (video) next.append(make('small', {}, [audienceText(video.gate), offerText(video.offer)].filter(Boolean).join(' · ')));
    this.view = make('div', { id: 'code', part: 'code', role: 'status' }, this.main, make('div', { class: 'foot' }, next, this.rest, this.actions));
    frame.append(this.view);
  }

  /** Shows a code until `until`. */
  showCode(address: string, code: string, until: number): void {
    const { host, pathname } = new URL(address);
    const letters = make('p', { class: 'letters', role: 'img', 'aria-label': say.code(code) }, ...[...code].map((c) => make('span', {}, c)));
    const how = make('div', {}, make('h2', {}, isPhone() ? say.openThere : say.open, make('br'), make('span', { class: 'address' }, host + pathname), make('br'), say.type), letters);
    this.main.replaceChildren(how, make('div', { class: 'scan' }, make('div', { class: 'qr' }, qrCode(address)), make('p', {}, say.scan)));
    clearInterval(this.timer);
    const left = (): void => {
      this.rest.textContent = say.renew(Math.ceil((until - Date.now()) / minute));
    };
    left();
    this.timer = window.setInterval(left, minute / 4);
  }

  /** Shows a message in place of the code. */
  showWords(title: string, text: string): void {
    clearInterval(this.timer);
    this.rest.textContent = '';
    this.main.replaceChildren(make('div', {}, make('h2', {}, title), make('p', { class: 'soft' }, text)));
  }

  showChoices(choices: Choice[], focus: boolean): void {
    this.actions.replaceChildren(...choices.map(button));
    if (focus) this.actions.querySelector('button')?.focus();
  }

  remove(): void {
    clearInterval(this.timer);
    this.view.remove();
  }
}
