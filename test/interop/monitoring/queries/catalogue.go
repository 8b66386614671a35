package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// metric is a metric that some part of StreamGate registers.
type metric struct {
	name      string
	histogram bool
	labels    []string
}

// catalogue has every metric that is registered in the source, and every text in it: the values
// of labels are among them.
type catalogue struct {
	metrics map[string]metric
	texts   map[string]bool
}

var metricName = regexp.MustCompile(`^streamgate(_[a-z0-9]+)+$`)

// readSource finds the metrics in the Go files below root, without tests.
func readSource(root string) (*catalogue, error) {
	c := &catalogue{metrics: map[string]metric{}, texts: map[string]bool{}}
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (strings.HasPrefix(d.Name(), ".") && path != root || slices.Contains([]string{"node_modules", "test", "testdata", "bindings"}, d.Name())):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, ".pb.go"):
			return nil
		}
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		if err := c.add(f); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		return nil
	})
	return c, err
}

// add reads one file. A metric is registered by a call of the Prometheus library, or of a function
// literal in the same file that makes such a call.
func (c *catalogue) add(f *ast.File) error {
	s := scope{funcs: map[string]*ast.FuncLit{}, lists: map[string][]string{}}
	var fault error
	named := map[string]bool{}
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			s.assign(n)
		case *ast.CallExpr:
			if m, ok := s.metric(n); ok && m.name != computed {
				c.metrics[m.name] = m
			}
		case *ast.BasicLit:
			text := unquote(n)
			c.texts[text] = true
			if metricName.MatchString(text) {
				named[text] = true
			}
		}
		return true
	})
	for name := range named {
		if _, ok := c.metrics[name]; !ok {
			fault = fmt.Errorf("cannot tell the labels of %s: register it with a call of the Prometheus library", name)
		}
	}
	return fault
}

// scope has the variables of a file that matter here.
type scope struct {
	funcs map[string]*ast.FuncLit
	lists map[string][]string
}

func (s scope) assign(a *ast.AssignStmt) {
	for i, to := range a.Lhs {
		name, ok := to.(*ast.Ident)
		if !ok || i >= len(a.Rhs) {
			continue
		}
		switch from := a.Rhs[i].(type) {
		case *ast.FuncLit:
			s.funcs[name.Name] = from
		case *ast.CompositeLit:
			s.lists[name.Name] = texts(from.Elts)
		}
	}
}

// metric reads a call that makes a metric.
func (s scope) metric(call *ast.CallExpr) (m metric, ok bool) {
	name, ok := call.Fun.(*ast.Ident)
	if !ok {
		return s.libraryCall(call)
	}
	maker := s.funcs[name.Name] // takes the name, the help, and perhaps labels
	if maker == nil || len(call.Args) == 0 || !metricName.MatchString(unquote(call.Args[0])) {
		return m, false
	}
	found := false
	ast.Inspect(maker.Body, func(n ast.Node) bool {
		if inner, isCall := n.(*ast.CallExpr); isCall && !found {
			m, found = s.libraryCall(inner)
		}
		return true
	})
	m.name = unquote(call.Args[0])
	m.labels = append(slices.Clone(m.labels), texts(call.Args[min(2, len(call.Args)):])...)
	return m, true
}

// libraryCall reads a call such as prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "…"}, labels).
func (s scope) libraryCall(call *ast.CallExpr) (m metric, ok bool) {
	fun, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || !strings.HasPrefix(fun.Sel.Name, "New") || len(call.Args) == 0 {
		return m, false
	}
	if fun.Sel.Name == "NewDesc" && len(call.Args) == 4 {
		m.name, m.labels = unquote(call.Args[0]), s.list(call.Args[2])
		return m, metricName.MatchString(m.name)
	}
	opts, ok := call.Args[0].(*ast.CompositeLit)
	if !ok {
		return m, false
	}
	m.histogram = strings.HasPrefix(fun.Sel.Name, "NewHistogram")
	m.name, m.labels = s.options(opts)
	if len(call.Args) == 2 && strings.HasSuffix(fun.Sel.Name, "Vec") {
		m.labels = append(m.labels, s.list(call.Args[1])...)
	}
	return m, m.name == computed || metricName.MatchString(m.name)
}

// computed stands for a name that the caller of a function literal passes.
const computed = "(computed)"

func (s scope) options(opts *ast.CompositeLit) (name string, labels []string) {
	for _, e := range opts.Elts {
		kv, ok := e.(*ast.KeyValueExpr)
		if !ok {
			continue
		}
		switch key, _ := kv.Key.(*ast.Ident); {
		case key == nil:
		case key.Name == "Name":
			if name = unquote(kv.Value); name == "" {
				name = computed
			}
		case key.Name == "ConstLabels":
			if fixed, ok := kv.Value.(*ast.CompositeLit); ok {
				for _, l := range fixed.Elts {
					labels = append(labels, unquote(l.(*ast.KeyValueExpr).Key))
				}
			}
		}
	}
	return name, labels
}

func (s scope) list(e ast.Expr) []string {
	switch e := e.(type) {
	case *ast.Ident:
		return s.lists[e.Name]
	case *ast.CompositeLit:
		return texts(e.Elts)
	}
	return nil
}

func texts(list []ast.Expr) (out []string) {
	for _, e := range list {
		if text := unquote(e); text != "" {
			out = append(out, text)
		}
	}
	return out
}

func unquote(e ast.Expr) string {
	lit, ok := e.(*ast.BasicLit)
	if !ok || lit.Kind != token.STRING {
		return ""
	}
	text, _ := strconv.Unquote(lit.Value)
	return text
}
