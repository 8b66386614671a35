// A free pass for a newcomer: /claim?video=ID&sale=ADDRESS. Once it is claimed, the page's address becomes its link.
import { toHex } from 'viem';
import { random } from '../passkey/webauthn';
import { ask, type Claim, call, secret, video } from './link';

const address = location.href.replace(/#.*/, '');
const sale = new URLSearchParams(location.search).get('sale') ?? '';
const stored = `streamgate:free:${sale}`;

/** Nobody sends the viewer this link, so the browser keeps it. With the request's id, a retry gets the same one. */
const kept: { request: string; secret?: string } = load() ?? { request: toHex(random(16)) };

function load(): typeof kept | undefined {
  try {
    return JSON.parse(localStorage.getItem(stored) ?? '');
  } catch {
    return undefined;
  }
}

function save(): void {
  try {
    localStorage.setItem(stored, JSON.stringify(kept));
  } catch {
    // The page asks the viewer to keep the link.
  }
}

/** Whether the page offers a free pass, rather than showing a link. */
export const offersFreePass = (): boolean => sale !== '' && secret() === '';

function showLink(fragment: string): void {
  history.replaceState(null, '', `?${new URLSearchParams({ video })}#${fragment}`);
}

/** The pass that this browser has claimed from the sale, or else the offer. */
export async function readFree(): Promise<Claim> {
  if (kept.secret) {
    showLink(kept.secret);
    const earlier = await ask(':read', { picture: true }).catch(() => undefined);
    if (earlier?.state === 'claimed' || earlier?.state === 'claiming') return earlier;
    history.replaceState(null, '', address);
    if (earlier?.state === 'failed') kept.request = toHex(random(16)); // a retry would get that order again
  }
  return { ...(await call<Claim>(':readFree', { video, sale })), state: 'open', free: true, videos: [] };
}

/** Claims an open link or a free pass. */
export const claimFor = (c: Claim, recipient: object): Promise<Claim> =>
  c.free && !c.replaces ? claimFree(recipient) : ask('', recipient);

async function claimFree(recipient: object): Promise<Claim> {
  save();
  const request = { video, sale, request_id: kept.request, ...recipient };
  kept.secret = (await call<{ secret: string }>(':free', request)).secret;
  save();
  showLink(kept.secret);
  return ask(':read');
}
