import { afterEach, expect, it, vi } from 'vitest';
import type { Api } from '../src/api/api';
import { handOver, SignInWindow } from '../src/embed/popup';
import { eventually } from './eventually';

afterEach(() => vi.unstubAllGlobals());

/** A message as another window sends it. */
function message(data: unknown, source: unknown, origin: string): Event {
  return Object.defineProperties(new Event('message'), { data: { value: data }, source: { value: source }, origin: { value: origin } });
}

it('takes a code only from its own window, and only from this edge', async () => {
  const opened = { closed: false, close: vi.fn() };
  const open = vi.fn((_url: string) => opened);
  vi.stubGlobal('open', open);
  const useCode = vi.fn(async () => undefined);
  const frame = new SignInWindow('/embed/v/sign-in');
  await eventually(() => expect((frame as unknown as { challenge: string }).challenge).not.toBe(''));
  const signing = frame.signIn({ useCode } as unknown as Api);
  expect(open.mock.calls[0]?.[0]).toMatch(/^\/embed\/v\/sign-in#[\w-]{43}$/);
  window.dispatchEvent(message({ streamgate: 'bad' }, {}, location.origin));
  window.dispatchEvent(message({ streamgate: 'bad' }, opened, 'https://evil.example'));
  window.dispatchEvent(message({ other: 'bad' }, opened, location.origin));
  window.dispatchEvent(message(null, opened, location.origin));
  window.dispatchEvent(message({ streamgate: 'good' }, opened, location.origin));
  await signing;
  expect(useCode).toHaveBeenCalledExactlyOnceWith('good', expect.stringMatching(/^[\w-]{43}$/));
  expect(opened.close).toHaveBeenCalledOnce();
});

it('says so if the window is closed or blocked', async () => {
  vi.stubGlobal('open', () => ({ closed: true }));
  await expect(new SignInWindow('/').signIn({} as Api)).rejects.toThrow('closed before you had signed in');
  vi.stubGlobal('open', () => null);
  await expect(new SignInWindow('/').signIn({} as Api)).rejects.toThrow('did not open a window');
});

it('sends the code to this edge only', async () => {
  const postMessage = vi.fn();
  vi.stubGlobal('opener', { postMessage });
  vi.stubGlobal('close', () => undefined);
  await handOver({ makeCode: async () => ({ code: 'c' }) } as unknown as Api, 'challenge', '/watch/v');
  expect(postMessage).toHaveBeenCalledExactlyOnceWith({ streamgate: 'c' }, location.origin);
});
