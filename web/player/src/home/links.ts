// The sites at which the viewer has linked this wallet to an account, on the home page.
import type { Api } from '../api/api';
import { el, make } from '../ui/dom';
import { words } from '../api/errors';
import { home } from './texts';

interface Link {
  id: string;
  site: string;
  expires_at: string;
}

interface Links {
  links: Link[];
  /** A server did not answer, and may have more. */
  partial?: boolean;
}

/** Shows the links, with a button that ends each. */
export async function showLinks(api: Api): Promise<void> {
  draw(api, await api.call<Links>('GET', '/v1/viewer_links'));
}

function draw(api: Api, { links, partial }: Links): void {
  el('links').hidden = links.length === 0;
  el('sites').replaceChildren(
    ...links.map((l) => {
      const said = make('span', { role: 'status' }, home.until(new URL(l.site).host, l.expires_at));
      const end = make('button', { type: 'button', class: 'plain', 'data-action': 'end-link' }, home.endLink);
      end.addEventListener('click', () => {
        api.call<Links>('DELETE', `/v1/viewer_links/${encodeURIComponent(l.id)}`).then(
          (left) => draw(api, left),
          (e: unknown) => said.replaceChildren(words(e)),
        );
      });
      return make('li', {}, said, ' ', end);
    }),
    ...(partial ? [make('li', {}, home.partial)] : []),
  );
}
