package conf

import (
	"slices"
	"testing"
)

func TestOnlyTheDetectedAddressFollowsTheMachine(t *testing.T) {
	for advertised, wantAdvertised := range map[string]string{"10.0.0.2": "10.0.0.9", "192.0.2.1": "192.0.2.1"} {
		c := Config{Node: Node{PublicAddresses: []string{"192.0.2.1", "10.0.0.2"}}}
		c.Cluster = Cluster{DetectedAddress: "10.0.0.2", AdvertiseHost: advertised, Origins: []string{"10.0.0.2:7948", "10.0.0.22:7948"}}

		c.replaceDetectedAddress("10.0.0.9")

		got := slices.Concat([]string{c.Cluster.DetectedAddress, c.Cluster.AdvertiseHost}, c.Cluster.Origins, c.Node.PublicAddresses)
		want := []string{"10.0.0.9", wantAdvertised, "10.0.0.9:7948", "10.0.0.22:7948", "192.0.2.1", "10.0.0.9"}
		if !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}
