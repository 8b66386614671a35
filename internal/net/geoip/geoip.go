// Package geoip locates an IP address: first in the configured networks, then in the MaxMind-format
// databases that the operator provides.
package geoip

import (
	"cmp"
	"iter"
	"net/netip"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/model"
)

// Place is where a network is.
type Place struct {
	Location model.Location
	Region   string // of the configuration; empty if a database knows only the location
}

// Network is a network with its place.
type Network struct {
	Prefix netip.Prefix
	Place  Place
}

// Config names what a DB knows.
type Config struct {
	Files    []string  // databases in MaxMind's format; the first one that knows an address decides
	Networks []Network // take precedence over the files
}

// DB finds places. Safe for concurrent use.
type DB struct {
	mu       sync.RWMutex // guards the rest
	networks []Network    // larger ones first; never changed in place
	files    []*file      // never changed in place
	changed  chan struct{}
}

// Open reads the databases. It fails if one of them is damaged or has no places.
func Open(c Config) (*DB, error) {
	d := &DB{changed: make(chan struct{})}
	for _, n := range c.Networks {
		n.Prefix = unmapped(n.Prefix).Masked()
		d.networks = append(d.networks, n)
	}
	slices.SortStableFunc(d.networks, func(a, b Network) int { return cmp.Compare(a.Prefix.Bits(), b.Prefix.Bits()) })
	for _, path := range c.Files {
		f, err := readFile(path)
		if err != nil {
			return nil, err
		}
		d.files = append(d.files, f)
	}
	return d, nil
}

// Lookup returns the place of an address, and a network around it with the same place. The place is zero
// if it is unknown.
func (d *DB) Lookup(a netip.Addr) (Place, netip.Prefix) {
	a = a.Unmap().WithZone("")
	if !a.IsValid() {
		return Place{}, netip.Prefix{}
	}
	var place Place
	around, _ := a.Prefix(0) // never fails
	found := false
	for _, n := range slices.Backward(d.configured()) {
		if n.Prefix.Contains(a) {
			place, around, found = n.Place, n.Prefix, true
			break
		}
	}
	for _, f := range d.current() {
		if found {
			break
		}
		var p netip.Prefix
		place, p, found = f.lookup(a)
		if p.Bits() > around.Bits() {
			around = p
		}
	}
	return place, d.without(a, around)
}

// Country returns the ISO 3166 code of the country of an address, empty if it is unknown. Only the
// databases know countries.
func (d *DB) Country(a netip.Addr) string {
	if a = a.Unmap().WithZone(""); !a.IsValid() {
		return ""
	}
	for _, f := range d.current() {
		if code := f.country(a); code != "" {
			return code
		}
	}
	return ""
}

// without returns the largest part of p around a that has no smaller networks of the configuration in it.
func (d *DB) without(a netip.Addr, p netip.Prefix) netip.Prefix {
	for _, n := range d.configured() {
		for n.Prefix.Bits() > p.Bits() && p.Overlaps(n.Prefix) {
			if n.Prefix.Contains(a) {
				break
			}
			p, _ = a.Prefix(p.Bits() + 1) // never fails
		}
	}
	return p
}

// All yields every network with its place, larger networks before the ones inside them. Neighbours with
// the same place are one network.
func (d *DB) All() iter.Seq2[netip.Prefix, Place] {
	return func(yield func(netip.Prefix, Place) bool) {
		files := d.current()
		for i, f := range slices.Backward(files) {
			for p, place := range merged(d.uncovered(files[:i], f)) {
				if !yield(p, place) {
					return
				}
			}
		}
		for _, n := range d.configured() {
			if !yield(n.Prefix, n.Place) {
				return
			}
		}
	}
}

// uncovered yields the networks of f that nothing with precedence knows.
func (d *DB) uncovered(before []*file, f *file) iter.Seq2[netip.Prefix, Place] {
	return func(yield func(netip.Prefix, Place) bool) {
		for p, place := range f.all() {
			if !d.covers(before, p) && !yield(p, place) {
				return
			}
		}
	}
}

// covers reports whether something that takes precedence knows all of p.
func (d *DB) covers(files []*file, p netip.Prefix) bool {
	for _, n := range d.configured() {
		if n.Prefix.Bits() <= p.Bits() && n.Prefix.Overlaps(p) {
			return true
		}
	}
	for _, f := range files {
		if _, around, found := f.lookup(p.Addr()); found && around.Bits() <= p.Bits() {
			return true
		}
	}
	return false
}

func (d *DB) current() []*file {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.files
}

func (d *DB) configured() []Network {
	d.mu.RLock()
	defer d.mu.RUnlock()
	return d.networks
}

// unmapped converts a prefix of IPv4 addresses in IPv6 to IPv4.
func unmapped(p netip.Prefix) netip.Prefix {
	if p.Addr().Is4In6() && p.Bits() >= 96 {
		return netip.PrefixFrom(p.Addr().Unmap(), p.Bits()-96)
	}
	return p
}
