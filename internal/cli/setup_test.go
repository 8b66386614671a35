package cli

import "testing"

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
