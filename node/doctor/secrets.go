package doctor

import (
	"errors"
	"os"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/process/service"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const minSecretBytes = 16

func checkSecret(what, file string) cli.Finding {
	if file == "" {
		return bad(what, "name its file in the configuration", "no file is configured")
	}
	info, err := os.Stat(file)
	switch {
	case errors.Is(err, os.ErrPermission): // it may exist, and must not be replaced
		return bad(what, "run doctor with sudo", "%v", err)
	case err != nil:
		return bad(what, "create it, for example: "+makeSecret(what, file), "%v", err)
	case info.Mode().Perm()&0o077 != 0:
		return bad(what, makePrivate(file), "other users can read %s (%v)", file, info.Mode().Perm())
	case info.Size() < minSecretBytes:
		return bad(what, "replace it: "+makeSecret(what, file), "%s is %d bytes, minimum %d", file, info.Size(), minSecretBytes)
	}
	return good(what, "%s", file)
}

// makeSecret returns the command that writes a new secret.
func makeSecret(what, file string) string {
	encoding := "-hex"
	if what == "gossip key" {
		encoding = "-base64"
	}
	return "openssl rand " + encoding + " 32 > " + service.Quote(file) + " && " + makePrivate(file)
}

func makePrivate(file string) string { return "chmod 600 " + service.Quote(file) }

// checkOwnCertificate is checkCertificate for one that the node may be able to reissue.
func checkOwnCertificate(what string, c conf.Config, f tlsutil.Files) cli.Finding {
	if unusable := admission.FindUnusable(&c, f); unusable != nil {
		return warn(what, "start or restart the node, which then signs a new one", "%v", unusable)
	}
	return checkCertificate(what, f.Cert, f.Key, f.CA)
}

func checkCertificate(what, cert, key, ca string) cli.Finding {
	certs, err := tlsutil.Load(tlsutil.Files{Cert: cert, Key: key, CA: ca})
	if err == nil && time.Now().Before(certs.Current().Leaf.NotBefore) { // Load checks that only with a CA
		err = &tlsutil.NotYetValidError{Begins: certs.Current().Leaf.NotBefore, Now: time.Now()}
	}
	if early, is := errors.AsType[*tlsutil.NotYetValidError](err); is {
		return bad(what, fixClock, "%s is %v", cert, early)
	}
	if err != nil {
		return bad(what, "configure a PEM certificate, its key and, for the node certificate, the CA", "%v", err)
	}
	until := certs.Expires()
	if now := time.Now(); now.After(until) {
		return bad(what, "renew it or, if today is not "+now.Format(time.DateOnly)+", correct this machine's clock", "%s expired on %s", cert, until.Format(time.DateOnly))
	}
	if time.Until(until) < health.RenewBefore(certs.Lifetime()) {
		return bad(what, "renew it; a running node loads the new files by itself", "%s expires on %s", cert, until.Format(time.DateOnly))
	}
	return good(what, "%s, expires on %s", cert, until.Format(time.DateOnly))
}
