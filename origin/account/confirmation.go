package account

import (
	"slices"
	"time"
)

// A stolen cookie or an unattended computer must not be enough to change who decides on access, or where backups go.
// Such changes need a confirmed caller: the admin token, or a member who has just signed with a passkey or a wallet,
// or has just authenticated at the single sign-on provider.
//
// Others can still invite, recover and promote members, and add passkeys. Whatever they create that way is Unvouched,
// and signing with it confirms nobody.

// confirmedFor is how long a signature confirms a member.
const confirmedFor = 15 * time.Minute

// proof is how a caller has shown who it is.
type proof int

const (
	noProof proof = iota // an API key or a link
	byAdminToken
	bySignature // at Caller.SignedInAt
)

// Confirmation says whether a caller is confirmed, or else what stands in the way.
type Confirmation string

// The values of Confirmation.
const (
	Confirmed  Confirmation = "confirmed"
	SignInNow  Confirmation = "sign_in"     // the signature is too old, or there was none
	NotVouched Confirmation = "not_vouched" // the passkey, the wallet or the identity is Unvouched
)

// Confirmation judges a caller, whatever its role.
func (a *Accounts) Confirmation(who Caller) Confirmation {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.confirmation(who)
}

// confirmation needs mu.
func (a *Accounts) confirmation(who Caller) Confirmation {
	switch who.proof {
	case byAdminToken:
		return Confirmed
	case noProof:
		return SignInNow
	}

	signer := a.entries[who.ID] // which stands for the member's wallet
	if id := who.signedInWith(); id != "" {
		signer = a.entries[id]
	}

	switch {
	case signer.Unvouched:
		return NotVouched
	case a.cfg.Now().Sub(who.SignedInAt) >= confirmedFor:
		return SignInNow
	}
	return Confirmed
}

// isConfirmed needs mu.
func (a *Accounts) isConfirmed(who Caller) bool { return a.confirmation(who) == Confirmed }

// markUnvouched marks a member's passkeys and identities, and returns those that it has changed. It needs mu.
func (a *Accounts) markUnvouched(member string) (changed []Entry, err error) {
	for _, p := range slices.Concat(a.passkeysOf(member), a.identitiesOf(member)) {
		p.Unvouched = true
		if p, err = a.write(p); err != nil {
			return changed, err
		}
		changed = append(changed, p)
	}
	return changed, nil
}
