//go:build !edge

package doctor

import (
	"context"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account/oidc"
)

// checkSSO asks the provider, and signs nobody in. A provider that is down does not keep the origin from working.
func checkSSO(ctx context.Context, o conf.Origin) []cli.Finding {
	const check = "single sign-on"
	if !o.SSO.IsOn() {
		return nil
	}
	provider, err := oidc.New(oidc.Config{SSO: o.SSO, PublicURL: o.PublicURL})
	if err != nil {
		return nil // checkOriginSettings reports it
	}

	if err := provider.Try(ctx); err != nil {
		return []cli.Finding{warn(check, "check the provider and origin.sso (docs/sso.md)", "nobody can use it: %s", fault.Detail(err))}
	}
	if o.SSO.Issuer == conf.GoogleIssuer && o.SSO.RequiredClaim == "" {
		return []cli.Finding{warn(check, "set origin.sso.required_claim to hd=YOUR_DOMAIN",
			"members can link private Google accounts, which you cannot disable")}
	}
	return []cli.Finding{good(check, "%s answers; it must allow the redirect URI %s", o.SSO.Issuer, provider.RedirectURI())}
}
