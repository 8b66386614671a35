package provider

import (
	"fmt"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
)

// TestBreakerScripts runs testdata/breaker.txt. Each command happens at=TIME after the start; the
// output is the breaker's state after the command.
func TestBreakerScripts(t *testing.T) {
	scripttest.Files(t, "testdata/breaker*.txt", func(t *testing.T) func(scripttest.Command) string {
		var b breaker
		start := time.Unix(1000, 0)
		return func(c scripttest.Command) string {
			d, err := time.ParseDuration(c.Args["at"])
			if err != nil {
				t.Fatal(err)
			}
			now := start.Add(d)
			said := ""
			switch c.Name {
			case "ask":
				said = "refused, "
				if b.admit(now) {
					said = "admitted, "
				}
			case "force":
				b.force(now)
			default:
				for o := Answered; o <= Exhausted; o++ {
					if o.String() == c.Name {
						b.end(now, o)
					}
				}
			}
			if b.state == Closed {
				return fmt.Sprintf("%s%v, %d failures", said, b.state, b.failures)
			}
			return fmt.Sprintf("%s%v until %v", said, b.state, b.until.Sub(start))
		}
	})
}
