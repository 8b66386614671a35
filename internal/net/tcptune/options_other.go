//go:build !linux

package tcptune

import "errors"

func choose(int, string) error           { return errors.ErrUnsupported }
func limitUnsent(_, _ int)               {}
func controller(int) string              { return "" }
func limitRate(int, float64)             {}
func readCounters(int) (counters, error) { return counters{}, errors.ErrUnsupported }

// Probe reports that this system has no BBR.
func Probe() error { return errors.ErrUnsupported }
