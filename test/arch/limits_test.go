package arch

import (
	"go/ast"
	"os"
	"strconv"
	"strings"
	"testing"
)

// documentedStores returns the names in the column "where" of docs/formats.md.
func documentedStores(t *testing.T) map[string]bool {
	text, err := os.ReadFile("../../docs/formats.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(text), "| record | where | grows with | limit |\n|---|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	names := map[string]bool{}
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "|")
		if len(cells) != 6 || strings.TrimSpace(cells[3]) == "" || strings.TrimSpace(cells[4]) == "" {
			t.Errorf("docs/formats.md: say how this store grows and what limits it: %s", row)
			continue
		}
		for i, name := range strings.Split(cells[2], "`") {
			names[name] = names[name] || i%2 == 1
		}
	}
	return names
}

// storeName returns the name that an expression gives a bucket or a database, empty if it passes one on.
func storeName(e ast.Expr, constants map[string]string) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		name, _ := strconv.Unquote(e.Value) // empty for a number
		return name
	case *ast.Ident:
		return constants[e.Name]
	case *ast.BinaryExpr: // a watcher's prefix and a name
		return "chain_<id>_" + storeName(e.Y, constants)
	}
	return ""
}

func TestEachStoreHasADocumentedLimit(t *testing.T) {
	documented, constants := documentedStores(t), map[string]map[string]string{} // by folder
	type use struct {
		in   file
		name ast.Expr
	}
	var uses []use
	for _, f := range load(t) {
		// The index and the cache are limited as a whole.
		if f.test || within(f.dir, []string{"test", "internal/storage/kv/kvtest", "chain/index", "edge/content/cache"}) {
			continue
		}
		if constants[f.dir] == nil {
			constants[f.dir] = map[string]string{}
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.ValueSpec:
				for i, value := range n.Values {
					if text, is := value.(*ast.BasicLit); is {
						constants[f.dir][n.Names[i].Name] = storeName(text, nil)
					}
				}
			case *ast.CallExpr:
				if s, is := n.Fun.(*ast.SelectorExpr); is && s.Sel.Name == "Bucket" && len(n.Args) == 1 {
					uses = append(uses, use{f, n.Args[0]})
				} else if is && s.Sel.Name == "OpenDB" && len(n.Args) == 3 {
					uses = append(uses, use{f, n.Args[1]})
				}
			}
			return true
		})
	}
	for _, u := range uses {
		if name := storeName(u.name, constants[u.in.dir]); name != "" && !documented[name] {
			t.Errorf("%s: give %q a limit, and a row under \"Stored data\" in docs/formats.md", u.in.fset.Position(u.name.Pos()), name)
		}
	}
	if len(uses) < 60 {
		t.Errorf("found only %d buckets and databases", len(uses))
	}
}
