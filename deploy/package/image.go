package main

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"github.com/klauspost/compress/gzip"
)

// user runs the program in a container. Kubernetes needs the number to see that it is not root.
const user = 65532

// ports that the image declares. They do not need root.
var ports = []string{"7443/tcp", "7946/tcp", "7946/udp", "7947/tcp", "7948/tcp", "8443/tcp", "8443/udp"}

// writeImage writes an image with one layer for the system and one for the program. The first one
// has no times, so it stays the same until a Debian package changes, and an upgrade transfers only
// the second one.
func writeImage(o options, debs []deb, at time.Time) error {
	work, err := os.MkdirTemp(filepath.Dir(o.image), ".layers-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	img := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), types.OCIConfigJSON)
	for _, l := range []struct {
		name  string
		at    time.Time
		write func(*layer) error
	}{
		{"system", time.Unix(0, 0), func(l *layer) error { return system(l, debs, o.arch) }},
		{"streamgate", at, func(l *layer) error { return program(l, o.binary) }},
	} {
		made, err := makeLayer(filepath.Join(work, l.name), l.at, l.write)
		if err != nil {
			return err
		}
		if img, err = mutate.Append(img, mutate.Addendum{Layer: made, MediaType: types.OCILayer,
			History: v1.History{Created: v1.Time{Time: at}, CreatedBy: l.name}}); err != nil {
			return err
		}
	}
	if img, err = configure(img, o, at); err != nil {
		return err
	}
	return writeArchive(img, o, at)
}

// makeLayer writes a compressed layer to a file. The library would compress it each time it reads it.
func makeLayer(file string, at time.Time, write func(*layer) error) (v1.Layer, error) {
	f, err := os.Create(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	compressed := gzip.NewWriter(f)
	l := newLayer(compressed, at)
	if err := write(l); err != nil {
		return nil, err
	}
	if err := errors.Join(l.tar.Close(), compressed.Close()); err != nil {
		return nil, err
	}
	return tarball.LayerFromFile(file, tarball.WithMediaType(types.OCILayer))
}

// system writes everything except the program.
func system(l *layer, debs []deb, arch string) error {
	triplet := map[string]string{"amd64": "x86_64-linux-gnu", "arm64": "aarch64-linux-gnu"}[arch]
	for _, d := range merged[:4] {
		if err := l.link(d, "usr/"+d); err != nil {
			return err
		}
	}
	certificates := &bytes.Buffer{}
	for _, d := range debs {
		if err := l.unpack(d); err != nil {
			return err
		}
		switch d.name {
		case "ca-certificates":
			// Its script would write this file.
			if err := readCertificates(d, certificates); err != nil {
				return err
			}
			if err := l.file("etc/ssl/certs/ca-certificates.crt", certificates.Bytes()); err != nil {
				return err
			}
		case "libblas3", "liblapack3":
			// Their scripts would make these links.
			lib := strings.TrimSuffix(d.name, "3")
			if err := l.link(fmt.Sprintf("usr/lib/%s/%s.so.3", triplet, lib), fmt.Sprintf("%s/%s.so.3", strings.TrimPrefix(lib, "lib"), lib)); err != nil {
				return err
			}
		}
	}
	for _, f := range [][2]string{
		{"etc/passwd", fmt.Sprintf("root:x:0:0:root:/root:/sbin/nologin\nstreamgate:x:%d:%d::/var/lib/streamgate:/sbin/nologin\n", user, user)},
		{"etc/group", fmt.Sprintf("root:x:0:\nstreamgate:x:%d:\n", user)},
		{"etc/nsswitch.conf", "hosts: files dns\n"},
	} {
		if err := l.file(f[0], []byte(f[1])); err != nil {
			return err
		}
	}
	if err := l.add(tar.Header{Typeflag: tar.TypeDir, Name: "tmp", Mode: 0o1777}, nil); err != nil {
		return err
	}
	for _, d := range []string{"etc/streamgate", "var/lib/streamgate"} {
		if err := l.add(tar.Header{Typeflag: tar.TypeDir, Name: d, Mode: 0o750, Uid: user, Gid: user}, nil); err != nil {
			return err
		}
	}
	return nil
}

// readCertificates appends the certificate authorities of the package ca-certificates.
func readCertificates(d deb, to io.Writer) error {
	return d.each(func(h *tar.Header, content io.Reader) error {
		if h.Typeflag != tar.TypeReg || !strings.HasSuffix(h.Name, ".crt") {
			return nil
		}
		if _, err := io.Copy(to, content); err != nil {
			return err
		}
		_, err := io.WriteString(to, "\n")
		return err
	})
}

func program(l *layer, binary string) error {
	f, err := os.Open(binary)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return l.add(tar.Header{Typeflag: tar.TypeReg, Name: "usr/bin/streamgate", Mode: 0o755, Size: info.Size()}, f)
}

// configure sets what `docker inspect` shows.
func configure(img v1.Image, o options, at time.Time) (v1.Image, error) {
	c, err := img.ConfigFile()
	if err != nil {
		return nil, err
	}
	c = c.DeepCopy()
	c.OS, c.Architecture, c.Created = "linux", o.arch, v1.Time{Time: at}
	if o.arch == "arm64" {
		c.Variant = "v8"
	}
	c.Config = v1.Config{
		User: fmt.Sprintf("%d:%d", user, user), WorkingDir: "/var/lib/streamgate",
		Env:          []string{"PATH=/usr/local/bin:/usr/bin:/bin", "HOME=/var/lib/streamgate"},
		Entrypoint:   []string{"/usr/bin/streamgate"},
		Cmd:          []string{"serve", "--config", "/etc/streamgate/streamgate.yaml"},
		Volumes:      map[string]struct{}{"/var/lib/streamgate": {}},
		ExposedPorts: map[string]struct{}{},
		Labels: map[string]string{
			"org.opencontainers.image.title":    o.name,
			"org.opencontainers.image.version":  o.version,
			"org.opencontainers.image.revision": o.revision,
			"org.opencontainers.image.licenses": "Apache-2.0",
		},
	}
	for _, p := range slices.Sorted(slices.Values(ports)) {
		c.Config.ExposedPorts[p] = struct{}{}
	}
	return mutate.ConfigFile(img, c)
}
