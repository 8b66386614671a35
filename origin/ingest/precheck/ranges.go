package precheck

import (
	"cmp"
	"slices"
)

// Range is a part of a file.
type Range struct {
	Offset int64 `json:"offset"`
	Length int64 `json:"length"`
}

func (r Range) end() int64 { return r.Offset + r.Length }

// ranges are parts of a file in ascending order that do not touch.
type ranges []Range

// with adds a part, cut to the size of the file, and joins parts that touch.
func (rs ranges) with(size, offset, length int64) ranges {
	offset = max(offset, 0)
	length = min(length, size-offset)
	if length <= 0 {
		return rs
	}
	all := append(slices.Clone(rs), Range{offset, length})
	slices.SortFunc(all, func(a, b Range) int { return cmp.Compare(a.Offset, b.Offset) })
	out := all[:1]
	for _, r := range all[1:] {
		if last := &out[len(out)-1]; r.Offset <= last.end() {
			last.Length = max(last.end(), r.end()) - last.Offset
		} else {
			out = append(out, r)
		}
	}
	return out
}

// cover reports whether a range is completely included.
func (rs ranges) cover(r Range) bool {
	return slices.ContainsFunc(rs, func(h Range) bool { return h.Offset <= r.Offset && r.end() <= h.end() })
}
