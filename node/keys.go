package node

import (
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/streamgate/streamgate/actors/rotate/secrets"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// openSecrets opens the cluster's secrets and follows their file.
func (b *Base) openSecrets(p *Parts) (err error) {
	if b.Secrets, err = secret.Open(b.Conf.Cluster.Secret); err != nil {
		return err
	}
	login := b.Conf.Edge.LoginTTL + b.Conf.Edge.SessionTTL // the last session may start when the login ends
	b.SecretsService = secrets.NewService(b.Secrets, login, b.Log)
	p.AddService("cluster secrets", b.Secrets.Run)
	p.AddCheck(b.secretsCheck)
	return nil
}

// mergeSecrets takes the secrets that an origin sent.
func (b *Base) mergeSecrets(file string) error {
	service, path := b.SecretsService, b.Conf.Cluster.Secret
	if service == nil { // the node is starting
		store, err := secret.Open(path)
		if err != nil { // it has none yet
			return conf.WriteSecret(path, []byte(file))
		}
		service = secrets.NewService(store, 0, b.Log)
	}
	return service.Merge(file, b.Conf.Has(model.OriginRole))
}

// secretsCheck warns if the secrets in use are not in their file.
func (b *Base) secretsCheck() []health.Reason {
	if err := b.Secrets.Trouble(); err != nil {
		return []health.Reason{{Code: "cluster-secret", Says: err.Error(), Fix: "Copy the file of another node. Until then the previous secrets are in use", Warning: true}}
	}
	if err := b.Secrets.Unsaved(); err != nil {
		return []health.Reason{{Code: "cluster-secret", Says: "the new secrets of the cluster are only in memory: " + fault.Detail(err),
			Fix: "Give the process write access to the file and its folder, or copy the file of another node before you restart this one", Warning: true}}
	}
	return nil
}

// OwnKey returns a random key of 32 bytes that only this node has. It is in a file of the data
// folder, so it stays the same after a restart.
func (b *Base) OwnKey(name string) (*[32]byte, error) {
	const op = "node.OwnKey"
	path := filepath.Join(b.Conf.Node.DataDir, name+".key")
	raw, err := os.ReadFile(path)
	if err == nil && len(raw) == 32 {
		return (*[32]byte)(raw), nil
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	var key [32]byte
	_, _ = rand.Read(key[:]) // never fails
	return &key, fault.Wrap(op, conf.WriteSecret(path, key[:]))
}
