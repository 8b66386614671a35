// Adjusts the generated types so that programs written for earlier releases compile (docs/integration.md, "Upgrading the client").
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { next, released } from './releases.mjs';

/** Marks values that programs could use before there were pins. */
const unpinned = true;

/** The only enums in answers that may grow, with the values that each release has added. New ones need a pin. */
export const growing = {
  EventType: [
    ['0.3', 'viewing.moved', unpinned],
    [
      '0.4',
      'viewing.idle viewing.resumed live.started live.interrupted live.ended pass.claimed pass.moved pass.taken_back pass.kept',
      unpinned,
    ],
    [
      '0.5',
      'viewing.started pass.failed order.paid order.renewed order.refunded order.disputed order.unfulfilled',
      unpinned,
    ],
    ['0.6', 'order.cancelled order.withdrawn order.resumed check.failing check.recovered'],
  ],
  'Grant.kind': [
    ['0.4', 'claim_link stream_key', unpinned],
    ['0.5', 'recovered_passkey recovery_link', unpinned],
    ['0.6', 'offer_link royalty sale stripe_account'],
  ],
  'PassHolder.source': [['0.6', 'card']],
};

const preamble = `/** A pin adds the releases whose new values it hides, and token_sales if its own release has them. */
export interface Pin {}
type Since<Release, Value> = Release extends keyof Pin ? never : Value;
type PinnedSince<Release, Value> = keyof Pin extends never ? never : Since<Release, Value>;
type CoinPrice = "token_sales" extends keyof Pin ? unknown : { price_wei: string };
`;

/** Programs for these releases read price_wei from any sale. */
const beforeTokenSales = ['0.2', '0.3', '0.4'];

/** Adjusts the text of schema.d.ts. */
export const compatible = (api, declarations) => preamble + withCoinPrices(withReleases(api, declarations));

// Sales for tokens get no type of their own, because programs for 0.5 keep both kinds in one list.
const withCoinPrices = (declarations) => declarations.replace(/^ {8}(Sale|PassSale): /gm, '$&CoinPrice & ');

/** Marks the added values with their releases. */
function withReleases(api, declarations) {
  let text = declarations;
  for (const [name, additions] of Object.entries(growing)) {
    const [type, member] = name.split('.');
    const schema = api.components.schemas[type];
    const values = (member ? schema.properties[member] : schema).enum;

    const marked = values.map((value) => {
      const [release, , isUnpinned] = additions.find(([, added]) => added.split(' ').includes(value)) ?? [];
      const wrapper = isUnpinned ? 'Since' : 'PinnedSince';
      return release ? `${wrapper}<"${release}", "${value}">` : `"${value}"`;
    });
    const plain = values.map((value) => `"${value}"`);
    const declaration = new RegExp(`(^ {8}${type}: .*?)${plain.join(' \\| ')};`, 'ms');
    text = text.replace(declaration, `$1${marked.join(' | ')};`);
  }
  return text;
}

/** Writes the modules @streamgate/client/pin/RELEASE. */
export function writePins(folder, note) {
  const all = [...released, next, 'latest'];
  for (const [i, release] of all.entries()) {
    const facts = all.slice(i + 1, -1);
    if (!beforeTokenSales.includes(release)) facts.push('token_sales');

    const members = facts.map((name) => `    '${name}': true;\n`);
    const text = `import './schema.js';\ndeclare module './schema.js' {\n  interface Pin {\n${members.join('')}  }\n}\n`;
    writeFileSync(join(folder, `pin-${release}.d.ts`), note + text);
  }
}
