package api

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// lapseTime bounds how long a request waits for lapsed grants to be ended. EndLapsed finishes the rest.
	lapseTime = 10 * time.Second
	// lapseRetry is the pause after lapsed grants could not be ended.
	lapseRetry = 5 * time.Second
)

// grant is anything that gives access or directs money, in answers.
type grant struct {
	Kind      string        `json:"kind"`
	ID        string        `json:"id"`
	Name      string        `json:"name,omitempty"`
	CreatedBy string        `json:"created_by,omitempty"`
	CreatedAt time.Time     `json:"created_at,omitzero"`
	ExpiresAt time.Time     `json:"expires_at,omitzero"`
	Video     model.VideoID `json:"video,omitempty"`
	Site      model.Site    `json:"site,omitempty"`
	Suspended bool          `json:"suspended,omitempty"` // until an owner adopts it
	Payee     string        `json:"payee,omitempty"`
	Paused    bool          `json:"paused,omitempty"`
	// For callers with people:read:
	CreatorName   string `json:"creator_name,omitempty"`
	CreatorStatus string `json:"creator_status,omitempty"`

	epoch int64         // as in account.Maker
	need  *account.Need // nil if it outlasts its maker
}

// backedBy returns the grant, tied to its maker.
func (g grant) backedBy(m account.Maker, n account.Need) grant {
	g.CreatedBy, g.epoch, g.need = m.By, m.Epoch, &n
	return g
}

func (g grant) maker() account.Maker { return account.Maker{By: g.CreatedBy, Epoch: g.epoch} }

// eachGrant calls fn for the grants of a kind that work, and that the caller may see.
func (s *Server) eachGrant(ctx context.Context, k grantKind, fn func(grant)) error {
	own := account.CallerOf(ctx).Site
	return k.each(ctx, func(g grant) {
		if (g.need == nil || s.Accounts.Valid(g.maker(), *g.need)) && (!k.bySite || own == "" || g.Site == own) {
			g.Kind, g.CreatedAt, g.ExpiresAt = k.name, g.CreatedAt.UTC().Truncate(time.Second), g.ExpiresAt.UTC().Truncate(time.Second)
			fn(g)
		}
	})
}

// madeBy returns a filter for the grants that an actor made, itself or through keys. An empty actor matches all.
func (s *Server) madeBy(ctx context.Context, field, actor string) (func(grant) bool, error) {
	kind, id, _ := strings.Cut(actor, ":")
	switch {
	case actor == "":
		return func(grant) bool { return true }, nil
	case actor != string(account.Admin) && (id == "" || kind != string(account.Member) && kind != string(account.Key)):
		return nil, fault.At("origin/api.madeBy", fault.Invalid, field, "%.40q: want member:ID, key:ID or admin", actor)
	}
	through := s.Accounts.Through(actor)
	wanted := func(g grant) bool { return through[g.CreatedBy] }
	if e, _ := s.Accounts.Actor(actor); e.ID != "" || actor == string(account.Admin) {
		return wanted, nil
	}
	// Grants can outlast the record of their maker.
	for _, k := range s.grantKinds() {
		if !account.CallerOf(ctx).May(k.read) {
			continue
		}
		found := false
		if err := s.eachGrant(ctx, k, func(g grant) { found = found || wanted(g) }); err != nil || found {
			return wanted, err
		}
	}
	return nil, fault.At("origin/api.madeBy", fault.NotFound, field, "no %s %.40q, and no grant created by it: check the id", kind, id)
}

// describeCreator adds the name of the member or key that made a grant, and whether it has lost access.
func (s *Server) describeCreator(g *grant) {
	if g.CreatedBy == "" || g.CreatedBy == string(account.Admin) {
		return
	}
	e, works := s.Accounts.Actor(g.CreatedBy)
	g.CreatorName = e.Name
	if !works {
		g.CreatorStatus = "ended"
	}
}

// kindNamed returns a kind of grants.
func (s *Server) kindNamed(name string) (grantKind, error) {
	var names []string
	for _, k := range s.grantKinds() {
		if k.name == name {
			return k, nil
		}
		names = append(names, k.name)
	}
	return grantKind{}, fault.At("origin/api.kindNamed", fault.Invalid, "kind", "%.40q is not one of %s", name, strings.Join(names, ", "))
}

