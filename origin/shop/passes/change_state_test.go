package passes

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/kit/scripttest"
	"github.com/streamgate/streamgate/internal/model"
)

var scriptStart = time.Date(2026, 1, 2, 0, 0, 0, 0, time.UTC)

// scriptWallet makes a wallet of a name, and nameOf reverses that.
func scriptWallet(name string) (w model.Wallet) {
	copy(w[:], name)
	return w
}

func nameOf(w model.Wallet) string { return strings.TrimRight(string(w[:]), "\x00") }

// scriptTime is an argument that counts from scriptStart; zero if it is missing.
func scriptTime(c scripttest.Command, key string) time.Time {
	if c.String(key, "") == "" {
		return time.Time{}
	}
	return scriptStart.Add(c.Duration(key, 0))
}

// A script begins with the kind of its change, for a pass that was minted to ada. Each event prints the phase and the
// effect. After every command the change is stored and loaded, as if the origin had been restarted.
func TestChangeScripts(t *testing.T) {
	scripttest.Files(t, "testdata/*.txt", func(*testing.T) func(scripttest.Command) string {
		s := changeState{owner: scriptWallet("ada")}
		return func(c scripttest.Command) string {
			printed := s.runCommand(c)
			raw, err := json.Marshal(s.change)
			if err == nil {
				err = json.Unmarshal(raw, &s.change)
			}
			if err != nil {
				return c.Fatalf("%v", err)
			}
			return printed
		}
	})
}

func (s *changeState) runCommand(c scripttest.Command) string {
	wallet := func(key string) model.Wallet { return scriptWallet(c.String(key, "")) }
	var ev event
	switch c.Name {
	case renewal, takeBack, move:
		s.change = change{Seq: 1, Kind: c.Name, State: Waiting, From: wallet("from"), To: wallet("to"), Expires: scriptTime(c, "until")}
		s.leaving, ev = false, started{}
	case "stored-by-0.4":
		stored, _ := json.Marshal(map[string]any{"seq": 1, "kind": c.String("kind", ""), "state": "sent",
			"from": wallet("from"), "to": wallet("to"), "begun": c.Has("begun"), "burnt": c.Has("burnt"), "kept": c.Has("kept")})
		if err := json.Unmarshal(stored, &s.change); err != nil {
			return c.Fatalf("%v", err)
		}
		ev = started{}
	case "as-0.4-reads-it":
		var old storedChange
		raw, _ := json.Marshal(s.change)
		_ = json.Unmarshal(raw, &old)
		return fmt.Sprintf("begun=%t burnt=%t kept=%t to=%s", old.Begun, old.Burnt, old.Kept, nameOf(old.To))
	case "cancelled":
		s.leaving = true
		return ""
	case "reorg":
		s.reopen(c.Has("of-the-minting"))
		ev = started{}
	case "restart":
		ev = started{}
	case "unpaid":
		ev = unpaid{}
	case "paid":
		s.Transaction = "0x01"
		ev = paid{from: wallet("burnt"), to: wallet("minted")}
	case "read":
		ev = passRead{model.PassState{Owner: wallet("owner"), Expires: scriptTime(c, "expires")}, scriptStart}
	case "refused":
		ev = refused{"no role"}
	default:
		return c.Fatalf("unknown command %q", c.Name)
	}
	return s.describe(s.apply(ev))
}

func (s *changeState) describe(e effect) string {
	at := [...]string{"checking", "burning", "minting"}[s.Phase]
	if s.Round > 0 {
		at += fmt.Sprintf(" in round %d", s.Round)
	}
	switch e := e.(type) {
	case awaitPayment:
		return at + ": await the payment"
	case readPass:
		return at + ": read the pass"
	case burnPass:
		return at + ": burn the pass of " + nameOf(s.holder())
	case mintPass:
		if e.as.Expires.IsZero() {
			return at + ": mint for " + nameOf(e.as.Owner)
		}
		return fmt.Sprintf("%s: mint for %s until %v", at, nameOf(e.as.Owner), e.as.Expires.Sub(scriptStart))
	case renewPass:
		return fmt.Sprintf("%s: renew by %v", at, e.by)
	case retryLater:
		return at + ": retry later: " + e.reason
	}
	end, text := e.(finish), "done"
	if end.reason != "" {
		text = "failed: " + end.reason
	}
	if end.tell != "" {
		text += fmt.Sprintf("\ntell %s about %s", end.tell, nameOf(end.wallet))
	}
	return text
}
