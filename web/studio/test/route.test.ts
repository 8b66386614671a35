import { h, render } from 'preact';
import { act } from 'preact/test-utils';
import { expect, it } from 'vitest';
import { useRoute } from '../src/route';

it('an address that changes before the first paint is followed', async () => {
  const Page = () => h('p', null, useRoute().join(' '));
  await act(() => {
    render(h(Page, null), document.body);
    history.pushState(null, '', '#/series/s1');
    dispatchEvent(new HashChangeEvent('hashchange'));
  });
  expect(document.body.textContent).toBe('series s1');
});
