package placement_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
)

func TestOneOfTheFirstTwoEdgesLeadsAfterTheLossOfAnyRegion(t *testing.T) {
	all := []model.Node{edge("a", "eu"), edge("b", "eu"), edge("c", "eu"), edge("d", "us"), edge("e", "us"), edge("f", "asia")}
	for i := range 100 {
		key := fmt.Sprint(i)
		holders := names(placement.AcrossRegions(all, key)[:2])

		for _, lost := range []string{"eu", "us", "asia"} {
			left := slices.DeleteFunc(slices.Clone(all), func(n model.Node) bool { return n.Region == lost })
			if after := names(placement.AcrossRegions(left, key)); !slices.Contains(holders, after[0]) {
				t.Errorf("key %s is at %v, but without %s the order is %v", key, holders, lost, after)
			}
		}
	}
}
