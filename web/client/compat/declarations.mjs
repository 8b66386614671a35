// Adjusts the generated types so that existing programs compile (docs/integration.md, "Upgrading the client").
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pinned } from './releases.mjs';

/** The only enums in answers that may grow, with the values that each release has added. These need a pin. */
export const growing = {
  EventType: [['0.6', 'order.cancelled order.withdrawn order.resumed check.failing check.recovered']],
  'Grant.kind': [
    ['0.6', 'offer_link royalty sale stripe_account'],
    ['0.7', 'alert_address'],
  ],
  Scope: [['0.7', 'orders:write']],
  'PassHolder.source': [['0.6', 'card']],
};

const preamble = `/** A pin adds the member pinned, and the releases whose new values it hides. */
export interface Pin {}
type Since<Release, Value> = keyof Pin extends never ? never : Release extends keyof Pin ? never : Value;
type CoinPrice = keyof Pin extends never ? { price_wei: string } : unknown;
`;

/** Adjusts the text of schema.d.ts. */
export const compatible = (api, declarations) => preamble + withCoinPrices(withReleases(api, declarations));

// Sales for tokens get no type of their own, because programs keep both kinds in one list.
const withCoinPrices = (declarations) => declarations.replace(/^ {8}(Sale|PassSale): /gm, '$&CoinPrice & ');

/** Marks the added values with their releases. */
function withReleases(api, declarations) {
  let text = declarations;
  for (const [name, additions] of Object.entries(growing)) {
    const [type, member] = name.split('.');
    const schema = api.components.schemas[type];
    const values = (member ? schema.properties[member] : schema).enum;

    const marked = values.map((value) => {
      const [release] = additions.find(([, added]) => added.split(' ').includes(value)) ?? [];
      return release ? `Since<"${release}", "${value}">` : `"${value}"`;
    });
    const plain = values.map((value) => `"${value}"`);
    const declaration = new RegExp(`(^ {8}${type}: .*?)${plain.join(' \\| ')};`, 'ms');
    text = text.replace(declaration, `$1${marked.join(' | ')};`);
  }
  return text;
}

/** Writes the modules @streamgate/client/pin/RELEASE. */
export function writePins(folder, note) {
  for (const [i, release] of [...pinned, 'latest'].entries()) {
    const members = ['pinned', ...pinned.slice(i + 1)].map((name) => `    '${name}': true;\n`);
    const text = `import './schema.js';\ndeclare module './schema.js' {\n  interface Pin {\n${members.join('')}  }\n}\n`;
    writeFileSync(join(folder, `pin-${release}.d.ts`), note + text);
  }
}
