// The screens that this phone opened: the viewer can stop them here.
import type { Api } from '../api/api';
import { t } from '../lang';
import { el, make } from '../ui/dom';
import { deviceText } from './codetexts';
import { linkTexts as say } from './linktexts';

/** A screen that plays a video with the viewer's pass. The token only opens that video; signing out with it stops the screen. */
export interface Opened {
  token: string;
  until: string;
  title: string;
  agent: string;
}

const key = 'streamgate:screens';
const most = 20;

/** The screens whose login has not ended. */
export function opened(now = Date.now()): Opened[] {
  try {
    const all = JSON.parse(localStorage.getItem(key) ?? '[]') as Opened[];
    return all.filter((o) => Date.parse(o.until) > now);
  } catch {
    return []; // no storage, or invalid data in it
  }
}

function store(all: Opened[]): void {
  try {
    localStorage.setItem(key, JSON.stringify(all.slice(0, most)));
  } catch {
    // Without storage, the screens cannot be stopped after this page was closed, except by the wallet's own site.
  }
}

/** Remembers a screen. */
export function keep(o: Opened): void {
  store([o, ...opened()]);
}

/** Lists the screens, with a button to stop each. */
export function showScreens(api: Api): void {
  const section = el('screens');
  const all = opened();
  section.hidden = all.length === 0;
  const item = (o: Opened): HTMLElement => {
    const stop = make('button', { type: 'button', 'data-action': 'stop' }, say.stop);
    const failure = make('span', { role: 'alert' }, t('That screen could not be stopped. Try again.'));
    stop.addEventListener('click', () => {
      failure.remove();
      stop.disabled = true;
      api.signOutWith(o.token).then(
        () => {
          store(opened().filter((other) => other.token !== o.token));
          stop.replaceChildren(say.stopped);
        },
        () => {
          stop.disabled = false;
          stop.after(failure);
        },
      );
    });
    return make('li', {}, make('div', {}, make('b', {}, o.title), make('span', { class: 'soft' }, deviceText(o.agent))), stop);
  };
  section.replaceChildren(make('h2', {}, say.playing), make('ul', {}, ...all.map(item)));
}
