// Package filler makes the frames that stand in for those an encoder does not send: silence, a black picture, and
// repeats of the last picture. Players stall unless both tracks go on. It is pure.
//
// # Design
//
// Few players can add or drop a track, so a show always has sound, and has a picture track once an encoder has sent or
// announced one. The origin fills in what the encoder leaves out, and marks those pictures so that the recording can
// drop them.
//
//   - Repeats need no decoder. A pause is filled with slices that skip every macroblock and are not used for reference,
//     so the encoder can resume with any frame. Repeating the last key frame would show an old slide, and break the
//     frames that follow. Repeats in a row share a picture order count, which H.264 does not allow; ffmpeg and
//     Chromium's software decoder accept it, and hardware decoders are untested.
//   - A still lets viewers join. In a long pause, ffmpeg encodes the last picture as a key frame, in a take of its own.
//   - A replay makes a key frame at any point. The pictures since the last key frame are sent again, each one tick
//     long. That restores the decoder after a still, and begins the take of a new sound format at once.
//   - Sound is not converted. A new format is a new take, and a track of its own in the file that is transcoded.
//     Converting would put ffmpeg between every viewer and the sound, and keep a show mono because its first second
//     was. The price: players that read only the first init segment play a new sample rate at the wrong pitch.
//   - Each track waits for the other. A pause cannot be told from a lag at first. Waiting stalls viewers once, but
//     filling at once would lose sound that is merely late.
//   - A show of sound alone has no picture track, so its recording gets a title card. If a picture follows, our player
//     starts a new MediaSource at that point.
//
// A track that stops is filled after 2 s. Tracks up to 2 s apart are synchronized by their timestamps, and tracks up to
// 10 s apart once the lag is measured. Until then, late sound is lost, and late pictures play in fast motion.
package filler
