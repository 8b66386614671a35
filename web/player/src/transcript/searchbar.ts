// The search field of a transcript, with the number of matches and the buttons that step through them.
import { t } from '../lang';
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import type { LineList } from './list';
import type { Match, Search } from './search';

export function searchBar(search: Search, list: LineList): HTMLElement {
  const name = t('Search the transcript');
  const field = make('input', { id: 'transcript-search', type: 'search', 'aria-label': name, placeholder: name });
  field.autocomplete = 'off'; // browsers would store what was typed
  field.spellcheck = false;
  const count = make('span', { id: 'transcript-count', class: 'hint', role: 'status' });
  let matches: Match[] = [];
  let selected = 0;

  const contentOf = (line: number): (Node | string)[] =>
    search.pieces(line, matches).map(({ text, match }) => {
      if (!match) return text;
      return make('mark', match === matches[selected] ? { 'data-selected': '' } : {}, text);
    });

  const select = (index: number): void => {
    selected = index;
    const match = matches[index];
    const isSearching = field.value.trim() !== '';
    if (match) count.textContent = t('{number} of {count}', { number: index + 1, count: matches.length });
    else count.textContent = isSearching ? t('No matches') : '';
    for (const button of buttons) button.hidden = !match;

    if (match) {
      list.follow(false);
      list.reveal(match.line);
    }
    if (!isSearching) list.follow(true);
    list.redraw(contentOf);
  };

  const step = (by: number): void => select((selected + by + matches.length) % (matches.length || 1));
  const stepButton = (action: string, title: string, by: number): HTMLElement => {
    const attributes = { type: 'button', 'data-action': action, title, 'aria-label': title, hidden: '' };
    const button = make('button', attributes, icon('next'));
    button.onclick = () => step(by);
    return button;
  };
  const buttons = [stepButton('previous-match', t('Previous match'), -1), stepButton('next-match', t('Next match'), 1)];

  field.oninput = () => {
    matches = search.find(field.value);
    select(0);
  };
  field.onkeydown = (e) => {
    if (e.key === 'Enter' && !e.isComposing) step(e.shiftKey ? -1 : 1);
  };
  return make('div', { role: 'search' }, field, count, ...buttons);
}
