// A panel of names and values.
import { make } from './dom';

/** Leaves out the rows without a value. */
export function facts(rows: [name: string, value: string | false | undefined][]): HTMLElement {
  const shown = rows.flatMap(([name, value]) =>
    value ? [make('div', {}, make('dt', {}, name), make('dd', {}, make('bdi', {}, value)))] : [],
  );
  return make('dl', { class: 'sums panel' }, ...shown);
}
