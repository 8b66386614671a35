// Package ladder plans the encoding of a source: the renditions, the segments and the chunks. It is pure: the same source and
// configuration always give the same plan.
//
// No rendition is larger than the source, and widths and heights are even. A segment is one GOP of about the requested length. Chunks
// are whole key windows that cover every frame exactly once.
//
// # Chunks are sized by encoding time
//
// A video is split into chunks of 30 to 120 seconds of estimated CPU time, and at least 16 seconds of video. Within
// these limits, it gets about 16 chunks. The estimate uses the pixels of source and renditions, and the x264 preset.
// Audio has its own chunks. A video keeps its plan across upgrades.
//
// Each chunk starts ffmpeg, seeks, and decodes from the last key frame. With fixed chunks of 16 seconds, a three-hour
// lecture in low resolution takes 1.7 times as long as one ffmpeg run. With the upper limit, workers can still share a
// video, and each repeats at most two minutes of CPU time after a crash.
//
// These alternatives were rejected. One run per video: a crash loses everything, and x264 uses only two or three cores
// on small pictures. Measuring the machine first: plans would not be repeatable. One file per chunk: edges fetch single
// segments.
//
// # Long videos begin with short chunks
//
// A video of a minute or more begins with a chunk of about eight seconds, in whole key windows. Each later chunk is as
// long as can be encoded in half the playing time before it, but at least twice as long as the previous one, up to the
// usual length. In full HD, that gives 8, 16 and 32 seconds. Audio of over ten minutes is split once, after two to five
// minutes.
//
// Early playback waits for the first chunk and its audio. Chunks grow quickly because each ffmpeg run has overhead.
//
// The audio joins without a click. The second run decodes from the start, so it gets the same samples, and primes the
// encoder with 64 AAC frames that it drops. The cut is where a segment and an AAC frame begin together.
//
// These alternatives were rejected. Audio chunked like video: seeking gives different samples, and always decoding from
// the start costs too much. One encoder for both: each chunk would repeat AAC's priming.
//
// # Concurrent ffmpeg runs divide the processors
//
// Encoder, decoder and filters each get as many threads as there are processors per concurrent chunk.
//
// x264's threads wait for each other, and runs compete for caches. On two processors, two single-threaded runs save 6 %
// of the CPU time in full HD and a fifth in 480x360. That pays for splitting the video.
//
// These alternatives were rejected. One thread everywhere: a slower first chunk on large machines, and up to 1 GiB of
// memory per run. One long run that publishes as it goes: it would fall behind playback, and workers would have to send
// segments singly.
//
// The cost: the last chunk may leave processors idle. Only single-threaded runs give reproducible bytes, but chunks
// always fit together: the init segment is the same, and each starts with a key frame.
package ladder
