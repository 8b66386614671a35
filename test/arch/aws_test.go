package arch

import (
	"go/ast"
	"go/types"
	"slices"
	"testing"
)

// A bucket that is opened without the AWS variables works with a key, and fails only for operators who use a role.
func TestBucketsAreOpenedWithTheAWSVariables(t *testing.T) {
	hasEnv := func(e ast.Expr) bool {
		field, ok := e.(*ast.KeyValueExpr)
		return ok && types.ExprString(field.Key) == "Env"
	}
	for _, f := range load(t) {
		if f.test || within(f.dir, []string{"test"}) {
			continue
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if c, ok := n.(*ast.CompositeLit); ok && c.Type != nil && types.ExprString(c.Type) == "objects.Config" && !slices.ContainsFunc(c.Elts, hasEnv) {
				t.Errorf("%s: objects.Config needs Env: conf.AWSVariables()", f.fset.Position(c.Pos()))
			}
			return true
		})
	}
}
