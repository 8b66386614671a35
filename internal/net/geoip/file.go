package geoip

import (
	"errors"
	"iter"
	"math"
	"net/netip"
	"os"
	"strings"
	"time"

	"github.com/oschwald/maxminddb-golang/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxFileBytes is above the size of any database of places; the largest have some 200 MB.
	maxFileBytes = 1 << 30
	// samples is how many networks of a new file are read to see whether it has places.
	samples = 1000
	// nearZero tells a place at 0, 0 from an unknown one.
	nearZero = 0.01
)

// file is a database in MaxMind's format. It is in memory, and not mapped, because reading a mapped file
// ends the process if somebody truncates it.
type file struct {
	path     string
	modified time.Time
	size     int64
	db       *maxminddb.Reader
}

// record has the fields of the two common schemas: MaxMind's, and a flat one.
type record struct {
	Country    country `maxminddb:"country"`
	Registered country `maxminddb:"registered_country"`
	Location   struct {
		Latitude  float64 `maxminddb:"latitude"`
		Longitude float64 `maxminddb:"longitude"`
	} `maxminddb:"location"`

	Code      string  `maxminddb:"country_code"`
	Latitude  float64 `maxminddb:"latitude"`
	Longitude float64 `maxminddb:"longitude"`
}

type country struct {
	Code string `maxminddb:"iso_code"`
}

// place rounds to whole degrees, at most 80 km, so that a database of cities has thousands of places and
// not hundred thousands: DNS servers have an answer ready for each.
func (r record) place() Place {
	for _, l := range []model.Location{{Latitude: r.Location.Latitude, Longitude: r.Location.Longitude}, {Latitude: r.Latitude, Longitude: r.Longitude}} {
		if l.Known() {
			return Place{Location: model.Location{Latitude: math.Round(l.Latitude), Longitude: math.Round(l.Longitude) + nearZero}}
		}
	}
	if at, ok := countries[r.code()]; ok {
		return Place{Location: model.Location{Latitude: at[0], Longitude: at[1]}}
	}
	return Place{}
}

// code returns the ISO 3166 code of the country, empty if it is unknown.
func (r record) code() string {
	for _, code := range []string{r.Country.Code, r.Code, r.Registered.Code} {
		if code = strings.ToUpper(code); countries[code] != [2]float64{} {
			return code
		}
	}
	return ""
}

// readFile reads a database and checks that it has places.
func readFile(path string) (*file, error) {
	const op = "internal/net/geoip.Open"
	invalid := func(format string, args ...any) error {
		return fault.At(op, fault.Invalid, "dns.geoip_files", "%s: "+format, append([]any{path}, args...)...)
	}
	info, err := os.Stat(path)
	if err != nil {
		return nil, invalid("%w", unwrapPath(err))
	}
	if info.IsDir() || info.Size() > maxFileBytes {
		return nil, invalid("want a database file of at most %d MiB", maxFileBytes>>20)
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, invalid("%w", unwrapPath(err))
	}
	f := &file{path: path, modified: info.ModTime(), size: info.Size()}
	if f.db, err = maxminddb.OpenBytes(b); err != nil {
		if strings.HasPrefix(string(b), "\x1f\x8b") {
			return nil, invalid("the file is compressed: unpack it with gunzip or tar first")
		}
		return nil, invalid("not a database in MaxMind's format (.mmdb), or damaged: %w", err)
	}
	read := 0
	for r := range f.db.Networks() {
		var rec record
		if err := r.Decode(&rec); err != nil {
			return nil, invalid("the database %q is damaged or has other fields than a database of countries or cities: %w", f.db.Metadata.DatabaseType, err)
		}
		if rec.place() != (Place{}) {
			return f, nil
		}
		if read++; read == samples {
			break
		}
	}
	return nil, invalid("the database %q has no locations: want a country or city database", f.db.Metadata.DatabaseType)
}

// unwrapPath removes the path from an error, because the message names it already.
func unwrapPath(err error) error {
	if p, ok := errors.AsType[*os.PathError](err); ok {
		return p.Err
	}
	return err
}

// lookup returns the place of an address and the network around it. found is false if the file does not
// know the place.
func (f *file) lookup(a netip.Addr) (place Place, around netip.Prefix, found bool) {
	if a.Is6() && f.db.Metadata.IPVersion == 4 {
		return Place{}, netip.Prefix{}, false
	}
	r := f.db.Lookup(a)
	around = unmapped(r.Prefix())
	var rec record
	if r.Decode(&rec) == nil { // a damaged record has no place
		place = rec.place()
	}
	return place, around, place != Place{}
}

// country returns the ISO 3166 code of an address's country, empty if the file does not know it.
func (f *file) country(a netip.Addr) string {
	if a.Is6() && f.db.Metadata.IPVersion == 4 {
		return ""
	}
	var rec record
	if f.db.Lookup(a).Decode(&rec) != nil {
		return ""
	}
	return rec.code()
}

// all yields the networks with a known place. Most databases have far fewer records than networks.
func (f *file) all() iter.Seq2[netip.Prefix, Place] {
	return func(yield func(netip.Prefix, Place) bool) {
		places := map[uintptr]Place{}
		for r := range f.db.Networks() {
			if r.Err() != nil {
				return // the rest of the file is damaged
			}
			place, known := places[r.Offset()]
			if !known {
				var rec record
				if r.Decode(&rec) == nil {
					place = rec.place()
				}
				places[r.Offset()] = place
			}
			if place != (Place{}) && !yield(unmapped(r.Prefix()), place) {
				return
			}
		}
	}
}
