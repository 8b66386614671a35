package readers

import (
	"crypto/sha256"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/media/caption"
)

const (
	small, factor = 1_000, 10 // the larger list is as long as the API allows
	mostGrowth    = 12
)

// input is a kind of file. Its entry is formatted with a number, a time and a wallet.
type input struct {
	name, head, entry, foot string
	read                    func([]byte) (entries int, err error)
}

var inputs = []input{
	{"SubRip", "", "%[1]d\r\n%[2]s,000 --> %[2]s,900\r\nPlank <i>%[1]d</i> is r\xe9ady\r\n\r\n", "", captions},
	{"WebVTT", "WEBVTT\n\n", "%[2]s.000 --> %[2]s.900 align:start\nPlank<%[2]s.500><c> %[1]d</c>\n\n", "", captions},
	{"ASS", "[Events]\n", "Dialogue: 0,%[2]s.00,%[2]s.90,,,0,0,0,,{\\i1}Plank\\N%[1]d\n", "", captions},
	{"TTML", "<tt><body>", "<p begin='%[2]s' dur='1s'>Plank<br/><span>%[1]d</span></p>\n", "</body></tt>", captions},
	{"addresses", "", "%#[3]x\n", "", wallets},
	{"form", "Time;Name;Wallet\n", "%[2]s;\"Rower; %[1]d\";%#[3]x\n%[2]s;Guest;guest%[1]d.eth\n", "", wallets},
}

func captions(file []byte) (int, error) {
	cues, _, err := caption.ParseFile(file, caption.Options{})
	return len(cues), err
}

func wallets(file []byte) (int, error) {
	text, err := textfile.TableText(file)
	if err != nil {
		return 0, err
	}
	list, err := walletlist.Read(string(text), "", small*factor)
	return len(list.Wallets), err
}

func (in input) file(entries int) []byte {
	out := []byte(in.head)
	for i := range entries {
		at := time.Unix(int64(i), 0).UTC().Format(time.TimeOnly)
		wallet := sha256.Sum256([]byte(at))
		out = fmt.Appendf(out, in.entry, i+1, at, wallet[:20])
	}
	return append(out, in.foot...)
}

// cost returns the seconds and the allocated bytes of one reading. Files of both sizes are read for equally long.
func (in input) cost(b *testing.B, entries int) (seconds, bytes float64) {
	file, times := in.file(entries), small*factor/entries
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	start := time.Now()
	for range times {
		if got, err := in.read(file); err != nil || got != entries {
			b.Fatalf("read %d of %d entries: %v", got, entries, err)
		}
	}
	took := time.Since(start)
	runtime.ReadMemStats(&after)
	return took.Seconds() / float64(times), float64(after.TotalAlloc-before.TotalAlloc) / float64(times)
}

func BenchmarkTenTimesTheEntries(b *testing.B) {
	for _, in := range inputs {
		b.Run(in.name, func(b *testing.B) {
			var took, slower, larger []float64
			for b.Loop() {
				t1, m1 := in.cost(b, small)
				t10, m10 := in.cost(b, small*factor)
				took, slower, larger = append(took, t10), append(slower, t10/t1), append(larger, m10/m1)
			}
			b.ReportMetric(median(took)*1e9, "ns/op")
			b.ReportMetric(median(slower), "x-time")
			b.ReportMetric(median(larger), "x-memory")
			if max(median(slower), median(larger)) > mostGrowth {
				b.Errorf("%.1f times the time and %.1f times the memory, limit %d", median(slower), median(larger), mostGrowth)
			}
		})
	}
}

func median(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
