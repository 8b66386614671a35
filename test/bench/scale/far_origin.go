package main

import (
	"net/netip"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/netlab"
)

// The regions of package netlab.
const originSide, edgeSide = 0, 1

// farLink is wide enough for the five regions that share it here.
var farLink = netlab.Profile{RoundTrip: 150 * time.Millisecond}

// addFarOrigin adds an origin behind farLink, and prepares the host of the edges.
func (c *cluster) addFarOrigin() *netlab.Regions {
	link, err := netlab.StartRegions(2, 1, func(int, int) netlab.Profile { return farLink })
	c.check(err)

	c.host, err = netlab.NewIn(originSide, "origin", netip.MustParsePrefix("10.77.0.1/24"), netip.MustParseAddr("10.77.0.2"))
	c.check(err)
	c.origin = c.add("origin-1", model.OriginRole)
	c.origin.Config.Origin.RTMPAddr, err = c.Addr(c.host)
	c.check(err)

	c.host, err = netlab.Join(edgeSide, netip.MustParsePrefix("10.77.0.2/24"))
	c.check(err)
	return link
}

// sentDuring returns what crosses the link from the origin, in Mbit/s.
func (c *cluster) sentDuring(link *netlab.Regions, window time.Duration) float64 {
	before := link.Delivered(originSide, edgeSide)
	sleep(c.ctx, window)
	return float64(link.Delivered(originSide, edgeSide)-before) * 8 / 1e6 / window.Seconds()
}
