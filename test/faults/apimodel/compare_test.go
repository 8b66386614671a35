package apimodel

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// probes are routes that show whether a caller has a scope. Those that write get a body that they must reject.
var probes = []struct {
	route   string
	need    scopes
	success int
}{
	{"GET /v1/videos", videosRead, http.StatusOK},
	{"POST /v1/videos", videosWrite, http.StatusBadRequest},
	{"GET /v1/events?page_size=1", sessionsRead, http.StatusOK},
	{"GET /v1/members", peopleRead, http.StatusOK},
	{"GET /v1/node_invitations?page_size=1", nodesRead, http.StatusOK},
	{"GET /v1/audit?page_size=1", auditRead, http.StatusOK},
}

// compareStep compares what every step can change: the grants that it ended, what their makers have left, and the disk.
func (c *cluster) compareStep() error {
	var errs []error
	for _, g := range c.world.justEnded {
		errs = append(errs, c.compareGrant(g))
		if g.kind == member || g.kind == apiKey {
			errs = append(errs, c.compareGrantList(g))
		}
	}
	return errors.Join(append(errs, c.compareDisk())...)
}

// compareAll compares everything that was ever made.
func (c *cluster) compareAll() error {
	var errs []error
	for _, g := range c.world.grants {
		errs = append(errs, c.compareGrant(g))
	}
	return errors.Join(append(errs, c.compareLists(), c.compareGrantList(nil), c.compareVideos(), c.compareUploads())...)
}

// compareGrant tries a credential without using it up. Open invitations and login links are only compared in lists.
func (c *cluster) compareGrant(g *grant) (err error) {
	forbidden := &verdict{refusals: []int{http.StatusForbidden}}
	switch {
	case g.kind == studioSession || g.kind == apiKey:
		err = c.compareCaller(g)
	case g.kind == uploadLink:
		_, err = c.tus(g, judgeUpload(g, http.StatusNoContent), "OPTIONS /v1/uploads", tusHeader(), nil)
	case g.kind == nodeCode:
		err = c.joinNode(g, (&verdict{success: http.StatusUnprocessableEntity}).refuse(g.ended, http.StatusForbidden), model.DNSRole)
	case g.kind == invitation && g.ended:
		err = c.signIn(stranger, g.secret, forbidden, nil)
	case g.kind == loginLink && g.ended:
		err = c.enter("/v1/login/link", object{"code": g.secret}, forbidden, nil)
	}
	if err != nil {
		return fmt.Errorf("%v, made by %v: %w", g, g.maker, err)
	}
	return nil
}

// compareCaller compares what a key or a studio session may do.
func (c *cluster) compareCaller(g *grant) error {
	var who struct{ ID, Role string }
	if err := c.call(g, judge(g, 0, http.StatusOK), "GET /v1/whoami", nil, &who); err != nil || g.rights() == 0 {
		return err
	}
	errs := []error{differ("id", who.ID, g.principal().id), differ("role", who.Role, g.principal().role)}
	for _, p := range probes {
		want := judge(g, p.need, p.success).refuse(g.test && p.need == sessionsRead, http.StatusForbidden)
		errs = append(errs, c.call(g, want, p.route, nil, nil))
	}
	return errors.Join(errs...)
}

// item is an entry of any list.
type item struct {
	ID, Role, State string
	Kind            kind
	CreatedBy       string `json:"created_by"`
}

// list reads all pages of /v1/NAME.
func (c *cluster) list(by *grant, name, query string) (all []item, err error) {
	for token := ""; ; {
		var page map[string]json.RawMessage
		var items []item
		err := c.call(by, &verdict{success: http.StatusOK}, "GET /v1/"+name+"?"+query+"page_token="+url.QueryEscape(token), nil, &page)
		if err == nil {
			err = json.Unmarshal(page[name], &items)
		}
		all, token = append(all, items...), ""
		if next, ok := page["next_page_token"]; ok && err == nil {
			err = json.Unmarshal(next, &token)
		}
		if err != nil || token == "" {
			return all, err
		}
	}
}

// compareLists compares the lists of the single kinds, with each entry's maker.
func (c *cluster) compareLists() error {
	var errs []error
	for _, k := range []kind{member, invitation, apiKey, webhook, nodeCode} {
		var got, want []string
		items, err := c.list(c.world.admin, string(k)+"s", "")
		for _, i := range items {
			if k != nodeCode || i.State == "open" {
				got = append(got, i.ID+" by "+i.CreatedBy)
			}
		}
		for _, g := range c.world.open(k) {
			want = append(want, g.id+" by "+g.maker.actor())
		}
		errs = append(errs, err, differSets("/v1/"+string(k)+"s", got, want))
	}
	return errors.Join(errs...)
}

// compareGrantList compares /v1/grants, for one maker unless that is nil.
func (c *cluster) compareGrantList(maker *grant) error {
	kinds := []kind{member, studioSession, apiKey, invitation, loginLink, uploadLink, webhook, nodeCode}
	query := ""
	if maker != nil {
		query = "created_by=" + maker.actor() + "&"
	}
	items, err := c.list(c.world.admin, "grants", query)
	if err != nil {
		return err
	}
	var got, want, optional []string
	for _, g := range c.world.open(kinds...) {
		if c.world.mayHaveExpired(g) || g.isSpentLink() {
			optional = append(optional, g.id)
		} else if maker == nil || g.madeThrough(maker) {
			want = append(want, fmt.Sprint(g.kind, " ", g.id, " by ", g.maker.actor()))
		}
	}
	for _, i := range items {
		if i.Kind == studioSession {
			i.ID = "" // no answer tells a session's id
		}
		if slices.Contains(kinds, i.Kind) && !slices.Contains(optional, i.ID) {
			got = append(got, fmt.Sprint(i.Kind, " ", i.ID, " by ", i.CreatedBy))
		}
	}
	return differSets("/v1/grants?"+query, got, want)
}
