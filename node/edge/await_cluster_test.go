package edge

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestPortWaitsForTheClusterOnlyBriefly(t *testing.T) {
	for after, want := range map[time.Duration]time.Duration{0: 0, 70 * time.Millisecond: 70 * time.Millisecond, time.Hour: clusterWait} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			if awaitCluster(t.Context(), func() bool { return time.Since(began) >= after }); time.Since(began) != want {
				t.Errorf("waited %v for a cluster that answers after %v, want %v", time.Since(began), after, want)
			}
		})
	}
}
