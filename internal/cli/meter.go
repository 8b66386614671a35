package cli

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
)

const (
	drawInterval = 200 * time.Millisecond // on a terminal
	logInterval  = 10 * time.Second       // anywhere else
	// rateWindow is the time over which the rate is averaged.
	rateWindow = 15 * time.Second
)

// meter shows the progress of a transfer: on a terminal one line that is redrawn, elsewhere
// a new line every logInterval. Safe for concurrent use.
type meter struct {
	w    io.Writer
	live bool
	now  func() time.Time

	mu      sync.Mutex // guards what follows
	what    string
	samples []sample // of the last rateWindow, oldest first
	drawn   time.Time
	last    string // the line as it was drawn
	done    int64
	total   int64
}

// sample records how many bytes were done at a time.
type sample struct {
	at   time.Time
	done int64
}

func newMeter(w io.Writer) *meter { return &meter{w: w, live: isTerminal(w), now: time.Now} }

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// watch returns callbacks that show the progress of a transfer. What is the verb before the
// amounts, such as "sent".
func (m *meter) watch(what string, giveUp time.Duration) client.Watch {
	return client.Watch{
		Moved:   func(done, total int64) { m.at(what, done, total) },
		Checked: func(done, total int64) { m.at("checked", done, total) },
		Waiting: func(err error, wait time.Duration) {
			m.say(fmt.Sprintf("%s; retrying in %s", message(err), wait.Round(100*time.Millisecond)))
		},
		Note:   m.say,
		GiveUp: giveUp,
	}
}

// at shows how many bytes of a transfer are done.
func (m *meter) at(what string, done, total int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	if what != m.what || done < m.done {
		m.samples = nil // another stage, or bytes were lost: measure the rate from here
	}
	m.what, m.done, m.total = what, done, total
	if n := len(m.samples); n == 0 || now.Sub(m.samples[n-1].at) >= time.Second/4 {
		m.samples = append(m.samples, sample{now, done})
	}
	for len(m.samples) > 2 && now.Sub(m.samples[0].at) > rateWindow {
		m.samples = m.samples[1:]
	}
	every := drawInterval
	if !m.live {
		every = logInterval
	}
	if now.Sub(m.drawn) >= every {
		m.drawn = now
		m.draw(m.line(now))
	}
}

// stage shows a line that the caller has formatted. If the output is not a terminal, it skips
// lines that come within logInterval, except for a new stage and the last line.
func (m *meter) stage(what, line string, last bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if now := m.now(); m.live || last || what != m.what || now.Sub(m.drawn) >= logInterval {
		m.what, m.drawn = what, now
		m.draw(line)
	}
	if last {
		m.newLine()
	}
}

// line writes amount, percentage, rate and remaining time.
func (m *meter) line(now time.Time) string {
	if m.total <= 0 {
		return fmt.Sprintf("%s %s", m.what, kit.Bytes(m.done))
	}
	s := fmt.Sprintf("%s %s of %s, %d %%", m.what, kit.Bytes(m.done), kit.Bytes(m.total), m.done*100/m.total)
	if len(m.samples) == 0 {
		return s
	}
	took, moved := now.Sub(m.samples[0].at).Seconds(), m.done-m.samples[0].done
	if took < 0.5 || moved <= 0 {
		return s
	}
	rate := float64(moved) / took
	left := time.Duration(float64(m.total-m.done) / rate * float64(time.Second)).Round(time.Second)
	return s + fmt.Sprintf(", %s/s, about %s left", kit.Bytes(int64(rate)), left)
}

// draw replaces the last line on a terminal, and adds a line elsewhere.
func (m *meter) draw(s string) {
	if s == m.last {
		return
	}
	if m.live {
		fmt.Fprint(m.w, "\r", s, strings.Repeat(" ", max(len(m.last)-len(s), 0)))
	} else {
		fmt.Fprintln(m.w, s)
	}
	m.last = s
}

// say prints a message on a line of its own.
func (m *meter) say(text string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.newLine()
	fmt.Fprintln(m.w, text)
}

func (m *meter) newLine() {
	if m.live && m.last != "" {
		fmt.Fprintln(m.w)
	}
	m.last = ""
}

// end shows the final state.
func (m *meter) end() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.what == "" {
		return
	}
	m.samples = nil // a finished transfer has no rate
	m.draw(m.line(m.now()))
	m.newLine()
}
