// Package probe checks an uploaded file: whether the origin accepts it, and what a viewer would
// see of it.
//
// Uploads are untrusted. Demuxers and protocols are whitelisted and ffprobe runs in the sandbox,
// so a playlist that poses as a video cannot open other files or servers. Every track that ffmpeg
// can decode is accepted. Other tracks are left out, with a note to the creator. The whole file is
// then demuxed once, because only its packets show the true length and frame rate.
//
// Run reads from top to bottom: inspect the header, try to decode the tracks, scan the packets,
// work out the times.
//
// If the file is rejected, the error is Invalid, Unsupported or TooLarge, with the field `file`
// and a reason that a creator understands. Any other Kind means that the origin has a problem and
// the probe may be retried.
package probe
