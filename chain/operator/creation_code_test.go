package operator_test

import (
	"bytes"
	"testing"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/model"
)

var crew = operator.Collection{Name: "Crew", Symbol: "CREW", Admin: model.Address{7},
	Profile: model.PassProfile{Link: "https://films.example/pass/01", Owner: model.Address{8}, RoyaltyBps: 250}}

func creationCodes() map[string]struct {
	code []byte
	want operator.Collection // zero if the code is not ours
} {
	ours, other := operator.Implementation(), model.Address{0xba, 0xd0}
	return map[string]struct {
		code []byte
		want operator.Collection
	}{
		"a clone":                {crew.Code(), crew},
		"the older contract":     {operator.AccessPassCode("Crew", "C", crew.Admin), operator.Collection{Name: "Crew", Symbol: "C", Admin: crew.Admin}},
		"another implementation": {code: bytes.ReplaceAll(crew.Code(), ours[:], other[:])},
		"trailing bytes":         {code: append(crew.Code(), 0)},
		"truncated":              {code: crew.Code()[:len(crew.Code())-64]},
		"another contract":       {code: operator.RegistryCode()},
		"nothing":                {},
	}
}

func TestOnlyOurCreationCodeIsACollection(t *testing.T) {
	for name, c := range creationCodes() {
		got, ok := operator.CollectionOf(c.code)
		if ok != (c.want != operator.Collection{}) || (ok && got != c.want) {
			t.Errorf("%s: %+v, %v", name, got, ok)
		}
	}
}

func FuzzCollectionOf(f *testing.F) {
	for _, c := range creationCodes() {
		f.Add(c.code)
	}

	f.Fuzz(func(t *testing.T, code []byte) {
		c, ok := operator.CollectionOf(code)
		if ok && !bytes.Equal(code, c.Code()) && !bytes.Equal(code, operator.AccessPassCode(c.Name, c.Symbol, c.Admin)) {
			t.Errorf("%+v has another code", c)
		}
	})
}
