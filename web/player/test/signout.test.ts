import { expect, it, vi } from 'vitest';
import { onSignOut } from '../src/home/header';
import type { Parts } from '../src/parts';
import { Login } from '../src/signin/login';
import { Store } from '../src/state';
import { make } from '../src/ui/dom';
import { eventually } from './eventually';

it('the header says that a sign-out has failed, until the next one works', async () => {
  const button = make('button', { id: 'sign-out' });
  document.body.replaceChildren(make('header', {}, button));
  onSignOut(vi.fn().mockRejectedValueOnce(new TypeError('offline')).mockResolvedValue(undefined));

  button.click();
  await eventually(() => expect(document.querySelector('[role=alert]')?.textContent).toContain('still signed in'));
  button.click();
  expect(document.querySelector('[role=alert]')).toBeNull();
});

it('the player says that a sign-out has failed, and keeps showing the account', async () => {
  const store = new Store();
  const tell = vi.fn();
  const api = { signOut: () => Promise.reject(new TypeError('offline')) };
  const login = new Login({ api, store, session: { leave: () => undefined } } as unknown as Parts, tell);

  await expect(login.signOut()).rejects.toThrow();
  expect(store.now).toMatchObject({ phase: 'failed', detail: expect.stringContaining('still signed in') });
  expect(tell).not.toHaveBeenCalled();
});
