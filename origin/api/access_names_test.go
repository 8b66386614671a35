package api_test

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/rest"
)

var (
	mark          = regexp.MustCompile(`(buyer|team|viewer)_mark_[a-z]+`)
	pathParameter = regexp.MustCompile(`\{[^}]*\}`)
	destructive   = regexp.MustCompile(`^DELETE |:(cancel|erase|refund|takeBack|end)$|/logout$`)
)

// maySee is the table "Names and email addresses" of docs/security.md.
func maySee(who account.Caller, route, mark string) bool {
	inAudit := strings.HasSuffix(route, "GET /v1/audit")
	switch {
	case strings.HasPrefix(mark, "team"):
		return who.May(account.PeopleRead) || inAudit
	case strings.HasPrefix(mark, "viewer"):
		return who.May(account.ViewersRead) || who.May(account.SessionsRead)
	}
	return who.May(account.SessionsRead)
}

// sightings has the marks in the answers of each route.
type sightings map[string][]string

func (s sightings) add(route, answer string) {
	all := append(s[route], mark.FindAllString(strings.ToLower(answer), -1)...)
	slices.Sort(all)
	s[route] = slices.Compact(all)
}

// pathOf fills in the parameters of a route.
func (w *markedOrigin) pathOf(pattern string) (method, path string) {
	method, path, _ = strings.Cut(strings.TrimSuffix(pattern, "{$}"), " ")
	return method, pathParameter.ReplaceAllStringFunc(path, func(name string) string {
		return cmp.Or(w.parameters[strings.Trim(name, "{}")], "none")
	})
}

// callRoutes sends each body to each route that is wanted.
func (w *markedOrigin) callRoutes(headers []string, seen sightings, wanted func(rest.Route) bool) {
	for _, route := range api.Routes() {
		isForBuyers := strings.Contains(route.Pattern, " /v1/claims") || strings.Contains(route.Pattern, " /v1/checkouts")
		isRedundant := isForBuyers && route.Scope == "" && headers != nil // these ignore the caller, and wait for the chain
		if !wanted(route) || isRedundant {
			continue
		}

		method, path := w.pathOf(route.Pattern)
		bodies := []string{""}
		if slices.Contains([]string{"POST", "PUT", "PATCH"}, method) {
			bodies = w.bodies
		}
		for _, body := range bodies {
			a := w.as(headers, method, path, body)
			seen.add(route.Pattern, fmt.Sprint(a.Header, string(a.Bytes)))
			if a.StatusCode == 401 || strings.Contains(string(a.Bytes), "may not do this") {
				break // the body was not read
			}
		}
	}
}

// callRPCs sends a well-formed request for each rpc: over gRPC with a token, and otherwise over REST.
func (w *markedOrigin) callRPCs(headers []string, seen sightings) {
	calls := apiCalls(w.t)
	for _, s := range sameCalls {
		c := calls[s.rpc]
		if s.rpc == "VideoService.WatchProgress" {
			continue // it has no message here
		}
		if len(headers) > 0 && headers[0] == "Authorization" {
			answer := overRPC(w.origin, c, s.message, strings.TrimPrefix(headers[1], "Bearer "))
			file, _ := base64.StdEncoding.DecodeString(fmt.Sprint(answer.Object["data"])) // few answers have one
			seen.add("gRPC "+c.Route(), fmt.Sprint(answer, string(file)))
			continue
		}

		method, path := w.pathOf(s.route)
		seen.add(c.Route(), string(w.as(headers, method, path, s.body).Bytes))
	}
}

// callEverything removes the marked records last, and reads them again after the writes.
func (w *markedOrigin) callEverything(headers []string) sightings {
	w.skipSchema()
	close(w.videos.progress) // which ends the streams of progress
	reads := func(r rest.Route) bool { return strings.HasPrefix(r.Pattern, "GET ") }
	destroys := func(r rest.Route) bool { return destructive.MatchString(r.Pattern) }

	seen := sightings{}
	w.callRoutes(headers, seen, reads)
	w.callRoutes(headers, seen, func(r rest.Route) bool { return !reads(r) && !destroys(r) })
	w.callRoutes(headers, seen, reads)
	w.callRPCs(headers, seen)
	w.callRoutes(headers, seen, func(r rest.Route) bool { return destroys(r) && r.Scope != "" })
	w.callRoutes(headers, seen, reads)
	w.callRoutes(headers, seen, func(r rest.Route) bool { return destroys(r) && r.Scope == "" })
	return seen
}