// kindsToList returns the kinds in a list with commas, or all that the caller may read, sorted by name.
func (s *Server) kindsToList(who account.Caller, list string) ([]grantKind, error) {
	kinds := slices.DeleteFunc(s.grantKinds(), func(k grantKind) bool { return !who.May(k.read) })
	if list != "" {
		names := strings.Split(list, ",")
		for _, name := range names {
			k, err := s.kindNamed(name)
			if err == nil {
				err = needScope(who, k.read)
			}
			if err != nil {
				return nil, err
			}
		}
		kinds = slices.DeleteFunc(kinds, func(k grantKind) bool { return !slices.Contains(names, k.name) })
	}
	slices.SortFunc(kinds, func(a, b grantKind) int { return cmp.Compare(a.name, b.name) })
	return kinds, nil
}

// grants answers GET /v1/grants?created_by=&kind=, sorted by kind and id.
func (s *Server) grants(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r, "created_by", "kind")
	if err != nil {
		return err
	}
	kinds, err := s.kindsToList(account.CallerOf(r.Context()), r.URL.Query().Get("kind"))
	if err != nil {
		return err
	}
	wanted, err := s.madeBy(r.Context(), "created_by", r.URL.Query().Get("created_by"))
	if err != nil {
		return err
	}
	after, _ := base64.RawURLEncoding.DecodeString(token) // rest.PageOf refuses a bad token
	afterKind, _, _ := strings.Cut(string(after), " ")
	key := func(g grant) string { return g.Kind + " " + g.ID }
	var first []grant // sorted; one more than a page shows that another follows
	for _, k := range kinds {
		if k.name < afterKind || len(first) > size {
			continue
		}
		err := s.eachGrant(r.Context(), k, func(g grant) {
			if wanted(g) && key(g) > string(after) {
				at, _ := slices.BinarySearchFunc(first, key(g), func(g grant, to string) int { return cmp.Compare(key(g), to) })
				first = slices.Insert(first, at, g)
				first = first[:min(len(first), size+1)]
			}
		})
		if err != nil {
			return err
		}
	}
	page, next, err := rest.PageOf(first, size, token, key)
	if err != nil {
		return err
	}
	if account.CallerOf(r.Context()).May(account.PeopleRead) {
		for i := range page {
			s.describeCreator(&page[i])
		}
	}
	return rest.SendList(w, "grants", page, next)
}

// endGrant answers DELETE /v1/grants/{kind}/{grant}.
func (s *Server) endGrant(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.endGrant"
	k, err := s.kindNamed(r.PathValue("kind"))
	if err != nil {
		return err
	}
	if k.end == nil {
		return fault.At(op, fault.Invalid, "kind", "to remove a %[1]s, call DELETE /v1/%[1]ss/{%[1]s}", k.name)
	}
	g, err := s.grantToChange(r, k)
	if err != nil {
		return err
	}
	return rest.NoContent(w, k.end(r.Context(), []grant{g}))
}

// confirmGrant answers POST /v1/grants/{kind}/{grant}:confirm.
func (s *Server) confirmGrant(w http.ResponseWriter, r *http.Request) error {
	k, err := s.kindNamed(r.PathValue("kind"))
	if err != nil {
		return err
	}
	if k.confirm == nil {
		return fault.At("origin/api.confirmGrant", fault.Invalid, "kind", "only a sale, royalty, offer_link or stripe_account can be confirmed")
	}

	g, err := s.grantToChange(r, k)
	if err != nil {
		return err
	}
	return rest.NoContent(w, k.confirm(account.CallerOf(r.Context()), g))
}

// grantToChange finds the grant in a request's path, and names it in the audit line.
func (s *Server) grantToChange(r *http.Request, k grantKind) (found grant, err error) {
	if err := needScope(account.CallerOf(r.Context()), k.write); err != nil {
		return found, err
	}
	err = s.eachGrant(r.Context(), k, func(g grant) {
		if g.ID == r.PathValue("grant") {
			found = g
		}
	})
	if err != nil {
		return found, err
	}
	if found.ID == "" {
		return found, fault.New("origin/api.grantToChange", fault.NotFound, "no %s %.80q", k.name, r.PathValue("grant"))
	}

	detail := map[string]string{"kind": k.name, "grant": found.ID, "created_by": found.CreatedBy}
	if found.Payee != "" {
		detail["payee"] = found.Payee
	}
	noteVideo(r, found.Video)
	rest.NoteDetail(r, detail)
	return found, nil
}

