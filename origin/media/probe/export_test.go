package probe

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

var errNoPicture = errors.New("audio only")

// With returns a prober with other limits and the same sandbox. It knows the codecs already.
func (p *Prober) With(cfg Config) (*Prober, error) {
	able, err := p.codecs(context.Background())
	if err != nil {
		return nil, err
	}
	next, err := New(cfg, p.runner)
	if err == nil {
		next.able = able
	}
	return next, err
}

// Read evaluates the output of ffprobe's two runs, for fuzzing.
func (p *Prober) Read(report, listed []byte) (model.Source, error) {
	rep, err := readReport(report)
	if err != nil {
		return model.Source{}, err
	}
	able, err := p.codecs(context.Background())
	if err != nil {
		return model.Source{}, err
	}
	f, err := p.chooseTracks(rep, able)
	if err != nil || f.src.Card != nil {
		return f.src, errors.Join(err, errNoPicture)
	}
	if _, _, ok := ratio(f.picture.TimeBase, "/"); !ok {
		return f.src, refuse(0, "no time base")
	}
	_, _, rec := p.listed(f)
	rec.limit = 1 << 16
	if _, err := (&lines{take: rec.take}).Write(listed); err != nil || len(rec.times) == 0 {
		return f.src, refuse(0, "no pictures")
	}
	slices.Sort(rec.times)
	return p.timing(f, rec.scanned)
}

// Hide masks tracks of a moov box, for fuzzing.
func Hide(moov []byte, tracks ...int) (kinds []string, err error) {
	hidden := map[int]*stream{}
	for _, n := range tracks {
		hidden[n] = &stream{}
	}
	err = maskTracks(moov, hidden)
	for _, n := range tracks {
		kinds = append(kinds, hidden[n].Type+"/"+hidden[n].Tag)
	}
	return kinds, err
}

// Tried counts the tracks in the output of a test decode, for fuzzing.
func Tried(printed []byte) (packets, frames int) {
	t := &trial{packets: map[int]int{}, frames: map[int]int{}}
	_, _ = (&lines{take: t.take}).Write(printed)
	return len(t.packets), len(t.frames)
}

// Rate returns the frame rate that a prober chooses for frames at these times.
func (p *Prober) Rate(times []float64) string {
	r := p.outputRate(1 / frameTime(times))
	return fmt.Sprintf("%d/%d", r.num, r.den)
}
