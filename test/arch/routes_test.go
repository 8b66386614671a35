package arch

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const (
	securityPage = "docs/security.md"
	// creatorsPort need not list every route, because docs/routes.md is generated from them.
	creatorsPort = "Origins: port for creators"
)

// portOf returns the section of docs/security.md that must list the routes of a Go file, empty if
// it has none.
func portOf(f file) string {
	switch {
	case f.test:
		return ""
	case f.dir == "origin/api/edgeapi", f.dir == "origin/workers/dispatch", f.dir == "cluster/admission":
		return "Origins: port for nodes"
	case f.dir == "origin/api", f.dir == "origin/api/setup", f.dir == "origin/api/shop", f.dir == "origin/api/sso",
		f.dir == "origin/api/status":
		return creatorsPort
	case f.dir == "edge/server":
		return "Edges: port for viewers"
	case f.dir == "edge/content/peer":
		return "Edges: port for other edges"
	case f.dir == "internal/obs", f.dir == "node":
		return "Admin port"
	}
	return ""
}

var (
	methodAndPath = regexp.MustCompile(`^[A-Z]+(?:, [A-Z]+)* /`)
	codeSpan      = regexp.MustCompile("`([^`]+)`")
)

func TestSecurityPageListsEveryRoute(t *testing.T) {
	listed := map[string][]string{}
	for title, text := range sections(t, securityPage) {
		for _, span := range codeSpan.FindAllStringSubmatch(text, -1) {
			listed[title] = append(listed[title], routesIn(span[1])...)
		}
	}
	registered := map[string][]string{}
	for _, f := range load(t) {
		if routes := routesOf(f); portOf(f) != "" && len(routes) > 0 {
			registered[portOf(f)] = append(registered[portOf(f)], routes...)
		}
	}
	for path, in := range map[string]string{"edge/server": "Edges: port for viewers", "origin/api": creatorsPort} {
		registered[in] = append(registered[in], described(t, path)...)
	}
	for in, routes := range registered {
		slices.Sort(routes)
		for _, r := range slices.Compact(routes) {
			if in != creatorsPort && !slices.Contains(listed[in], r) {
				t.Errorf("docs/security.md does not list `%s` under %q", r, in)
			}
		}
	}
	if len(registered) != 5 {
		t.Errorf("found the routes of %d ports, want 5", len(registered))
	}
	for in, routes := range listed {
		for _, r := range routes {
			if !slices.Contains(registered[in], r) {
				t.Errorf("docs/security.md lists `%s` under %q, but no server has that route", r, in)
			}
		}
	}
}

func TestRoutesAreFoundInSource(t *testing.T) {
	for src, want := range map[string]string{
		`mux.HandleFunc("GET /a/{b}", f)`:                    "GET /a/{b}",
		`g([]r{{method: "PUT", path: "/a", action: "set"}})`: "PUT /a",
		`g([]r{{"POST /a", f}, {"GET /b", f}})`:              "POST /a GET /b",
		`g("GET the file / now")`:                            "",
	} {
		parsed, err := parser.ParseFile(token.NewFileSet(), "x.go", "package x\nfunc x() { "+src+" }", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(routesOf(file{ast: parsed}), " "); got != want {
			t.Errorf("%s: %q, want %q", src, got, want)
		}
	}
	if got := routesIn("GET, PUT /a"); !slices.Equal(got, []string{"GET /a", "PUT /a"}) {
		t.Errorf("%q", got)
	}
}

func TestSecurityPageListsEveryActorThatNodesTalkTo(t *testing.T) {
	text := sections(t, securityPage)["Actor port"]
	found := 0
	for _, f := range load(t) {
		if f.path != "actors/kit/kit.go" {
			continue
		}
		for _, d := range f.ast.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.CONST {
				continue
			}
			for _, s := range g.Specs {
				for _, v := range s.(*ast.ValueSpec).Values {
					name, err := literal(v)
					if err != nil {
						t.Fatal(err)
					}
					if found++; !strings.Contains(text, "`"+name+"`") {
						t.Errorf("docs/security.md does not list the actor `%s`", name)
					}
				}
			}
		}
	}
	if found == 0 {
		t.Error("found no names of actors")
	}
}

// sections returns the text below each heading of a page.
func sections(t *testing.T, path string) map[string]string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join("../..", path))
	if err != nil {
		t.Fatal(err)
	}
	out, title := map[string]string{}, ""
	for line := range strings.Lines(string(page)) {
		if rest, ok := strings.CutPrefix(line, "#"); ok {
			title = strings.TrimSpace(strings.TrimLeft(rest, "#"))
			continue
		}
		out[title] += line
	}
	return out
}

// routesIn reads "GET, PUT /v1/gate" as two routes, and text that is no route as none.
func routesIn(span string) (out []string) {
	if !methodAndPath.MatchString(span) {
		return nil
	}
	methods, path, _ := strings.Cut(span, " /")
	for m := range strings.SplitSeq(methods, ", ") {
		out = append(out, m+" /"+strings.TrimSuffix(path, "{$}")) // net/http's mark for exactly this path
	}
	return out
}

// routesOf finds the routes in a Go file: "GET /path", or a struct with method and path.
func routesOf(f file) (out []string) {
	ast.Inspect(f.ast, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BasicLit:
			if text, err := literal(n); err == nil {
				out = append(out, routesIn(text)...)
			}
		case *ast.CompositeLit:
			if m, p := field(n, "method"), field(n, "path"); m != "" && p != "" {
				out = append(out, m+" "+p)
			}
		}
		return true
	})
	return out
}

// described lists the routes in a server's openapi.json. It includes the playback routes, which
// are in no route table.
func described(t *testing.T, dir string) (out []string) {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join("../..", dir, "openapi.json"))
	if err != nil {
		t.Fatal(err)
	}
	var doc struct {
		Paths map[string]map[string]json.RawMessage `json:"paths"`
	}
	if err := json.Unmarshal(raw, &doc); err != nil {
		t.Fatal(err)
	}
	for path, methods := range doc.Paths {
		for m := range methods {
			if m != "parameters" {
				out = append(out, strings.ToUpper(m)+" "+strings.Replace(path, "{cid}/{path}", "{cid}/{path...}", 1))
			}
		}
	}
	return out
}

func literal(e ast.Expr) (string, error) {
	l, ok := e.(*ast.BasicLit)
	if !ok || l.Kind != token.STRING {
		return "", fmt.Errorf("%T is not a string literal", e)
	}
	return strconv.Unquote(l.Value)
}
