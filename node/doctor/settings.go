package doctor

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/brand"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/textfile"
)

// refusals collects the settings with which a node would not start. Each is tried with the code that the node uses.
type refusals []cli.Finding

func (r *refusals) add(setting string, err error) {
	if err != nil {
		*r = append(*r, bad("settings", "correct "+setting+" (docs/configuration.md)", "%s: %s", setting, fault.Detail(err)))
	}
}

// file parses the file of a setting, if it names one.
func (r *refusals) file(setting, path string, parse func([]byte) error) {
	if path == "" {
		return
	}
	b, err := textfile.ReadFile(path)
	if err == nil {
		err = parse(b)
	}
	r.add(setting, err)
}

// secret is file for a secret, unless checkSecret has reported it.
func (r *refusals) secret(setting, path string, parse func([]byte) error) {
	if checkSecret(setting, path).OK {
		r.file(setting, path, parse)
	}
}

func errorOf[T any](_ T, err error) error { return err }

// checkSettings tries the settings that conf.Validate cannot judge, apart from those of an origin.
func checkSettings(c conf.Config) (r refusals) {
	if !model.OnlyTranscodes(c.Roles) {
		r.secret("cluster.gossip_key_file", c.Cluster.GossipKey, membership.CheckKeyring)
		r.secret("cluster.secret_file", c.Cluster.Secret, func(b []byte) error { return errorOf(secret.Parse(b)) })
	}
	if c.Has(model.EdgeRole) {
		r.file("site.logo_file", c.Site.LogoFile, func(picture []byte) error {
			_, err := brand.NewLogo(picture)
			return err
		})
		r.file("edge.demo_file", c.Edge.DemoFile, func(b []byte) error { return json.Unmarshal(b, &struct{}{}) })
	}
	if c.Trace.File != "" && c.Trace.Endpoint == "" {
		r.add("trace.file", appendable(c.Trace.File, c.Node.DataDir))
	}
	return r
}

// appendable checks that a file can be written, without creating it. The node creates its data folder itself.
func appendable(path, dataDir string) error {
	const mayWrite = 2 // W_OK
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|syscall.O_NONBLOCK, 0)
	switch {
	case err == nil:
		return f.Close()
	case !errors.Is(err, fs.ErrNotExist):
		return err
	case filepath.Dir(path) == filepath.Clean(dataDir):
		return nil
	}
	return syscall.Access(filepath.Dir(path), mayWrite)
}

// settingOf has the setting that each check is about.
var settingOf = map[string]string{
	"gossip key": "cluster.gossip_key_file", "cluster secret": "cluster.secret_file", "node certificate": "cluster.tls",
	"gossip port": "cluster.gossip_addr", "actor port": "cluster.actor_addr", "peer port": "cluster.peer_addr",
	"admin token": "origin.admin_token_file", "master key": "origin.master_key_file", "origin certificate": "origin.tls",
	"RTMP port": "origin.rtmp_addr", "RTMPS port": "origin.rtmps_addr",
	"admin port": "admin.addr", "origin port": "origin.addr", "edge port": "edge.addr", "edge certificate": "edge.tls",
	"places of viewers": "dns.geoip_files", "zone key": "dns.key_file",
	"data folder": "node.data_dir", "content folder": "origin.content.url", "backup folder": "backup.url",
}

// nameSettings adds its setting to each fault.
func nameSettings(all []cli.Finding) []cli.Finding {
	for i, f := range all {
		if setting := settingOf[f.Check]; !f.OK && !strings.Contains(f.Says+f.Fix, setting) {
			all[i].Says += " (" + setting + ")"
		}
	}
	return all
}
