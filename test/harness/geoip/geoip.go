// Package geoip writes databases that tell where the networks of a test are, in MaxMind's format.
package geoip

import (
	"net"
	"net/netip"
	"os"

	"github.com/maxmind/mmdbwriter"
	"github.com/maxmind/mmdbwriter/mmdbtype"
)

// Point is a place on earth, in degrees.
type Point struct{ Latitude, Longitude float64 }

// Write makes a database of IPv4 networks. Private and reserved networks may be among them.
func Write(path string, places map[netip.Prefix]Point) error {
	w, err := mmdbwriter.New(mmdbwriter.Options{DatabaseType: "Test-City", IPVersion: 4, IncludeReservedNetworks: true})
	if err != nil {
		return err
	}
	for where, p := range places {
		at := mmdbtype.Map{"location": mmdbtype.Map{"latitude": mmdbtype.Float64(p.Latitude), "longitude": mmdbtype.Float64(p.Longitude)}}
		_, network, err := net.ParseCIDR(where.String())
		if err != nil {
			return err
		}
		if err := w.Insert(network, at); err != nil {
			return err
		}
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	if _, err := w.WriteTo(f); err != nil {
		return err
	}
	return f.Close()
}
