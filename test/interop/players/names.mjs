// Gives each edge of a demo its own host, as in a real cluster. Some players distinguish edges only by host.
import { reconfigure } from '../../browser/edges.mjs';

/**
 * Moves the second edge from localhost to 127.0.0.1, and returns the URLs of both. A name that only the browser resolves
 * would fail the cluster's health checks, and players would not be offered that edge.
 */
export async function nameEdges(demo) {
  const [first, second] = demo.edges;
  const renamed = second.replace('localhost', '127.0.0.1');
  await reconfigure(demo, 'edge-2', (text) => text.replaceAll(`public_url: ${second}`, `public_url: ${renamed}`));
  return [first, renamed];
}
