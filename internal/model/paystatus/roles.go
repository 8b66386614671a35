package paystatus

import "fmt"

// The codes of the warnings about roles. Only the operator gets them: in the log, in /readyz and from doctor.
const (
	RolesMissing   Code = "roles-missing"
	AdminMissing   Code = "admin-missing"
	ProfileChanged Code = "profile-changed"
)

// Roles says what the paying key and the second admin may do in the deployed collections of a chain.
type Roles struct {
	Admin  string `json:"admin,omitempty"` // the second admin, with its checksum; empty for none
	Read   int    `json:"read"`            // collections whose roles are known
	Unread int    `json:"unread"`
	// Key has the collections in which the paying key lacks roles, and NoAdmin those to which Admin could not be added.
	Key     Lack `json:"key,omitzero"`
	NoAdmin Lack `json:"no_admin,omitzero"`
	// Profile has those whose profile on the chain is not the origin's.
	Profile Lack `json:"profile,omitzero"`
}

// Lack counts the collections in which something is missing, and names one.
type Lack struct {
	Collections int    `json:"collections"`
	Contract    string `json:"contract"`
	Detail      string `json:"detail"`
}

// Add counts a collection. Whatever their order, the same one is named.
func (l *Lack) Add(contract, detail string) {
	l.Collections++
	if l.Contract == "" || contract < l.Contract {
		l.Contract, l.Detail = contract, detail
	}
}

// String names the collection, and says how many more there are.
func (l Lack) String() string {
	text := fmt.Sprintf("the collection %s (%s)", l.Contract, l.Detail)
	if l.Collections > 1 {
		text += fmt.Sprintf(" and %d more", l.Collections-1)
	}
	return text
}
