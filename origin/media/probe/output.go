package probe

import (
	"bytes"

	"github.com/streamgate/streamgate/origin/media/sandbox"
)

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
			return 0, sandbox.ErrOutputLimit
		}
		l.part, b = l.part[:0], b[end+1:]
	}
	return n, nil
}
