import { h, render } from 'preact';
import { type HttpStack, defaultOptions } from 'tus-js-client';
import { afterEach, expect, it, vi } from 'vitest';
import { upload } from '../../client/src/upload';
import { eventually } from '../../player/test/eventually';
import { CancelUpload } from '../src/upload/cancel';
import { statusOf } from '../src/video/status';
import type { Video } from '../src/types';
import { type ActiveUpload, send, useUploads } from '../src/upload/uploads';
import { NextGateNotice } from '../src/video/replace';
import { Who } from '../src/signin/who';

vi.mock('tus-js-client', () => vi.importActual('tus-js-client/lib/browser/index.js'));

afterEach(() => {
  render(null, document.body);
  vi.unstubAllGlobals();
});

const video = (more: Partial<Video>): Video => ({ id: 'v1', title: 'Film', state: 'created', version: 1, publish: false, listed: false, ...more });

/** Makes tus talk to an origin that cancels each upload during its PATCH. Returns the methods of the requests. */
function cancelling(patch: number): string[] {
  const sent: string[] = [];
  const headers: Record<string, string> = { Location: '/v1/uploads/u1', 'StreamGate-Video': 'v1' };
  const createRequest = (method: string, url: string) => ({
    getMethod: () => method,
    getURL: () => url,
    getHeader: () => undefined,
    setHeader: () => undefined,
    setProgressHandler: () => undefined,
    async send() {
      sent.push(method);
      if (method === 'PATCH' && !patch) throw new Error('the connection was reset');
      return {
        getStatus: () => ({ POST: 201, PATCH: patch })[method] ?? 404,
        getHeader: (name: string) => (method === 'POST' ? headers[name] : undefined),
        getBody: () => (method === 'PATCH' ? '{"type":"upload-gone","status":410,"detail":"the upload was cancelled"}' : ''),
      };
    },
  });
  Object.assign(defaultOptions, { storeFingerprintForResuming: false, httpStack: { createRequest } as unknown as HttpStack });
  return sent;
}

for (const [how, patch, requests] of [['is refused', 410, ['POST', 'PATCH']], ['loses its connection', 0, ['POST', 'PATCH', 'HEAD']]] as const) {
  it(`the studio stops a cancelled upload that ${how}`, async () => {
    const sent = cancelling(patch);
    let jobs: readonly ActiveUpload[] = [];
    const Page = (): null => {
      jobs = useUploads();
      return null;
    };
    render(h(Page, {}), document.body);
    await send([new File(['film'], 'film.mp4')]);
    await eventually(() => expect(jobs.at(-1)?.state).toBe('cancelled'));
    expect(sent).toEqual(requests);
    expect(statusOf(video({}), undefined, jobs.at(-1))).toMatchObject({ title: 'Upload cancelled', note: expect.stringContaining('was cancelled'), wants: 'file' });
    expect(statusOf(video({ state: 'packaged' }), undefined, jobs.at(-1)).title).toBe('Draft');
  });

  it(`the JavaScript client stops a cancelled upload that ${how}`, async () => {
    const sent = cancelling(patch);
    await expect(upload(new File(['film'], 'film.mp4'), { to: 'https://origin.example/v1/uploads' })).rejects.toThrow('the upload was cancelled');
    expect(sent).toEqual(requests);
  });
}

it('an abandoned upload can be cancelled', async () => {
  const fetch = vi.fn(async () => new Response(null, { status: 204 }));
  vi.stubGlobal('fetch', fetch);
  const done = vi.fn();
  const button = h(CancelUpload, { video: video({ id: 'v2', state: 'uploading', upload: 'u2' }), done });
  render(h(Who.Provider, { value: { kind: 'member', scopes: ['videos:write'] } }, button), document.body);
  for (const label of ['Cancel upload', 'Delete upload']) {
    await eventually(() => expect(document.querySelector('button')?.textContent).toBe(label));
    document.querySelector('button')?.click();
  }
  await eventually(() => expect(done).toHaveBeenCalled());
  expect(fetch).toHaveBeenCalledWith('/v1/uploads/u2', expect.objectContaining({ method: 'DELETE', headers: { 'Tus-Resumable': '1.0.0' } }));
});

it('the studio says whether a wider rule still waits for its file', async () => {
  vi.stubGlobal('fetch', async (url: string) => (url.startsWith('/v1/videos/next') ? Response.json(video({ id: 'next' })) : Response.json({}, { status: 404 })));
  render(h(NextGateNotice, { video: video({ next_gate: { replacement: 'next' } }) }), document.body);
  await eventually(() => expect(document.body.textContent).toContain('waits for the new file'));
  render(h(NextGateNotice, { video: video({ next_gate: { replacement: 'deleted' } }) }), document.body);
  await eventually(() => expect(document.body.textContent).toContain('save the rule again'));
});
