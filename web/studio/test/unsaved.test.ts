import { h, render } from 'preact';
import { act } from 'preact/test-utils';
import { afterEach, expect, it, vi } from 'vitest';
import { type Draft, useAutosave } from '../src/saving/autosave';
import { seriesQuestion } from '../src/series/rule';
import type { Series, Video } from '../src/types';
import { mayLeave } from '../src/saving/unsaved';

/** Shows a field whose text is valid unless it has a question mark. */
async function show(save: (text: string) => Promise<unknown>): Promise<() => Draft<string>> {
  let draft: Draft<string>;
  const Field = (): null => {
    draft = useAutosave<string>(
      {},
      'stored',
      (text) => save(text).then(() => ({})),
      (text) => !text.includes('?'),
    );
    return null;
  };
  await act(() => render(h(Field, {}), document.body));
  return () => draft;
}

const leave = (): Promise<void> => act(() => render(null, document.body));
const closingAsks = (): boolean => !dispatchEvent(new Event('beforeunload', { cancelable: true }));

afterEach(async () => {
  await leave();
  vi.unstubAllGlobals();
});

it('saves a text before the page changes, without a question', async () => {
  const save = vi.fn(async () => true);
  const draft = await show(save);
  await act(() => draft().set('typed'));
  expect(await mayLeave()).toBe(true);
  expect(save.mock.calls).toEqual([['typed']]);
});

it('asks before an invalid text is lost, and does not save it', async () => {
  vi.stubGlobal('confirm', () => false);
  const save = vi.fn(async () => true);
  const draft = await show(save);
  expect(closingAsks()).toBe(false);
  await act(() => draft().set('what?'));
  await act(async () => draft().onBlur());
  expect([await mayLeave(), closingAsks(), save.mock.calls.length]).toEqual([false, true, 0]);
});

it('keeps a text that cannot be saved, and asks once before it is lost', async () => {
  const confirm = vi.fn(() => false);
  vi.stubGlobal('confirm', confirm);
  const error = new Error('the disk is full');
  const draft = await show(() => Promise.reject(error));
  await act(() => draft().set('typed'));
  await act(async () => expect(await Promise.all([mayLeave(), mayLeave()])).toEqual([false, false]));
  expect(confirm).toHaveBeenCalledOnce();
  expect(draft()).toMatchObject({ value: 'typed', error });
});

it('asks instead of waiting for a save that hangs', async () => {
  vi.stubGlobal('confirm', () => false);
  const draft = await show(() => new Promise(() => undefined));
  await act(() => draft().set('typed'));
  vi.useFakeTimers();
  const may = mayLeave();
  vi.runAllTimers();
  vi.useRealTimers();
  expect(await may).toBe(false);
});

it('asks before a series replaces a rule, opens a video or publishes one', async () => {
  let opening = { opened: 0, everybody: false };
  vi.stubGlobal('fetch', async () => Response.json(opening));
  const series: Series = { id: 'boats', title: 'Boats', gate: { allow: ['0x1'] } };
  const ask = (v: Partial<Video>): Promise<string> => seriesQuestion([v as Video], series);
  expect(await ask({ gate: { public: true }, state: 'published' })).toBe(
    'The rule of “Boats” replaces that of 1 video. Viewers who do not meet it lose the picture at once.',
  );
  expect(await ask({ publish: true })).toBe('1 video is waiting for a rule and will be published.');
  expect(await ask({ gate: { allow: ['0x1'] }, state: 'published' })).toBe('');
  expect(await ask({ publish: false })).toBe('');
  series.gate = { public: true };
  opening = { opened: 1, everybody: true };
  expect(await ask({ gate: { allow: ['0x1'] }, state: 'published' })).toBe(
    'The rule of “Boats” replaces that of 1 video. Everybody will be able to watch 1 video that needs a pass now.',
  );
  vi.unstubAllGlobals();
});
