// A creator's description as paragraphs, lists and links. Nothing in it is markup.
import { make } from '../ui/dom';
import { icon } from '../ui/icon';
import { outward, piecesOf } from './description';

const longestLead = 200; // characters
const bullet = /^\s*[-*•✓] +(?=\S)/;

/** Splits off the first paragraph, if it is short enough to stand below a title. */
export function leadOf(description: string): { lead: string; rest: string } {
  const text = description.replace(/\r\n?/g, '\n').trim();
  const [first = ''] = text.split(/\n\s*\n/, 1);
  if (first.length > longestLead || first.includes('\n') || bullet.test(first)) return { lead: '', rest: text };
  return { lead: first, rest: text.slice(first.length).trim() };
}

export const linked = (text: string): (Node | string)[] =>
  piecesOf(text, 0).map((piece) => (piece.href ? make('a', { href: piece.href, ...outward }, piece.text) : piece.text));

/** Empty lines separate paragraphs, and lines that begin with a dash are a list. */
export function prose(text: string): HTMLElement[] {
  const blocks: HTMLElement[] = [];
  let open: HTMLElement | undefined;
  const begin = (tag: 'p' | 'ul'): HTMLElement => {
    const block = make(tag, { dir: 'auto', ...(tag === 'ul' && { class: 'ticks' }) });
    blocks.push(block);
    return block;
  };

  for (const line of text.split('\n')) {
    if (line.trim() === '') {
      open = undefined;
    } else if (bullet.test(line)) {
      if (open?.localName !== 'ul') open = begin('ul');
      open.append(make('li', {}, icon('tick'), make('span', {}, ...linked(line.replace(bullet, '')))));
    } else {
      if (open?.localName === 'p') open.append(make('br'));
      else open = begin('p');
      open.append(...linked(line));
    }
  }
  return blocks;
}
