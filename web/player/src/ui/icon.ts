// The storefront's signs, as lines on a grid of 24.
const paths = {
  tick: 'M5 12.5l4.5 4.5L19 7.5',
  lock: 'M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 017 0v3',
  play: 'M7 4.5v15l12-7.5z',
  clock: 'M12 3a9 9 0 100 18 9 9 0 000-18zM12 7v5l3 2',
  film: 'M3 5h18v14H3zM10 9v6l5-3z',
  text: 'M3 5h18v14H3zM7 15h4m3 0h3M7 11h1m3 0h6',
  next: 'M9 6l6 6-6 6',
  mail: 'M3 5h18v14H3zM3 7l9 6 9-6',
  laptop: 'M5 5h14v11H5zM2 19h20',
};

export type Icon = keyof typeof paths;

/** Without a label, screen readers skip it. */
export function icon(name: Icon, label = ''): SVGElement {
  const create = (tag: string): SVGElement => document.createElementNS('http://www.w3.org/2000/svg', tag);
  const path = create('path');
  path.setAttribute('d', paths[name]);
  if (name === 'play') path.setAttribute('fill', 'currentColor');

  const svg = create('svg');
  const meaning = label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': 'true' };
  for (const [attribute, value] of Object.entries({ class: 'icon', viewBox: '0 0 24 24', ...meaning })) {
    svg.setAttribute(attribute, value);
  }
  svg.append(path);
  return svg;
}
