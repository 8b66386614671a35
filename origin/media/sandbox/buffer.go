package sandbox

import "errors"

// ErrOutputLimit is what a Job's Stdout returns to end the run.
var ErrOutputLimit = errors.New("output limit reached")

// Buffer collects a Job's output up to a limit.
type Buffer struct {
	Limit int
	Bytes []byte
	Over  bool // there was more
}

// Write fails once the limit is exceeded.
func (b *Buffer) Write(p []byte) (int, error) {
	if len(b.Bytes)+len(p) > b.Limit {
		b.Over = true
		return 0, ErrOutputLimit
	}
	b.Bytes = append(b.Bytes, p...)
	return len(p), nil
}
