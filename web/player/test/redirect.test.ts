import { describe, expect, it } from 'vitest';
import { redirectTarget } from '../src/watch/redirect';

const here = new URL('https://edge-1:8443/watch/v1?x=1');

describe('a viewer refused by a full edge', () => {
  it('is redirected to the same page at the first named edge', () => {
    expect(redirectTarget(['https://edge-2:8443', 'https://edge-3'], here)).toBe('https://edge-2:8443/watch/v1?x=1#moved');
  });

  it('waits if no valid edge was named', () => {
    expect(redirectTarget([], here)).toBeUndefined();
    expect(redirectTarget(['', 'edge-2', 'javascript:alert(1)', 'http://edge-2', 'https://edge-1:8443'], here)).toBeUndefined();
  });

  it('is not redirected twice', () => {
    expect(redirectTarget(['https://edge-1:8443'], new URL('https://edge-2:8443/watch/v1#moved'))).toBeUndefined();
  });
});
