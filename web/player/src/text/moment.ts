// Links to a moment of a video.

/** The edge refuses a later start. */
const latest = 1e6; // seconds

/**
 * The seconds of a time as links have it: 90, 90.5, 1m30s, 1h2m, 1:30 or 1:02:03. Of a media fragment such as npt:10,20,
 * only the start counts. Undefined if the text is no time.
 */
export function secondsOf(text: string | null): number | undefined {
  const time = (text ?? '')
    .trim()
    .toLowerCase()
    .replace(/^npt:|,.*/g, '');
  const [, h = 0, m = 0, s = 0] = /^(?:(\d+):)?(\d+):(\d\d?(?:\.\d+)?)$/.exec(time) ??
    /^(?=\d)(?:(\d+)h)?(?:(\d+)m)?(?:(\d+(?:\.\d+)?)s?)?$/.exec(time) ?? [0, Number.NaN];
  const seconds = 3600 * Number(h) + 60 * Number(m) + Number(s);
  return seconds <= latest ? seconds : undefined;
}

/** Where an address says to start: with #t=, ?t= or ?start=. */
export function linkedAt({ search, hash }: { search: string; hash: string }): number | undefined {
  const query = new URLSearchParams(search);
  return secondsOf(new URLSearchParams(hash.slice(1)).get('t') ?? query.get('t') ?? query.get('start'));
}
