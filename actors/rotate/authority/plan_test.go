package authority

import (
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// cas makes CAs that are a minute apart, the oldest first.
func cas(t *testing.T, n int) []ca {
	t.Helper()
	var out []ca
	for i := range n {
		issuer, err := tlsutil.NewIssuer("test", time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		cert := *issuer.Cert()
		cert.NotBefore = cert.NotBefore.Add(time.Duration(i) * time.Minute)
		out = append(out, ca{&cert, []byte("key")})
	}
	return out
}

func TestCAIsReplacedInThreeSteps(t *testing.T) {
	all := cas(t, 2)
	old, fresh := all[0], all[1]
	nodes := func(issuers ...ca) map[model.NodeName]report {
		out := map[model.NodeName]report{}
		for i, c := range issuers {
			out[model.NodeName(rune('a'+i))] = report{issuer: c.id()}
		}
		return out
	}
	used := next([]ca{old, fresh}, nodes(old, old))
	for _, c := range []struct {
		name      string
		got, want []ca
	}{
		{"all accept both: sign with the new one", used, []ca{fresh, old}},
		{"a node has its old certificate: wait", next(used, nodes(fresh, old)), used},
		{"all have new certificates: drop the old CA", next(used, nodes(fresh, fresh)), []ca{fresh}},
		{"another origin has dropped it", next(used, map[model.NodeName]report{"a": {issuer: old.id()}, "o": {origin: true, ids: []string{fresh.id()}, issuer: fresh.id()}}), []ca{fresh}},
	} {
		if !slices.Equal(idsOf(c.got), idsOf(c.want)) {
			t.Errorf("%s: %v, want %v", c.name, idsOf(c.got), idsOf(c.want))
		}
	}
}

func TestDroppedCANeverComesBack(t *testing.T) {
	all := cas(t, 3)
	a, b, c := all[0], all[1], all[2]
	for _, x := range []struct {
		name            string
		own, told, want []ca
	}{
		{"a new one is announced", []ca{a}, []ca{a, b}, []ca{a, b}},
		{"it signs", []ca{a, b}, []ca{b, a}, []ca{b, a}},
		{"the old one is dropped", []ca{b, a}, []ca{b}, []ca{b}},
		{"an origin that missed that", []ca{b}, []ca{b, a}, []ca{b}},
		{"an origin that missed everything", []ca{b}, []ca{a}, []ca{b}},
		{"a node that missed everything", []ca{a}, []ca{b}, []ca{b}},
		{"the next one is announced meanwhile", []ca{b, a}, []ca{b, c}, []ca{b, c}},
	} {
		if got := merge(x.own, x.told); !slices.Equal(idsOf(got), idsOf(x.want)) {
			t.Errorf("%s: %v, want %v", x.name, idsOf(got), idsOf(x.want))
		}
	}
}