// revokeGrants answers POST /v1/grants:revoke {created_by}. It spares the calling key and its grants, so that a key can
// clean up after the one that it replaces.
func (s *Server) revokeGrants(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		CreatedBy string `json:"created_by"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.CreatedBy == "" {
		return fault.At("origin/api.revokeGrants", fault.Invalid, "/created_by", "missing, want member:ID, key:ID or admin")
	}
	wanted, err := s.madeBy(r.Context(), "/created_by", in.CreatedBy)
	if err != nil {
		return err
	}
	who := account.CallerOf(r.Context())
	var spared map[string]bool
	if who.Kind == account.Key && who.Actor() != in.CreatedBy && wanted(grant{CreatedBy: who.Actor()}) {
		spared = s.Accounts.Through(who.Actor())
	}
	var ended []grant
	counts := map[string]int{}
	var failed error
	if s.Passes != nil {
		failed = s.Passes.Orders.Distrust(func(actor string) bool { return wanted(grant{CreatedBy: actor}) && !spared[actor] })
	}
	for _, k := range s.grantKinds() {
		if k.end == nil || k.ofViewer || !who.May(k.write) {
			continue
		}
		var some []grant
		err := s.eachGrant(r.Context(), k, func(g grant) {
			if wanted(g) && !spared[g.CreatedBy] && g.Kind+":"+g.ID != who.Actor() && !g.Paused {
				some = append(some, g)
			}
		})
		if err == nil && len(some) > 0 {
			err = k.end(r.Context(), some)
		}
		if failed = cmp.Or(failed, err); err == nil {
			ended = append(ended, some...)
			counts[k.name] = len(some)
		}
	}
	detail := map[string]string{"created_by": in.CreatedBy, "ended": strconv.Itoa(len(ended))}
	// What directs money comes first, so that thousands of claim links cannot hide it.
	slices.SortStableFunc(ended, func(a, b grant) int { return cmp.Compare(b.Payee, a.Payee) })
	shown := ended[:min(len(ended), catalog.MaxPage)]
	for _, g := range shown {
		detail[g.Kind] = strings.TrimPrefix(detail[g.Kind]+","+g.ID, ",")
		if g.Payee != "" {
			detail["payees"] = strings.TrimPrefix(detail["payees"]+"; "+g.Payee, "; ")
		}
	}
	rest.NoteDetail(r, detail)
	if failed != nil {
		return failed
	}
	return rest.Send(w, http.StatusOK, map[string]any{"ended": rest.Listed(shown), "ended_count": len(ended), "ended_claim_links": counts["claim_link"]})
}

// EndLapsed ends the grants whose makers were removed or demoted, until ctx ends. It catches up on changes at other
// origins, and on those that a crash interrupted.
func (s *Server) EndLapsed(ctx context.Context) error {
	for {
		lapses := s.Accounts.Lapses()
		var retry <-chan time.Time
		if !s.endLapsed(ctx) {
			retry = time.After(lapseRetry)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-lapses:
		case <-retry:
		}
	}
}

// endLapsed ends all lapsed grants, and reports whether it succeeded. It may run concurrently with itself.
func (s *Server) endLapsed(ctx context.Context) bool {
	var errs []error
	for _, k := range s.grantKinds() {
		if !k.lapses {
			continue
		}
		var lapsed []grant
		err := k.each(ctx, func(g grant) {
			if s.Accounts.Lapsed(g.maker(), *g.need) {
				lapsed = append(lapsed, g)
			}
		})
		if err == nil && len(lapsed) > 0 {
			if err = k.end(ctx, lapsed); err == nil {
				s.cfg.Log.Info("grants of a removed or demoted maker ended", zap.String("kind", k.name), zap.Int("count", len(lapsed)))
			}
		}
		errs = append(errs, err)
	}
	err := errors.Join(errs...)
	if err != nil && !errors.Is(ctx.Err(), context.Canceled) {
		s.cfg.Log.Warn("grants of a removed or demoted maker not ended yet", zap.Error(err))
	}
	return err == nil
}

// endLapsedNow is endLapsed for a request that has made grants lapse. It goes on if the client leaves.
func (s *Server) endLapsedNow(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lapseTime)
	defer cancel()
	s.endLapsed(ctx)
}

// confirm is called after storing a grant that edges accept without asking the origin. If the caller lost the scope
// meanwhile, the removal may have missed the grant, so confirm ends it and fails.
func (s *Server) confirm(ctx context.Context, scope string) error {
	who := account.CallerOf(ctx)
	if s.Accounts.Valid(who.Maker(), account.ToUse(scope)) {
		return nil
	}
	s.endLapsedNow(ctx)
	return fault.New("origin/api.confirm", fault.Forbidden, "%s lost the scope %s during the request", who, scope)
}

// linkGrants points an answer to the list of what a member or key has made.
func linkGrants(w http.ResponseWriter, e account.Entry) {
	w.Header().Set("Link", "</v1/grants?created_by="+url.QueryEscape(e.Caller().Actor())+`>; rel="related"`)
}
