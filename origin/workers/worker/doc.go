// Package worker transcodes chunks for origins on a separate machine. It makes only outbound connections, to the
// origins' node ports, and holds no cluster secret besides its certificate.
//
// Each slot polls the origins for a chunk, fetches the source, runs ffmpeg as an origin would
// (origin/media/encode), and uploads the segments. origin/workers/dispatch is the origin's side.
//
// # Workers fetch only what ffmpeg reads
//
// ffmpeg gets the source as a sequence of parts (concat and subfile). A missing part is a placeholder file whose reads
// the kernel reports (origin/workers/tripwire). Such a read voids the run: the worker fetches the part and restarts
// ffmpeg. About ten short runs without decoding find nearly all parts beforehand.
//
// Nothing is guessed about containers, and only runs that read real bytes count. The worker tests the tripwire before
// each run, and falls back to the whole file on any failure. It also fetches the whole file if that is small or has no
// index, or if a chunk reads more than half of it. The audio after a long video's first minutes is such a chunk, so the
// origin encodes it if it has slots.
//
// Full transfers delay creators and cost money between regions. For a 50 MB chunk of a 5.6 GB MP4, a worker fetches 83
// MB, including the index, which it keeps for the next chunks.
//
// These alternatives were rejected. FUSE: the service and containers cannot open its device. HTTP input: the sandbox
// has no network. A sparse file: a wrong guess would read as zeros. Remuxing at the origin: it changes timestamps and
// track properties. seccomp notifications: the sandbox would cede control to the worker.
//
// The cost: some seconds per chunk on a busy machine. Disk space is still reserved for the whole file.
package worker
