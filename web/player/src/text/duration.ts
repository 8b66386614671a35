import { spoken } from '../lang';

const units = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const;

/** Such as "30 days" or "36 hours". It takes the largest unit that is exact or fits ten times, and rounds down. */
export function duration(seconds: number): string {
  const [unit, size] = units.find(([, size]) => seconds % size === 0 || seconds >= 10 * size) ?? ['second', 1];
  return new Intl.NumberFormat(spoken(), { style: 'unit', unit, unitDisplay: 'long' }).format(
    Math.floor(seconds / size),
  );
}
