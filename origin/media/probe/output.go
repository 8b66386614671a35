package probe

import (
	"bytes"
	"errors"
)

// limitedBuffer collects output up to a limit.
type limitedBuffer struct {
	buf   []byte
	limit int
	over  bool
}

var errOver = errors.New("output limit reached")

// Write fails once the limit is exceeded, which ends the run.
func (b *limitedBuffer) Write(p []byte) (int, error) {
	if len(b.buf)+len(p) > b.limit {
		b.over = true
		return 0, errOver
	}
	b.buf = append(b.buf, p...)
	return len(p), nil
}

// lines passes each line written to it to take, until take returns false.
type lines struct {
	take func(line []byte) bool
	part []byte
	over bool
}

// Write fails once take returns false, which ends the run. Overlong lines are truncated.
func (l *lines) Write(b []byte) (int, error) {
	n := len(b)
	for len(b) > 0 {
		end := bytes.IndexByte(b, '\n')
		line := b
		if end >= 0 {
			line = b[:end]
		}
		l.part = append(l.part, line[:min(len(line), maxLine-len(l.part))]...)
		if end < 0 {
			break
		}
		if !l.take(l.part) {
			l.over = true
			return 0, errOver
		}
		l.part, b = l.part[:0], b[end+1:]
	}
	return n, nil
}
