// The rows of a long list. Only those near the view exist: with thousands, each change of the page takes a second.
import { make } from '../ui/dom';
import { firstWhere } from './lines';

const rowsPerBlock = 40; // several times what the list shows at once
const guessedRowHeight = 60; // px

const blockOf = (row: number): number => Math.floor(row / rowsPerBlock);

export class Rows {
  /** A row that exists wherever the view is. */
  kept = 0;
  private readonly blocks: HTMLElement[] = [];
  private readonly filled = new Set<number>();

  constructor(
    private readonly scroller: HTMLElement,
    private readonly count: number,
    private readonly makeRow: (index: number) => HTMLElement,
  ) {
    for (let first = 0; first < count; first += rowsPerBlock) {
      const block = make('div');
      block.style.height = `${Math.min(rowsPerBlock, count - first) * guessedRowHeight}px`;
      this.blocks.push(block);
      scroller.append(block);
    }
  }

  at(index: number): HTMLElement | undefined {
    return this.blocks[blockOf(index)]?.children[index % rowsPerBlock] as HTMLElement | undefined;
  }

  /** The indexes of the rows that exist. */
  get existing(): number[] {
    return [...this.filled].flatMap((block) => this.indexesIn(block));
  }

  fillView(): void {
    const below = firstWhere(this.blocks, (block) => block.offsetTop > this.scroller.scrollTop);
    this.fillAround((below - 1) * rowsPerBlock);
  }

  /** Makes the rows around one, and removes those far from it. Its block stays where it is on the screen. */
  fillAround(index: number): void {
    const centre = blockOf(index);
    const anchor = this.blocks[centre];
    if (!anchor) return;
    const offset = this.scroller.scrollTop - anchor.offsetTop;

    for (const block of this.filled) {
      if (Math.abs(block - centre) > 2 && block !== blockOf(this.kept)) this.empty(block);
    }
    for (const block of [centre - 1, centre, centre + 1]) this.fill(block);

    const top = anchor.offsetTop + offset;
    if (Math.abs(this.scroller.scrollTop - top) > 1) this.scroller.scrollTop = top;
  }

  private fill(block: number): void {
    const element = this.blocks[block];
    if (!element || this.filled.has(block)) return;

    element.append(...this.indexesIn(block).map(this.makeRow));
    element.style.height = '';
    this.filled.add(block);
  }

  private empty(block: number): void {
    const element = this.blocks[block] as HTMLElement;
    element.style.height = `${element.offsetHeight}px`;
    element.replaceChildren();
    this.filled.delete(block);
  }

  private indexesIn(block: number): number[] {
    const first = block * rowsPerBlock;
    return Array.from({ length: Math.min(rowsPerBlock, this.count - first) }, (_, i) => first + i);
  }
}
