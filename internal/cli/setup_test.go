package cli

import (
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestSiteDomainIsReadAsPeopleTypeIt(t *testing.T) {
	const refused = ""
	for typed, want := range map[string]string{
		"films.example.org":           "films.example.org",
		" https://Films.Example.org/": "films.example.org",
		"http://films.example.org":    "films.example.org",
		"films.example.org.":          "films.example.org",
		"bücher.example":              "xn--bcher-kva.example",
		"films.example.org:7443":      refused,
		"example.org/films":           refused,
		"https://ada@example.org":     refused,
		"*.example.org":               refused,
		"my_films.example.org":        refused,
		"192.0.2.1":                   refused,
		"localhost":                   refused,
		"films.localhost":             refused, // without --self-signed
		"":                            refused,
	} {
		got, err := siteDomain(typed, false)
		if got != want || (err != nil) != (want == refused) {
			t.Errorf("%q: got %q, %v; want %q", typed, got, err, want)
		}
	}
}

func TestInitSaysThatThePublicPortMustBeForwarded(t *testing.T) {
	for public, want := range map[string]string{
		"https://films.test":      "Note: the origin listens on port 7443, so https://films.test must be forwarded there.\n",
		"https://films.test:7443": "",
	} {
		if got := portNote(conf.Origin{Addr: ":7443", PublicURL: public}); got != want {
			t.Errorf("%s: got %q, want %q", public, got, want)
		}
	}
}
