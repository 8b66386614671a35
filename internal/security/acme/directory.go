package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net/http"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/textfile"
)

// maxDirectory bounds the answer of an authority.
const maxDirectory = 64 << 10

// Folder returns where a node keeps its certificate, below its data folder.
func Folder(dataDir string) string { return filepath.Join(dataDir, "acme") }

// CertificateFile returns the path of the certificate and its key, in Folder.
func CertificateFile(dir string) string { return filepath.Join(dir, "certificate.pem") }

// Roots reads the CAs of a private authority. An empty name stands for those of the system.
func Roots(file string) (*x509.CertPool, error) {
	if file == "" {
		return nil, nil
	}
	pem, err := textfile.ReadFile(file)
	if err != nil {
		return nil, fault.As("internal/security/acme.ca_file", fault.Invalid, err)
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(pem) {
		return nil, fault.At("internal/security/acme.Roots", fault.Invalid, "acme.ca_file", "%q contains no certificate", file)
	}
	return pool, nil
}

// Ask asks for the directory of an authority, to check that it is one. It returns whether the
// authority requires an account of its own.
func Ask(ctx context.Context, directory string, roots *x509.CertPool) (needsAccount bool, err error) {
	const op = "internal/security/acme.Ask"
	via := &http.Transport{Proxy: http.ProxyFromEnvironment, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}
	defer via.CloseIdleConnections()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, directory, nil)
	if err != nil {
		return false, fault.As(op, fault.Invalid, err)
	}
	resp, err := (&http.Client{Transport: via}).Do(req)
	if err != nil {
		return false, fault.As(op, fault.Unavailable, err)
	}
	defer resp.Body.Close()
	var d struct {
		NewOrder string `json:"newOrder"`
		Meta     struct {
			ExternalAccountRequired bool `json:"externalAccountRequired"`
		} `json:"meta"`
	}
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxDirectory)).Decode(&d); err != nil || d.NewOrder == "" {
		return false, fault.New(op, fault.Invalid, "%s is not an ACME directory (status %d)", directory, resp.StatusCode)
	}
	return d.Meta.ExternalAccountRequired, nil
}
