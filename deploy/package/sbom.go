package main

import (
	"debug/buildinfo"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/CycloneDX/cyclonedx-go"
)

// writeSBOM lists the Go modules in the program and the Debian packages of the image.
func writeSBOM(o options, debs []deb) (err error) {
	info, err := buildinfo.ReadFile(o.binary)
	if err != nil {
		return err
	}
	bom := cyclonedx.NewBOM()
	kind := cyclonedx.ComponentTypeApplication
	if o.image != "" {
		kind = cyclonedx.ComponentTypeContainer
	}
	bom.Metadata = &cyclonedx.Metadata{
		Timestamp: time.Unix(o.created, 0).UTC().Format(time.RFC3339),
		Component: &cyclonedx.Component{BOMRef: o.name, Type: kind, Name: o.name, Version: o.version,
			Licenses: &cyclonedx.Licenses{{License: &cyclonedx.License{ID: "Apache-2.0"}}}},
	}
	list := []cyclonedx.Component{library("golang", "std", strings.TrimPrefix(info.GoVersion, "go"), "")}
	for _, m := range info.Deps {
		c := library("golang", m.Path, m.Version, "")
		if r := m.Replace; r != nil && !strings.HasPrefix(r.Path, ".") { // scanners must know a patched copy by its release
			c = library("golang", r.Path, r.Version, "")
		}
		list = append(list, c)
	}
	for _, d := range debs {
		list = append(list, library("deb/debian", d.name, d.version, "?arch="+d.arch+"&distro=debian-12"))
	}
	bom.Components = &list
	f, err := os.Create(o.sbom)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	return cyclonedx.NewBOMEncoder(f, cyclonedx.BOMFileFormatJSON).SetPretty(true).Encode(bom)
}

// library is a component with its package URL, which names it for scanners.
func library(kind, name, version, query string) cyclonedx.Component {
	id := fmt.Sprintf("pkg:%s/%s@%s%s", kind, name, strings.ReplaceAll(url.PathEscape(version), "+", "%2B"), query)
	return cyclonedx.Component{BOMRef: id, Type: cyclonedx.ComponentTypeLibrary, Name: name, Version: version, PackageURL: id}
}
