// Package pack turns finished segments into a playable video: it encrypts them, stores them by CID and writes the HLS
// playlists. The result is a manifest that names every file by its content. Captions and preview pictures are encrypted with
// the same keys as the video, one file for each key window.
//
// Playlists have only relative URIs, so edges serve them unchanged: master.m3u8, {rendition}/index.m3u8,
// {rendition}/init.mp4, {rendition}/{n}.m4s and key/{window}. Packing a video again gives the same manifest, because its
// keys are created only once.
//
// The package also makes posters: from the video, from a creator's picture, and blurred ones for gated videos.
//
// # The beginning plays first
//
// A video plays once its first chunk and audio are transcoded. The origin packages the finished prefix into a second
// manifest, the beginning. It grows at most every five seconds, and at most once per hundredth of its length, because
// edges and players reload the whole list. A viewer who has seen all that is ready may wait that long. Final packaging
// continues from it, stores nothing twice, and gives the same bytes as a single pass.
//
//   - The state stays "transcoding", because programs wait for "published" before they use the manifest.
//   - Edges write the playlists, of type EVENT; stored ones would total 100 MB for three hours. The same URL later
//     serves the VOD playlist. RFC 8216bis, 6.2.1 forbids that change, but players only look at the end tag.
//   - The master playlist states the renditions' bit rate limits instead of measured rates, because the first seconds
//     may be a still title.
//   - Edges serve the old list while they load a longer one, without deciding sessions again.
//   - If the rest fails, the beginning gets an end tag. A retry continues it; another file replaces it.
//
// Previews wait for the whole video.
package pack
