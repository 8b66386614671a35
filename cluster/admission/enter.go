package admission

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/exchange"
)

const (
	// enterTime is how long a machine tries to reach an origin.
	enterTime  = 45 * time.Second
	enterPause = time.Second
)

// Enter asks the origins that a code names to admit this machine. It says nothing to a server that
// does not prove to be certified by the code's CA. Repeat it with the same keys if it fails.
func Enter(ctx context.Context, c Code, in Request) (Bundle, error) {
	const op = "cluster/admission.Enter"
	ctx, cancel := context.WithTimeout(ctx, enterTime)
	defer cancel()
	in.Join.Invitation, in.Join.Secret = c.Invitation, c.Secret
	client := &http.Client{Timeout: joinRequestTime + joinTime, Transport: &http.Transport{DisableKeepAlives: true, TLSHandshakeTimeout: joinRequestTime,
		TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS13, ServerName: JoinServerName,
			// The CA comes with the connection, so VerifyConnection does the verification.
			InsecureSkipVerify: true, VerifyConnection: c.verify}}}
	for {
		var errs []error
		strangers := 0
		for _, addr := range c.Origins {
			var b Bundle
			err := exchange.Post(ctx, client, "https://"+addr+"/admission/join", in, &b, maxBundle)
			if err == nil {
				return b, nil
			}
			if k := fault.KindOf(err); k != fault.Unavailable && k != fault.TooMany {
				return b, fault.Wrap(op, err) // another origin would say the same
			}
			if wrong := (*wrongCluster)(nil); errors.As(err, &wrong) {
				strangers++
			}
			errs = append(errs, fmt.Errorf("%s: %s", addr, fault.Detail(err)))
		}
		last := errors.Join(errs...)
		if strangers == len(c.Origins) {
			return Bundle{}, fault.As(op, fault.Unauthorized, last)
		}
		select {
		case <-ctx.Done():
			return Bundle{}, fault.New(op, fault.Unavailable, "no origin answers; check that this machine reaches the address over TCP:\n%w", last)
		case <-time.After(enterPause):
		}
	}
}

// wrongCluster means that a server is not an origin of the code's cluster.
type wrongCluster struct{ reason string }

// Error says what to do.
func (w *wrongCluster) Error() string { return w.reason }

// verify checks that the server's certificate was signed by the CA whose hash is in the code.
func (c Code) verify(s tls.ConnectionState) error {
	for _, ca := range s.PeerCertificates[1:] {
		if fingerprint(ca.Raw) != c.CA {
			continue
		}
		roots := x509.NewCertPool()
		roots.AddCert(ca)
		_, err := s.PeerCertificates[0].Verify(x509.VerifyOptions{Roots: roots, DNSName: JoinServerName, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}})
		if wrong := (x509.CertificateInvalidError{}); errors.As(err, &wrong) && wrong.Reason == x509.Expired {
			return &wrongCluster{fmt.Sprintf("the certificate is not valid at this machine's time, %s: correct its clock", time.Now().Format(time.DateTime))}
		}
		if err != nil {
			return &wrongCluster{"cannot verify that the server is an origin of the cluster that issued the code: " + err.Error()}
		}
		return nil
	}
	return &wrongCluster{"the server is not an origin of the cluster that issued the code: copy the code again, and check that nothing between the machines intercepts TLS"}
}
