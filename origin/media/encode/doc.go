// Package encode makes the chunks of a plan with ffmpeg. A chunk is a range of frames in all video
// renditions, or a whole audio track, as final CMAF segments with absolute timestamps.
//
// ffmpeg always reads the whole source file, so the decoded frames of all chunks are identical to
// those of a single decode, and nothing has to be joined afterwards. A chunk is written to a
// temporary folder, which is renamed once its segments have been checked against the plan and
// synced. Running a finished chunk again only repeats the check.
//
// The files are DIR/{chunk}/{rendition}/init.mp4 and DIR/{chunk}/{rendition}/{n}.m4s, where n
// counts from the start of the video. Open reads them.
package encode
