import { h, render } from 'preact';
import { expect, it, vi } from 'vitest';
import type { Series } from '../src/types';
import { useSeries } from '../src/use';
import { eventually } from '../../player/test/eventually';

it('the series of all pages are found', async () => {
  const pages: Record<string, unknown> = {
    '/v1/series?page_size=200': { series: [{ id: 'a', title: 'A' }], next_page_token: 'YQ' },
    '/v1/series?page_size=200&page_token=YQ': { series: [{ id: 'b', title: 'B' }] },
  };
  vi.stubGlobal('fetch', async (url: string) => Response.json(pages[url]));
  let all: Series[] = [];
  const Page = (): null => {
    all = useSeries();
    return null;
  };
  render(h(Page, {}), document.body);
  await eventually(() => expect(all.map((s) => s.id)).toEqual(['a', 'b']));
  vi.unstubAllGlobals();
});
