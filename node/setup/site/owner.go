package site

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/chown"
)

// invitationFile lets a repeated command print the same link, so that no spare ones stay valid. It is kept beside the admin
// token, which can do more.
const invitationFile = "owner.invitation"

// person is a member or an invitation in answers of the API.
type person struct {
	ID   string `json:"id"`
	Role string `json:"role"`
	URL  string `json:"url"`
}

// inviteOwner returns the link with which the first owner joins, empty if the site has an owner.
func inviteOwner(ctx context.Context, api *client.Client, file string) (string, error) {
	members, err := client.All[person](ctx, api, client.Query{Path: "/v1/members", Name: "members"})
	if err != nil {
		return "", err
	}
	if slices.ContainsFunc(members.Entries, func(m person) bool { return m.Role == "owner" }) {
		return "", nil
	}

	open, err := client.All[person](ctx, api, client.Query{Path: "/v1/invitations", Name: "invitations"})
	if err != nil {
		return "", err
	}
	var invitation person
	if stored, err := os.ReadFile(file); err == nil {
		_ = json.Unmarshal(stored, &invitation) // a damaged file matches no invitation
	}
	if slices.ContainsFunc(open.Entries, func(i person) bool { return i.ID == invitation.ID }) {
		return invitation.URL, nil
	}

	request := map[string]string{"name": "Owner", "role": "owner", "expires_in": "168h"}
	if err := api.Call(ctx, "POST", "/v1/invitations", request, &invitation); err != nil {
		return "", err
	}
	stored, err := json.Marshal(invitation)
	if err != nil {
		return "", err
	}
	if err := conf.WriteSecret(file, stored); err != nil {
		return "", err
	}
	return invitation.URL, chown.GiveBack(filepath.Dir(file), file)
}
