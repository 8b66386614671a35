// Sends a change of the setup.
import { call } from '../api';
import type { Setup } from './steps';

const pollEvery = 500; // ms
const restartWithin = 60_000; // ms; the change is saved by then, and the checks report whatever is wrong

/** Sends a change to /v1/setup/`path`, and returns the setup once the node has applied it. */
export async function change(method: 'PUT' | 'POST' | 'DELETE', path: string, body?: unknown): Promise<Setup> {
  let setup = await call<Setup>(method, `/v1/setup/${path}`, body);

  const deadline = Date.now() + restartWithin;
  while (setup.restarting && Date.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, pollEvery));
    setup = await call<Setup>('GET', '/v1/setup').catch(() => setup); // requests may fail while the roles restart
  }
  return setup;
}
