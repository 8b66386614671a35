import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { EventStream, silence } from '../src/session/events';

class FakeSource extends EventTarget {
  readyState = 1;
  closed = false;
  close(): void {
    this.closed = true;
  }
  say(event: string, data: unknown): void {
    this.dispatchEvent(new MessageEvent(event, { data: JSON.stringify(data) }));
  }
}

describe('the event stream', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  const build = () => {
    const source = new FakeSource();
    const events = { state: vi.fn(), ping: vi.fn(), ticket: vi.fn(), move: vi.fn(), cut: vi.fn(), gone: vi.fn() };
    const heard = { ...events, silent: vi.fn(), quiet: vi.fn(), back: vi.fn(), hasMedia: vi.fn(() => true) };
    const push = new EventStream('/events', heard, () => source as unknown as EventSource);
    return { source, heard, push };
  };

  it('reports 15 s of silence, but not while pings arrive', () => {
    const { source, heard } = build();
    for (let i = 0; i < 10; i++) {
      vi.advanceTimersByTime(silence - 1);
      source.say('ping', { block_number: i });
    }
    expect(heard.silent).not.toHaveBeenCalled();
    expect(heard.quiet).toHaveBeenCalledTimes(10);
    vi.advanceTimersByTime(silence);
    expect(heard.silent).toHaveBeenCalledOnce();
  });

  it('counts the silence of the streams that it replaces', () => {
    const { heard, push } = build();
    vi.advanceTimersByTime(silence - 1_000);
    push.close();
    new EventStream('/events', heard, () => new FakeSource() as unknown as EventSource, push);
    vi.advanceTimersByTime(1_000);
    expect(heard.silent).toHaveBeenCalledOnce();
  });

  /** A ping from an edge whose clock is a day ahead. */
  const ping = (confirmed_ms: number, age = 0) => ({ at: new Date(Date.now() + 86_400_000 - age), confirmed_ms });
  type Built = ReturnType<typeof build>;

  it.each<[string, number, (stream: Built) => unknown]>([
    ['a fresh head', 29_000, () => undefined],
    ['a stale head', 15_000, ({ source }) => source.say('ping', ping(3_000))],
    ['no confirmed time', 15_000, ({ source }) => source.say('ping', { at: ping(0).at })],
    ['a ping that was stuck', 20_000, ({ source }) => source.say('ping', ping(29_000, 9_000))],
    ['a max_staleness of an hour', 60_000, ({ source }) => source.say('ping', ping(3_600_000))],
    ['a new gate', 15_000, ({ source }) => source.say('state', { state: 'active' })],
    ['a public video', 60_000, ({ source }) => source.say('state', { state: 'active', public: true })],
    ['an empty buffer', 15_000, ({ heard }) => heard.hasMedia.mockReturnValue(false)],
    ['a device that slept', 15_000, () => vi.setSystemTime(Date.now() + 600_000)],
  ])('with %s, allows %i ms of silence, also across a failover', (_, allowed, prepare) => {
    const stream = build();
    stream.source.say('ping', ping(29_000));
    prepare(stream);

    vi.advanceTimersByTime(7_000);
    stream.push.close();
    new EventStream('/events', stream.heard, () => new FakeSource() as unknown as EventSource, stream.push);
    vi.advanceTimersByTime(allowed - 7_001);
    expect(stream.heard.silent).not.toHaveBeenCalled();

    vi.advanceTimersByTime(1);
    expect(stream.heard.silent).toHaveBeenCalledOnce();
  });

  it('reports the end of an outage, but not a late ping', () => {
    const { source, heard } = build();
    for (const gap of [4_000, 8_000, 14_000, 4_000]) {
      vi.advanceTimersByTime(gap);
      source.say('ping', ping(29_000));
    }
    expect(heard.back).toHaveBeenCalledOnce();
  });

  it('delivers the ticket of a renewal', () => {
    const { source, heard } = build();
    source.say('ticket', { ticket: 'new' });
    expect(heard.ticket).toHaveBeenCalledWith('new');
  });

  it('delivers states', () => {
    const { source, heard } = build();
    source.say('state', { state: 'revoked' });
    expect(heard.state).toHaveBeenCalledWith({ state: 'revoked' });
  });

  it('distinguishes a refused stream from a broken one', () => {
    const { source, heard } = build();
    source.dispatchEvent(new Event('error'));
    expect(heard.gone).not.toHaveBeenCalled();
    expect(heard.cut).toHaveBeenCalledOnce();
    source.readyState = 2;
    source.dispatchEvent(new Event('error'));
    expect(heard.gone).toHaveBeenCalledOnce();
  });

  it('delivers the edge to move to', () => {
    const { source, heard } = build();
    source.say('move', { to: 'https://edge-2', edges: ['https://edge-2'] });
    expect(heard.move).toHaveBeenCalledWith('https://edge-2');
  });

  it('reports nothing after close', () => {
    const { source, heard, push } = build();
    push.close();
    vi.advanceTimersByTime(2 * silence);
    expect(source.closed).toBe(true);
    expect(heard.silent).not.toHaveBeenCalled();
  });
});
