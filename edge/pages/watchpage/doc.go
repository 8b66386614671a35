// Package watchpage serves the pages for viewers and their assets from memory: the watch page and the
// home page, in the brand of the site.
//
// # The session opens before the player has loaded
//
// An inline script, which the Content-Security-Policy allows by hash, opens the session and requests the first files in
// parallel. It names limits for the first rendition, and the player starts with the one that the edge has chosen.
// Wallet code loads at sign-in or after playback starts. Text and controls are drawn after the first frame,
// or after a second.
//
// If the session has not opened after a second, the page says so and offers the wallets. It retries after 15 s.
//
// One round trip replaces four, the trimmed script has 431 KB (115 KB compressed), about half of the full one, and
// drawing first would block the main thread for 190 ms.
//
// These alternatives were rejected. Opening the session with the page request: a GET must not take a seat. A ticket in
// the page: saved copies would leak it. 103 Early Hints: they cannot trigger a POST.
//
// The cost: viewers who are not signed in see the wallets one round trip later.
//
// # Playlists and init segments come with the session
//
// With ?start=files, the response for an active session (no-store) includes the master playlist and the first playlists
// and init segments, up to 4 KiB each, but never keys or segments. Files not available within 50 ms are only listed.
// Meanwhile, the edge prefetches the first segments for up to 2 s.
//
// The page blocks rendering until it is parsed. It sends its own CMCD reports, and the build stubs out unused parts of
// hls.js (MPEG-TS, AAC and MP3 files, capping, ID3).
//
// Only a key and two segments remain before the first frame. Every further fetch or layout on the busy main thread
// delays it.
//
// These alternatives were rejected. Cache storage for the first segments: it loses 40 ms on a fast connection, and
// gains 160 to 250 ms at 20 Mbit/s only for the same video.
//
// The cost: the response has 6 KB instead of 2, and unplayed sessions waste the prefetch. The playlists of videos
// longer than some minutes exceed 4 KiB and need their own request. A new hls.js can break the stubs, which fails the
// build.
//
// # No opener policy if the viewer typed the address
//
// The watch page has Cross-Origin-Opener-Policy: same-origin-allow-popups, except with Sec-Fetch-Site: none, which
// means that no page opened the window. The response varies by that header.
//
// Without the policy, an opener could navigate the window or share its process. But when a page with the policy follows
// one without it, Chromium starts a new process with an empty cache, which delays the first frame of a second visit by
// about 300 ms.
//
// One risk remains: a site can open an empty window, persuade the viewer to type the address there, and possibly
// navigate it later. It cannot read or frame the page.
package watchpage
