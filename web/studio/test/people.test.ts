import { type ComponentChild, h, render } from 'preact';
import { act } from 'preact/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import { eventually } from '../../player/test/eventually';
import { Erase } from '../src/activity/erase';
import { People } from '../src/people/page';
import { AccountMenu } from '../src/signin/accountmenu';
import { SignInPage } from '../src/signin/page';
import type { Me } from '../src/types';
import { Who } from '../src/signin/who';

const me: Me = { kind: 'member', id: 'me', scopes: ['people:read', 'people:write'] };
const page = document.body;

/** Renders against a fake origin, and returns the list of changes that it receives. */
function open(what: ComponentChild, answer: (url: URL) => unknown): string[] {
  const changes: string[] = [];
  vi.stubGlobal('fetch', async (path: string, { method, body }: RequestInit) => {
    if (method !== 'GET') changes.push(`${method} ${path} ${body}`);
    const out = answer(new URL(path, 'https://origin.example'));
    return out instanceof Response ? out : Response.json(out);
  });
  void act(() => render(h(Who.Provider, { value: me }, what), page));
  return changes;
}

const shows = (text: string): Promise<unknown> => eventually(() => expect(page.textContent).toContain(text));
const click = (label: string): Promise<void> => act(() => [...page.querySelectorAll('button')].find((b) => b.textContent === label)?.click());
const enter = (selector: string, value: string, event: string): Promise<void> => act(() => {
  const field = page.querySelector(selector) as HTMLInputElement;
  field.value = value;
  field.dispatchEvent(new Event(event, { bubbles: true }));
});
const empty = { members: [], invitations: [], keys: [], webhooks: [], deliveries: [], grants: [] };

afterEach(() => {
  render(null, page);
  vi.unstubAllGlobals();
});

it('a role changes only after a confirmation', async () => {
  const changes = open(h(People, { me }), () => ({ ...empty, members: [{ id: 'leo', name: 'Leo', wallet: '0x00', role: 'owner' }] }));
  await shows('Leo');
  await enter('.entry select', 'editor', 'change');
  await shows('limited to what this role may do');
  await click('Cancel');
  expect([changes, page.querySelector<HTMLSelectElement>('.entry select')?.value]).toEqual([[], 'owner']);
  await enter('.entry select', 'editor', 'change');
  await click('Change role');
  expect(changes).toEqual(['PATCH /v1/members/leo {"role":"editor"}']);
});

it('a webhook shows that its creator has left, and linked wallets are not left out', async () => {
  let grants = [{ kind: 'webhook', id: 'w', created_by: 'member:leo', creator_name: 'Leo', creator_status: 'ended' }];
  open(h(People, { me }), (url) => {
    if (url.pathname === '/v1/grants:revoke') grants = [];
    const kinds = url.searchParams.get('kind')?.split(',') ?? [];
    return { ...empty, webhooks: grants.map(({ id }) => ({ id, url: 'https://leo.example', enabled: true })), grants: [...grants, { kind: 'viewer_link', id: 'l' }].filter((g) => kinds.includes(g.kind)) };
  });
  await shows('Created by Leo, who was removed');
  await click('Show what they created');
  await shows('Revoke all');
  await click('Revoke all');
  await shows('Revoke everything in this list?');
  await click('Revoke all');
  await eventually(() => expect(page.textContent).not.toContain('Revoke all'));
  await shows('stay linked');
  expect(page.textContent).not.toContain('Nothing that Leo created');
});

/** An origin at which Leo has created some grants. */
const withLeos = (grants: { kind: string }[], answers: Record<string, unknown>) => (url: URL) => {
  const kinds = url.searchParams.get('kind')?.split(',') ?? [];
  const members = [{ id: 'leo', name: 'Leo', wallet: '0x00', role: 'owner' }];
  const his = grants.filter((g) => kinds.includes(g.kind)).map((g) => ({ ...g, created_by: 'member:leo' }));
  return answers[url.pathname] ?? { ...empty, members, grants: his };
};

it('a removal lists what it will suspend, and an owner adopts a key with a new secret', async () => {
  const grants = [{ kind: 'key', id: 'k', name: 'Shop', suspended: true }, { kind: 'alert_address', id: 'leo@example.org' }];
  const changes = open(h(People, { me }), withLeos(grants, { '/v1/grants/key/k:adopt': { id: 'k2', secret: 'sg_live_new' } }));
  await shows('Leo');
  await click('Remove');
  await shows('API key “Shop” and Address for alerts “leo@example.org”');
  expect(changes).toEqual([]);

  await click('Remove');
  await shows('Suspended until an owner adopts it.');
  await click('Adopt');
  await click('Adopt');
  await eventually(() => expect(page.querySelector('.notice')?.innerHTML).toContain('The new secret for “Shop”'));
  expect(changes).toEqual(['DELETE /v1/members/leo null', 'POST /v1/grants/key/k:adopt null']);
});

it('revoking all counts the claim links that end, and offers new ones', async () => {
  const answers = { '/v1/grants:revoke': { ended_claim_links: 3 }, '/v1/claim_links:reissue': { links: 3, emails: 2 } };
  open(h(People, { me }), withLeos([{ kind: 'claim_link' }], answers));
  await shows('Leo');
  await click('Show what they created');
  await shows('belong to their orders');
  await click('Revoke all');
  await shows('only after a theft');
  await click('Revoke all');
  await shows('Claim links that have ended: 3');
  await click('Send new links');
  await shows('Sent by email: 2');
});

it('a failed sign-out says so', async () => {
  open(h(AccountMenu, { me }), (url) => Response.json({}, { status: url.pathname === '/v1/logout' ? 503 : 404 }));
  await click('Sign out');
  await shows('you are still signed in');
});

it.each([[403, 'This invitation has ended'], [503, 'You are invited']])('an invitation is checked before signing: %i', async (status, title) => {
  open(h(SignInPage, { invitation: 'code', entered: () => undefined }), () => Response.json(status === 403 ? { field: '/invitation' } : {}, { status }));
  await shows(title);
});

it('erasing asks for the full address, and says where the wallet stays', async () => {
  open(h(Erase, { erased: () => undefined }), () => ({}));
  await click('Erase a viewer’s data');
  await enter('input', '0xf39f…2266', 'input');
  await shows('Enter the full address');
  await enter('input', `0x${'a'.repeat(40)}`, 'input');
  await click('Erase');
  await click('Erase');
  await shows('Allow lists keep it');
});