// skipSchema lets a test send requests that the schema does not describe.
func (w *origin) skipSchema() { w.client.Transport = w.client.Transport.(againstSchema).next }

func (w *origin) headersOf(who account.Caller) []string {
	switch who.Kind {
	case account.Member:
		return w.signIn(ada, w.invite("Ada", string(who.Role)))
	case account.Key:
		site := ""
		if who.May(account.ViewersRead) {
			site = "," + clubSite
		}
		_, headers := w.key(`{"name":"program","scopes":["` + strings.Join(who.Scopes, `","`) + `"]` + site + `}`)
		return headers
	}
	return nil
}

func TestNoAnswerNamesAPersonWithoutTheScope(t *testing.T) {
	others := slices.DeleteFunc(account.Scopes(), func(scope string) bool { return scope == account.SessionsRead })
	callers := map[string]account.Caller{"anybody": {}, "all but sessions:read": {Kind: account.Key, Scopes: others}}
	for _, scope := range account.Scopes() {
		callers[scope] = account.Caller{Kind: account.Key, Scopes: []string{scope}}
	}
	for _, role := range account.Roles() {
		callers[string(role)] = account.Caller{Kind: account.Member, Role: role, Scopes: role.Scopes()}
	}

	for name, who := range callers {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := openMarked(t)
			for route, marks := range w.callEverything(w.headersOf(who)) {
				if leaked := slices.DeleteFunc(marks, func(m string) bool { return maySee(who, route, m) }); len(leaked) > 0 {
					t.Errorf("%s reveals %v", route, leaked)
				}
			}
		})
	}
}

// This proves that the requests of the test above reach the marks.
func TestAdminSeesEveryMarkedPerson(t *testing.T) {
	t.Parallel()
	w := openMarked(t)
	seen := w.callEverything([]string{"Authorization", "Bearer " + token})

	table, err := os.ReadFile("testdata/who_is_named.txt")
	must(t, err)
	for line := range strings.Lines(string(table)) {
		route, marks, _ := strings.Cut(line, ": ")
		for want := range strings.FieldsSeq(marks) {
			if !slices.Contains(seen[route], want) {
				t.Errorf("%s shows %v, but not %s", route, seen[route], want)
			}
		}
	}
}

var shopKey = account.Caller{Kind: account.Key, Scopes: []string{account.VideosWrite}}

func TestShopGetsBackThePersonThatItNamed(t *testing.T) {
	w := open(t, cluster{})
	shop := w.headersOf(shopKey)
	for path, body := range map[string]string{
		crewLinks:             `{"order_id":"1","name":" Ida ","mail":"ida@yard.example"}`,
		crewLinks + ":import": "order id,name,email\n2,Ida,ida@yard.example\n",
	} {
		if a := string(w.as(shop, "POST", path, body).Bytes); !strings.Contains(a, `"name":"Ida","email":"ida@yard.example"`) {
			t.Errorf("%s: %s", path, a)
		}
	}
}

// A member's link leads to their open invoice at Stripe, which has their name and address.
func TestShopGetsNoLinkOfAMembership(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	order, shop := w.buy(`{"price":"9 EUR","every":"month"}`), w.headersOf(shopKey)
	for _, verb := range []string{"", ":replace", ":mail"} {
		w.by(shop, 403, "POST", crewLinks+verb, `{"order_id":"`+order+`"}`)
	}

	for _, list := range []string{"ada@yard.example\nida@yard.example\n", "order id\n" + order + "\n1001\n"} {
		a := string(w.as(shop, "POST", crewLinks+":import", list).Bytes)
		if strings.Count(a, "claim#") != 1 || !strings.Contains(a, account.SessionsRead) {
			t.Errorf("%q: %s", list, a)
		}
	}
	w.link(`{"order_id":"` + order + `"}`)
}
