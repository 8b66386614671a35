// With edge.segment_url, playlists name the media segments at a CDN. The edge has the same
// segments under the session's ticket.

const segment = /\/segments\/[^/]+\/([^/]+)\/(\d+)\/[^/]+\.m4s$/;

/** Whether a URL is that of a segment at the CDN. */
export const isAtCdn = (url: string): boolean => segment.test(url);

/** The URL at the edge of a segment at the CDN. Other URLs stay unchanged. */
export function atEdge(url: string, master: string): string {
  const found = segment.exec(url);
  return found ? new URL(`${found[1]}/${found[2]}.m4s`, master).href : url;
}
