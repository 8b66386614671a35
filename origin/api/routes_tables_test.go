package api

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

var rewrite = flag.Bool("rewrite", false, "write the tables that are generated from the routes")

const (
	routesPage = "../../docs/routes.md"
	routesHead = `# Routes of the creators' API

<!-- Generated from origin/api/routes.go and origin/api/shop/routes.go by "make generate". -->

The routes by the [scope](people.md#api-keys) that they need, with their actions in the audit log. ` +
		`[Security](security.md#origins-port-for-creators) has their refusals and limits.
`
	auditFile = "testdata/audit_actions.txt"
	auditHead = "# The names in the audit log. Creators filter by them, so `make generate` adds lines but changes none.\n"
)

// wantFile compares a file with its generated text, or writes it.
func wantFile(t *testing.T, path, text string) {
	t.Helper()
	if *rewrite {
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := os.ReadFile(path); err != nil || string(got) != text {
		t.Errorf("%s is missing or out of date: run 'make generate'", path)
	}
}

func TestGeneratedPageListsTheRoutes(t *testing.T) {
	routes := new(Server).routes()
	slices.SortStableFunc(routes, func(a, b rest.Route) int { return cmp.Compare(a.Path(), b.Path()) })
	headings := map[string]string{
		"":               "Anybody",
		account.Owners:   "Owners and the admin token",
		account.SignedIn: "Any member or key",
		account.Upload:   "`" + account.VideosWrite + "`, or an upload link",
	}
	lists := map[string]string{} // by heading
	for _, r := range routes {
		heading := cmp.Or(headings[r.Scope], "`"+r.Scope+"`")
		lists[heading] += fmt.Sprintf("* `%s`", strings.TrimSuffix(r.Pattern, "{$}"))
		if r.Action != "" {
			lists[heading] += ": " + r.Action
		}
		lists[heading] += "\n"
	}
	page := routesHead
	for _, heading := range slices.Sorted(maps.Keys(lists)) {
		page += fmt.Sprintf("\n## %s\n\n%s", heading, lists[heading])
	}
	wantFile(t, routesPage, page)
}

// AuditActions reads the recorded name of each audited route.
func AuditActions(t *testing.T) map[string]string {
	t.Helper()
	text, err := os.ReadFile(auditFile)
	if err != nil {
		t.Fatal(err)
	}
	actions := map[string]string{}
	for line := range strings.Lines(string(text)) {
		// This skips the comment, and the marks of a merge conflict.
		if f := strings.Fields(line); len(f) == 3 && strings.HasPrefix(f[1], "/") {
			actions[f[0]+" "+f[1]] = f[2]
		}
	}
	return actions
}

func TestGeneratedAuditActionsCoverTheRoutes(t *testing.T) {
	actions := AuditActions(t)
	for _, r := range new(Server).routes() {
		if r.Action != "" && actions[r.Pattern] == "" {
			actions[r.Pattern] = r.Action
		}
	}
	text := auditHead
	for _, route := range slices.Sorted(maps.Keys(actions)) {
		text += route + " " + actions[route] + "\n"
	}
	wantFile(t, auditFile, text)
}
