package operator_test

import (
	"errors"
	"testing"

	"github.com/streamgate/streamgate/chain/operator"
)

var namedTips = map[string]string{
	"transaction gas price below minimum: gas tip cap 1500000000, minimum needed 25000000000": "25000000000",
	"transaction underpriced: tip needed 3000000000, tip permitted 1000000000":                "3000000000",

	"intrinsic gas too low: gas 20000, minimum needed 21000": "<nil>",
	"tip needed 1000000000000000000000000":                   "<nil>",
	"transaction underpriced":                                "<nil>",
}

func FuzzMinimumTip(f *testing.F) {
	for text := range namedTips {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got := operator.MinimumTip(errors.New(text))
		if want, isKnown := namedTips[text]; isKnown && got.String() != want {
			t.Errorf("%q: %v, want %s", text, got, want)
		}
	})
}
