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
    const heard = { state: vi.fn(), ping: vi.fn(), ticket: vi.fn(), silent: vi.fn(), quiet: vi.fn(), move: vi.fn(), cut: vi.fn(), gone: vi.fn() };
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
