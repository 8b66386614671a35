package steering

import (
	"math"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
)

const (
	earthRadius = 6371 // kilometres
	// latencyPerKilometre is the round trip over usual routes: London to New York takes some 75 ms.
	latencyPerKilometre = 0.0135
	// unknownLatency is between that of a near and of a far edge, so that edges at known places near
	// the viewer come first.
	unknownLatency = 100
	// samePlace is the distance in kilometres up to which edges share their viewers.
	samePlace = 50
)

// vector is a point on the unit sphere. Distances between vectors need one trigonometric function, and
// DNS servers compute millions of them.
type vector [3]float64

// place returns the point of a location, or that of a known region if the location is unknown.
func place(l model.Location, region string) (vector, bool) {
	if !l.Known() {
		if l, _ = geoip.Region(region); !l.Known() {
			return vector{}, false
		}
	}
	sinLat, cosLat := math.Sincos(l.Latitude * math.Pi / 180)
	sinLon, cosLon := math.Sincos(l.Longitude * math.Pi / 180)
	return vector{cosLat * cosLon, cosLat * sinLon, sinLat}, true
}

// kilometres is the distance along the surface.
func kilometres(a, b vector) float64 {
	x, y, z := a[0]-b[0], a[1]-b[1], a[2]-b[2]
	return 2 * earthRadius * math.Asin(min(1, math.Sqrt(x*x+y*y+z*z)/2))
}
