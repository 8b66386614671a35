package placement_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
)

func TestNearestWatchersComeFirstAndShareTheKeys(t *testing.T) {
	watcher := func(name model.NodeName, region string, lat, lon float64) model.Node {
		return model.Node{Name: name, Region: region, Roles: []model.Role{model.WatcherRole}, Chains: []model.ChainID{1}, Location: model.Location{Latitude: lat, Longitude: lon}}
	}
	nodes := []model.Node{{Name: "edge", Region: "eu", Location: model.Location{Latitude: 52, Longitude: 5}},
		watcher("unknown", "x", 0, 0), watcher("sydney", "au", -34, 151), watcher("boston", "us", 42, -71), watcher("eu-1", "eu", 0, 0), watcher("eu-2", "eu", 50, 9)}
	first := map[model.NodeName]bool{}
	for key := range 32 {
		var got []model.NodeName
		for _, n := range placement.Watchers(nodes, "edge", []model.ChainID{1}, fmt.Sprint(key)) {
			got = append(got, n.Name)
		}
		if first[got[0]] = true; !slices.Equal(got[2:], []model.NodeName{"boston", "sydney", "unknown"}) {
			t.Fatalf("order %v", got)
		}
		if own := placement.Watchers(nodes, "eu-2", nil, fmt.Sprint(key))[0].Name; own != "eu-2" {
			t.Fatalf("eu-2 asks %s before itself", own)
		}
	}
	if len(first) != 2 {
		t.Errorf("asked first: %v, want both watchers of the region", first)
	}
}

func TestLocationDecidesAmongWatchersOfOneRegion(t *testing.T) {
	node := func(name model.NodeName, role model.Role, lon float64) model.Node {
		return model.Node{Name: name, Region: "local", Roles: []model.Role{role}, Location: model.Location{Latitude: 45, Longitude: lon}}
	}
	nodes := []model.Node{node("edge", model.EdgeRole, 5), node("far", model.WatcherRole, -70), node("near", model.WatcherRole, 9)}
	for key := range 32 {
		if first := placement.Watchers(nodes, "edge", nil, fmt.Sprint(key))[0].Name; first != "near" {
			t.Fatalf("%s is asked first", first)
		}
	}
}
