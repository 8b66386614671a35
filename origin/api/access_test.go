package api

import (
	"bufio"
	"context"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// callers has one caller of each kind and role.
func callers() map[string]account.Caller {
	all := map[string]account.Caller{
		"admin": account.AdminCaller(),
		"link":  {Kind: account.Link, ID: "l1", Scopes: []string{account.Upload}},
	}
	for _, role := range account.Roles() {
		all[string(role)] = account.Caller{Kind: account.Member, ID: "m1", Role: role, Scopes: role.Scopes()}
	}
	return all
}

// whoMay reads testdata/who_may.txt.
func whoMay(t *testing.T) map[string][]string {
	t.Helper()
	f, err := os.Open("testdata/who_may.txt")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	table := map[string][]string{}
	for lines := bufio.NewScanner(f); lines.Scan(); {
		if line := lines.Text(); line != "" && line[0] != '#' {
			route, who, _ := strings.Cut(line, ": ")
			table[route] = strings.Fields(who)
		}
	}
	return table
}

func TestEveryRouteIsOpenToTheRolesOfTheTable(t *testing.T) {
	table, all := whoMay(t), callers()
	s := &Server{Parts: Parts{Audit: noAudit{}, Accounts: accounts(t)}}
	for _, r := range s.accountRoutes() {
		if r.Scope == "" {
			t.Errorf("%s has no Scope", r.Pattern)
		}
		reached := false
		r.Handle = func(http.ResponseWriter, *http.Request) error { reached = true; return nil }
		var may []string
		for _, name := range slices.Sorted(maps.Keys(all)) {
			reached = false
			req := httptest.NewRequest(http.MethodPost, "/", nil)
			err := s.protectFor(r, func(http.ResponseWriter, *http.Request) (account.Caller, error) { return all[name], nil })(httptest.NewRecorder(), req)
			switch {
			case reached && err == nil:
				may = append(may, name)
			case reached || fault.KindOf(err) != fault.Forbidden:
				t.Errorf("%s as %s: reached %v, %v", r.Pattern, name, reached, err)
			}
		}
		if want, known := table[r.Pattern]; !known || !slices.Equal(may, want) {
			t.Errorf("%s\n has %q\nwant %q; if that is right, testdata/who_may.txt needs the line\n%s: %s", r.Pattern, may, want, r.Pattern, strings.Join(may, " "))
		}
		delete(table, r.Pattern)
	}
	for route := range table {
		t.Errorf("%s is in testdata/who_may.txt but not served", route)
	}
}

func TestNobodyPassesWithoutAnAccount(t *testing.T) {
	s := &Server{Parts: Parts{Audit: noAudit{}, Accounts: accounts(t)}}
	for _, r := range s.accountRoutes() {
		r.Handle = func(http.ResponseWriter, *http.Request) error { t.Errorf("%s reached", r.Pattern); return nil }
		if err := s.protect(r)(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, "/", nil)); fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("%s: %v", r.Pattern, err)
		}
	}
	if r := (rest.Route{}); account.AdminCaller().May(r.Scope) != true || (account.Caller{Kind: account.Member, Scopes: account.Scopes()}).May(r.Scope) {
		t.Error("a route without a scope must be for the admin token alone")
	}
}

func accounts(t *testing.T) *account.Accounts {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	a, err := account.Open(account.Config{}, db)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

type noAudit struct{ Auditor }

func (noAudit) Append(context.Context, ...catalog.Line) error { return nil }
func (noAudit) Lines(context.Context, catalog.LineQuery) (catalog.LinePage, error) {
	return catalog.LinePage{}, nil
}
