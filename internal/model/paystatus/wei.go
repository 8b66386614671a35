package paystatus

import (
	"fmt"
	"math/big"
)

// Wei is an amount of a chain's coin, unknown if N is nil. In JSON it is a decimal string, because ten coins
// overflow an int64.
type Wei struct{ N *big.Int }

// IsZero reports whether the amount is unknown. An amount of 0 is known.
func (w Wei) IsZero() bool { return w.N == nil }

// MarshalText implements encoding.TextMarshaler.
func (w Wei) MarshalText() ([]byte, error) { return w.N.MarshalText() }

// UnmarshalText implements encoding.TextUnmarshaler.
func (w *Wei) UnmarshalText(text []byte) error {
	n, ok := new(big.Int).SetString(string(text), 10)
	if !ok {
		return fmt.Errorf("%.80q is not an amount of wei", text)
	}
	w.N = n
	return nil
}

// Coins returns the amount in whole coins; 0 if it is unknown.
func (w Wei) Coins() float64 {
	if w.N == nil {
		return 0
	}
	wei, _ := w.N.Float64()
	return wei / 1e18
}
