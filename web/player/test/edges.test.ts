import { describe, expect, it } from 'vitest';
import { Route } from '../src/session/edges';

const events = 'https://edge-1:8443/v1/sessions/s/events?ticket=t';

describe('the edges of a session', () => {
  it('starts with the edge that opened the session', () => {
    const r = new Route(events, ['https://edge-2:8443']);
    expect(r.edge).toBe('https://edge-1:8443');
    expect(r.here(events)).toBe(events);
  });

  it('keeps the path at the next edge, and wraps around', () => {
    const r = new Route(events, ['https://edge-2:8443', 'https://edge-3']);
    expect(r.next()).toBe(true);
    expect(r.here(events)).toBe('https://edge-2:8443/v1/sessions/s/events?ticket=t');
    expect(r.here('https://edge-3/play/t/720p/3.m4s')).toBe('https://edge-2:8443/play/t/720p/3.m4s');
    r.next();
    r.next();
    expect(r.here(events)).toBe(events);
  });

  it('takes the ticket of a renewal to the next edge', () => {
    const r = new Route(events, ['https://edge-2:8443']);
    r.ticket = 'new';
    r.next();
    expect(r.here(events)).toBe('https://edge-2:8443/v1/sessions/s/events?ticket=new');
    expect(r.here('https://edge-1:8443/play/t/key/3?speed=2')).toBe('https://edge-2:8443/play/new/key/3?speed=2');
  });

  it('does not change URLs of other servers', () => {
    const r = new Route(events, ['https://edge-2:8443']);
    r.next();
    expect(r.here('https://other.example/x')).toBe('https://other.example/x');
  });

  it('switches to a named edge, even an unknown one', () => {
    const r = new Route(events);
    expect(r.next()).toBe(false);
    expect(r.to('https://edge-1:8443')).toBe(false);
    expect(r.to('https://edge-9')).toBe(true);
    expect(r.here(events)).toBe('https://edge-9/v1/sessions/s/events?ticket=t');
    expect(r.next()).toBe(true);
    expect(r.edge).toBe('https://edge-1:8443');
  });
});
