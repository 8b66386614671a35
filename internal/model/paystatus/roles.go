package paystatus

import (
	"fmt"
	"strings"
)

// The codes of the warnings about roles. Only the operator gets them: in the log, in /readyz and from doctor.
const (
	RolesMissing Code = "roles-missing"
	AdminMissing Code = "admin-missing"
)

// Roles says what the paying key and the second admin may do in the deployed collections of a chain.
type Roles struct {
	Admin  string `json:"admin,omitempty"` // the second admin, with its checksum; empty for none
	Read   int    `json:"read"`            // collections whose roles are known
	Unread int    `json:"unread"`
	// Key has the collections in which the paying key lacks roles, and NoAdmin those to which Admin could not be added.
	Key     Lack `json:"key,omitzero"`
	NoAdmin Lack `json:"no_admin,omitzero"`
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

// CheckRoles warns of roles that the paying key or the second admin lacks.
func (s Status) CheckRoles() (out []Warning) {
	r := s.Roles
	if r.Key.Collections > 0 {
		out = append(out, Warning{Code: RolesMissing, Urgent: true,
			Says: fmt.Sprintf("the paying key %s lacks roles in %s: the steps that need them fail", s.Account, r.Key),
			Fix: fmt.Sprintf("run streamgate contract add-key %s with the earlier key or the second admin "+
				"(docs/runbooks/change-paying-key.md)", s.Account)})
	}
	switch {
	case r.Admin == "":
	case strings.EqualFold(r.Admin, s.Account):
		out = append(out, Warning{Code: AdminMissing, Says: "origin.claims.admin is the paying key itself",
			Fix: "name an account whose key is on no server"})
	case r.NoAdmin.Collections > 0:
		out = append(out, Warning{Code: AdminMissing, Says: fmt.Sprintf("%s is not yet an admin of %s", r.Admin, r.NoAdmin),
			Fix: "remove the cause, and the origin adds it by itself"})
	}
	return out
}
