import { expect, it } from 'vitest';
import { type Node, stateOf } from '../src/regions/node';
import { type NodeReleases, type Rollout, stagedOf } from '../src/regions/release';

const at = (hour: number): string => `2030-01-01T0${hour}:00:00Z`;
const node = (name: string, committed: string, ...staged: [string, number, string?][]): NodeReleases =>
  ({ node: name, committed, staged: staged.map(([version, hour, problem]) => ({ version, staged_at: at(hour), ...(problem && { problem }) })) });
const committed: Rollout = { id: '1', version: 'v2', state: 'committed', started_at: at(3), since: at(4), nodes: [] };

it('offers the most recently staged release, and names the nodes that lack or refuse it', () => {
  const nodes = [node('a', 'v1', ['v3', 2], ['v2', 1]), node('b', 'v1', ['v2', 1]), node('c', 'v1', ['v3', 2, 'it does not start']), node('d', 'v3')];
  expect(stagedOf(nodes, [])).toEqual({ version: 'v3', missing: ['b'], problems: [{ node: 'c', problem: 'it does not start' }] });
});

it('does not offer the previous release after a commit', () => {
  expect(stagedOf([node('a', 'v2', ['v1', 1])], [committed])).toBeUndefined();
  expect(stagedOf([{ node: 'a', committed: 'v2', staged: [{ version: 'v1' }] }], [])).toBeUndefined();
  expect(stagedOf([node('a', 'v2', ['v3', 5], ['v1', 1])], [committed])?.version).toBe('v3');
});

it('never advises to spread a program that no node accepts', () => {
  expect(stagedOf([node('a', 'v1', ['unknown-1', 1, 'it does not start']), node('b', 'v1')], [])).toEqual({ version: 'unknown-1', missing: [], problems: [{ node: 'a', problem: 'it does not start' }] });
});

it('does not offer a release that a node has withdrawn', () => {
  expect(stagedOf([node('a', 'v2', ['v1', 5]), { node: 'b', committed: 'v2', staged: [{ version: 'v1' }] }], [committed])?.missing).toEqual(['b']);
});

it('tells a trial and a spare edge from a drain', () => {
  const edge: Node = { name: 'a', region: 'eu', roles: ['edge'], draining: false };
  const status = { ready: false, sessions: 0, disk_free_bytes: 0, reasons: [{ part: 'trial', reason: 'segment 1 had wrong bytes' }] };
  expect(stateOf({ ...edge, draining: true, trial: 'waiting', status })).toMatchObject({ title: 'On trial' });
  expect(stateOf({ ...edge, draining: true, trial: 'failed', status })).toMatchObject({ title: 'Its release failed the trial', note: 'Segment 1 had wrong bytes.', bad: true });
  expect(stateOf({ ...edge, steering: { state: 'weight-0', weight: 0 } }).title).toBe('Standing by');
  expect(stateOf({ ...edge, draining: true, trial: 'proven' }).title).toBe('Draining');
});
