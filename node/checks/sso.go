package checks

import (
	"fmt"

	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/events/alert"
)

// signOn is the state of single sign-on.
type signOn struct {
	provider *oidc.Health // nil if there is none
	// lockedOut counts the members who must use single sign-on, but have no account at this provider.
	lockedOut int
}

func (s *Site) signOn() (out signOn) {
	if s.SSO != nil {
		out.provider = new(s.SSO.Health())
	}
	if s.Accounts == nil {
		return out
	}

	settings := s.Settings().Origin.SSO
	for _, member := range s.Accounts.List(account.Member) {
		issuer, _ := s.Accounts.LinkedAccount(member.ID)
		needsAccount := issuer != "" || settings.Required
		if needsAccount && issuer != settings.Issuer {
			out.lockedOut++
		}
	}
	return out
}

// checkSSO returns nothing for a site that does not use single sign-on.
func (f facts) checkSSO() []alert.Finding {
	const name = check.SSO
	provider := f.signOn.provider

	var out alert.Finding
	switch {
	case provider != nil && provider.Problem != "":
		out = finding(name, check.Failing, "the team cannot use single sign-on; viewers are not affected", problem{provider.Problem,
			"check the provider and origin.sso (docs/sso.md). Meanwhile, 'streamgate studio' on the server signs the operator in"})
	case f.signOn.lockedOut > 0:
		out = finding(name, check.Warning, "some team members cannot sign in", problem{
			fmt.Sprintf("team members who depend on single sign-on, but have linked no account at a provider that this origin uses: %d", f.signOn.lockedOut),
			"give each a recovery link under People in the studio, or with 'streamgate member recover'"})
	case provider == nil:
		return nil
	case provider.Untried:
		out = untried(name, "the provider has not answered yet")
	default:
		out = ok(name, "the team can use single sign-on", "the provider answers")
	}
	return []alert.Finding{out}
}
