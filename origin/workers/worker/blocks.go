package worker

// A source is fetched in blocks.
const (
	maxBlocks = 4096
	minBlock  = 64 << 10
	// wide is how many blocks a part of a gap has at most.
	wide = 64
)

// blockSize returns the size of a source's blocks: whole pages, so that the disk stores no more than what was fetched.
func blockSize(bytes int64) int64 {
	const page = 4096
	return max(minBlock, (bytes/maxBlocks+page)/page*page)
}

// span is a range of blocks or bytes, without its end.
type span[T int | int64] struct{ from, to T }

func (s span[T]) len() T { return s.to - s.from }

// part is a range of blocks that ffmpeg gets as one file.
type part struct {
	span[int]
	here bool // fetched; reading any other part ends the run
}

// layout divides a source into parts, so that the part that ffmpeg misses tells what to fetch. The first block of each gap is a
// part of its own, because a file is mostly read on from there. The rest of the gap has wide parts; the one with the number zoom
// is cut into single blocks.
func layout(here []bool, zoom int) []part {
	var out []part
	for at := 0; at < len(here); {
		end := at + 1
		alone := !here[at] && (at == 0 || here[at-1] || at/wide == zoom)
		for !alone && end < len(here) && here[end] == here[at] && (here[at] || end%wide != 0) {
			end++
		}
		out = append(out, part{span[int]{at, end}, here[at]})
		at = end
	}
	return out
}
