// Loads a part of the player's code although the connection is away for a while, as in a tunnel.

const pause = 2_000; // ms
const maxAttempts = 300;
/** More failures while the edge answers will not pass: the file is gone, or the browser remembers the first failure. */
const maxWhileReachable = 2;

async function isReachable(): Promise<boolean> {
  const url = `${new URL(import.meta.url).origin}/healthz`;
  try {
    await fetch(url, { mode: 'no-cors', credentials: 'omit', cache: 'no-store' });
    return true;
  } catch {
    return false;
  }
}

export async function patiently<T>(load: () => Promise<T>): Promise<T> {
  let whileReachable = 0;
  for (let attempt = 1; ; attempt++) {
    try {
      return await load();
    } catch (e) {
      if (await isReachable()) whileReachable++;
      if (whileReachable >= maxWhileReachable || attempt >= maxAttempts) throw e;
    }

    await new Promise((resolve) => setTimeout(resolve, pause));
  }
}
