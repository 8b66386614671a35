package model

// PassRoles says which roles are missing in a collection that the operator's key has made. The zero value means none.
type PassRoles struct {
	KeyLacks   []string     // of admin, minter, renewer and revoker
	LacksAdmin bool         // the operator has named a second admin, who does not have that role
	Profile    *PassProfile // which any admin can change; nil for a collection without one
}
