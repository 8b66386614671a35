// Stand-ins for functions that Safari 16.4 lacks. They change no globals, because the player runs on other people's pages.

/** AbortSignal.any: a signal that aborts with the first of these. Give it one that aborts, or its listeners stay. */
export function anySignal(signals: AbortSignal[]): AbortSignal {
  const first = new AbortController();
  for (const signal of signals) {
    if (signal.aborted) first.abort(signal.reason);
    signal.addEventListener('abort', () => first.abort(signal.reason), { signal: first.signal });
  }
  return first.signal;
}

/** URL.parse: an absolute address, or undefined if the text is none. */
export function parseURL(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}
