package harness

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

// Passes runs `streamgate passes`, which must succeed, and returns what it prints.
func (c *Cluster) Passes(t testing.TB, args ...string) string {
	t.Helper()
	out, _, err := c.CLI().Run(t.Context(), append([]string{"passes"}, args...)...)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(out)
}

// AwaitPasses repeats `streamgate passes` until what it prints matches a pattern.
func (c *Cluster) AwaitPasses(t testing.TB, pattern string, args ...string) {
	t.Helper()
	want := regexp.MustCompile(pattern)
	wait.Eventually(t, "passes "+args[0]+" prints "+pattern, func(ctx context.Context) error {
		out, _, err := c.CLI().Run(ctx, append([]string{"passes"}, args...)...)
		if err == nil && !want.MatchString(out) {
			err = fmt.Errorf("it prints %s", out)
		}
		return err
	})
}

// Claim uses a claim link as its page does.
func (c *Cluster) Claim(t testing.TB, link, wallet string) error {
	_, secret, _ := strings.Cut(link, "#")
	in := map[string]string{"secret": secret, "wallet": wallet}
	return c.API(t, c.Origin, "").Call(t.Context(), http.MethodPost, "/v1/claims", in, nil)
}
