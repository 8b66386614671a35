package node

import (
	"context"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// addReload adds the service that reloads the configuration, with the settings that are not those of one role.
func (n *node) addReload(r *reloader) {
	n.OnReload(r.logLevel())
	n.OnReload(Reloadable{Settings: []string{"node.drain_on_stop"}, Prepare: func(conf.Config) (func() error, error) {
		return func() error { return nil }, nil // a stopping node asks the reloader for it
	}})
	if n.Places != nil {
		n.OnReload(reloadablePlaces(n.Places))
	}
	if n.Conf.Has(model.EdgeRole) {
		n.OnReload(Reloadable{Settings: []string{"edge.weight"}, Prepare: func(c conf.Config) (func() error, error) {
			return func() error { return n.configureWeight(c.Edge.Weight) }, nil
		}})
	}
	n.parts.AddCheck(r.check)
	n.parts.AddService("reload", func(ctx context.Context) error { return r.run(ctx, n.reloadable) })
}

func (r *reloader) logLevel() Reloadable {
	return Reloadable{Settings: []string{"log.level"}, Prepare: func(c conf.Config) (func() error, error) {
		level, err := obs.ParseLevel(c.Log.Level)
		return func() error { r.level.SetLevel(level); return nil }, err
	}}
}

func reloadablePlaces(db *geoip.DB) Reloadable {
	return Reloadable{Settings: []string{"dns.geoip_files", "dns.networks"}, Prepare: func(c conf.Config) (func() error, error) {
		networks, err := geoip.ParseNetworks(c.DNS.Networks)
		if err != nil {
			return nil, err
		}
		next, err := geoip.Open(geoip.Config{Files: c.DNS.GeoIPFiles, Networks: networks})
		return func() error { db.Replace(next); return nil }, err
	}}
}

// reloadableCertificate rereads a certificate's files. That of a public listener can also move to other files.
func reloadableCertificate(name string, certs *tlsutil.Certs) Reloadable {
	r := Reloadable{Refresh: certs.Reload}
	var pair func(conf.Config) conf.KeyPair
	switch name {
	case "edge certificate":
		r.Settings, pair = []string{"edge.tls.cert", "edge.tls.key"}, func(c conf.Config) conf.KeyPair { return c.Edge.TLS }
	case "origin certificate":
		r.Settings, pair = []string{"origin.tls.cert", "origin.tls.key"}, func(c conf.Config) conf.KeyPair { return c.Origin.TLS }
	default:
		return r
	}
	r.Prepare = func(c conf.Config) (func() error, error) {
		files := tlsutil.Files{Cert: pair(c).Cert, Key: pair(c).Key}
		_, err := tlsutil.Load(files)
		return func() error { return certs.Use(files) }, err
	}
	return r
}
