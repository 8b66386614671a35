package node

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	// datesPoll is how soon a node notices that its clock has been stepped beyond the dates of a certificate.
	datesPoll    = 5 * time.Second
	reissueRetry = time.Minute
)

// mendCertificates lets a node with the CA's key reissue its certificates, before anything uses them.
func (b *Base) mendCertificates(p *Parts) error {
	if b.Conf.Cluster.CAKey == "" {
		return nil
	}

	b.reissue(b.unusableCertificates())
	p.AddService("dates of certificates", b.watchCertificateDates)
	return nil
}

// watchCertificateDates covers a machine that was suspended, or whose clock is corrected after the start.
func (b *Base) watchCertificateDates(ctx context.Context) error {
	pause := datesPoll
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(pause):
		}

		// A lost file waits for the next start: its copy in memory works, and the operator may be replacing it.
		isLost := func(u *admission.Unusable) bool { return u.IsLost }
		pause = datesPoll
		if !b.reissue(slices.DeleteFunc(b.unusableCertificates(), isLost)) {
			pause = reissueRetry
		}
	}
}

func (b *Base) unusableCertificates() (found []*admission.Unusable) {
	c := &b.Conf
	local, isOptional := localCertificate(c)

	for _, f := range slices.Compact(append([]tlsutil.Files{tlsutil.Files(c.Cluster.TLS)}, publicFiles(c)...)) {
		u := admission.FindUnusable(c, f)
		if u == nil {
			continue
		}

		// A node whose origin has a certificate of the operator's need not have one for localhost.
		isUnused := isOptional && f == local && c.Edge.TLS.Cert != local.Cert
		if !u.IsLost || !isUnused {
			found = append(found, u)
		}
	}
	return found
}

// reissue reports whether it has replaced all of them. If not, loading or the checks of readiness name what is wrong.
func (b *Base) reissue(all []*admission.Unusable) (ok bool) {
	hosts := PublicHosts(&b.Conf)
	if own, _, err := admission.PublicHost(PublicURL(&b.Conf)); err == nil {
		hosts = append([]string{own}, hosts...)
	}

	ok = true
	for _, u := range all {
		if err := u.Reissue(hosts); err != nil {
			b.Log.Error("certificate not reissued", zap.Stringer("reason", u), zap.Error(err))
			ok = false
			continue
		}
		b.Log.Warn("certificate reissued", zap.Stringer("reason", u))
	}
	return ok
}
