package passes

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
)

func TestStaysTellWhichWalletsMayNotBeTheBuyers(t *testing.T) {
	key := passkeytest.New().Key
	first, second, third := model.Wallet{1}, key.Account(), model.Wallet{3}
	day := func(n int) time.Time { return time.Date(2027, 1, n, 0, 0, 0, 0, time.UTC) }
	moved := func(ch change) history {
		ch.Kind, ch.State, ch.To, ch.Passkey = move, Done, second, key
		return history{MovedTo: second, Changes: []change{ch}}
	}

	// The first wallet claims on day 2. A "?" marks a disputed stay, a "!" a displaced one, and an "@" a later address.
	for name, c := range map[string]struct {
		order   order
		history history
		want    string
	}{
		"replaced before the claim":   {order{Generation: 2, RelinkedAt: day(1)}, history{}, "minted"},
		"the new link is unused":      {order{Generation: 2, RelinkedAt: day(3), Replacing: true}, history{}, "minted?!"},
		"the new link was revoked":    {order{Generation: 2, RelinkedAt: day(3)}, history{}, "minted?!"},
		"the same wallet has used it": {order{Generation: 2, RelinkedAt: day(3)}, history{ReclaimedAt: day(4)}, "link"},
		"another wallet has used it": {order{Generation: 2, RelinkedAt: day(3)},
			history{MovedTo: second, ReclaimedAt: day(4)}, "minted?! link"},
		"replaced twice": {order{Generation: 3, RelinkedAt: day(5)},
			history{MovedTo: third, Former: []model.Wallet{second}, ReclaimedAt: day(6)}, "minted?! unknown?! link"},

		"signed away, long ago": {order{Generation: 1}, history{MovedTo: second}, "minted signed"},
		"signed away by a thief": {order{Generation: 2, RelinkedAt: day(4), Replacing: true},
			moved(change{AskedAt: day(3)}), "minted?! signed?!"},
		"recovered":           {order{Generation: 1, RecoveredAt: day(3)}, moved(change{AskedAt: day(3)}), "minted?! recovered?"},
		"recovered, long ago": {order{Generation: 1, RecoveredAt: day(3)}, history{MovedTo: second}, "minted?! unknown?"},
		"a recovery undone": {order{Generation: 2, RecoveredAt: day(3), RelinkedAt: day(4)},
			history{MovedTo: first, Former: []model.Wallet{second}, ReclaimedAt: day(5)}, "minted?! unknown?! link"},

		"readdressed before the claim": {order{Generation: 1, AddressChangedAt: day(1)}, history{}, "minted"},
		"readdressed after the claim":  {order{Generation: 1, AddressChangedAt: day(3)}, history{}, "minted@"},
		"readdressed for a new link": {order{Generation: 2, RelinkedAt: day(3), AddressChangedAt: day(4)},
			history{MovedTo: second, ReclaimedAt: day(5)}, "minted?!@ link"},

		"release 0.5: the new link is unused": {order{Generation: 2, Replacing: true}, history{}, "minted?!"},
		"release 0.5: it was used":            {order{Generation: 2}, moved(change{AskedAt: day(3), ByTeam: true}), "minted?! link"},
		"release 0.5: it was used long ago":   {order{Generation: 2}, history{MovedTo: second}, "minted?! unknown?"},
		"release 0.5: replaced at some time":  {order{Generation: 2}, history{}, "minted?"},
		"release 0.4: it was used":            {order{Generation: 2}, moved(change{}), "minted?! unknown?"},
	} {
		var got []string
		for _, stay := range staysOf(&c.order, &pass{Gift: Gift{Wallet: first}, AskedAt: day(2), history: c.history}) {
			text := []string{"minted", "link", "recovered", "signed", "unknown"}[stay.Arrival]
			if stay.IsDisputed() {
				text += "?"
			}
			if stay.Displaced {
				text += "!"
			}
			if !stay.AddressChangedAt.IsZero() {
				text += "@"
			}
			got = append(got, text)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyAnotherMailboxCountsAsAChangeOfAddress(t *testing.T) {
	for _, c := range []struct {
		order     order
		isChanged bool
	}{
		{order{ID: "1042"}, false},
		{order{ID: "1042", Email: "Dora@yard.example"}, false},
		{order{ID: "1042", Email: "cara@yard.example"}, true},
		{order{ID: "cara@yard.example"}, true},
	} {
		o := c.order
		o.setEmail("dora@yard.example")
		if o.AddressChangedAt.IsZero() == c.isChanged || o.email() != "dora@yard.example" {
			t.Errorf("%+v became %+v", c.order, o)
		}
	}
}
