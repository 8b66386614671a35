package signin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

var (
	former  = strings.Repeat("a1", 32)
	current = strings.Repeat("b2", 32)
)

// tokensOf returns Tokens with the secrets of a file, for viewers whose wallets signed in at a time.
func tokensOf(t *testing.T, signedIn time.Time, lines ...string) *signin.Tokens {
	t.Helper()
	path := filepath.Join(t.TempDir(), "cluster.secret")
	if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	store, err := secret.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	tokens, err := signin.NewTokens(store.Keys("viewer token"), 12*time.Hour, func(v model.Viewer) (model.SignIn, error) {
		return model.SignIn{Wallet: v.Wallet, At: signedIn, Until: signedIn.Add(5 * time.Minute)}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return tokens
}

func TestReplacedSecretOnlyAcceptsLoginsFromItsTime(t *testing.T) {
	removed := time.Now().Truncate(time.Second)
	line := fmt.Sprintf("%s %s retired=%s login=13h", former, removed.Add(24*time.Hour).Format(time.RFC3339), removed.Format(time.RFC3339))
	for _, c := range []struct {
		name                  string
		signedIn, issued, now time.Time
		want                  bool
	}{
		{"a viewer who signed in before the removal", removed.Add(-time.Hour), removed.Add(-time.Hour), removed.Add(time.Hour), true},
		{"a token dated after the removal", removed.Add(-time.Hour), removed.Add(time.Minute), removed.Add(time.Hour), false},
		{"a backdated token with a later login", removed.Add(time.Minute), removed.Add(-time.Minute), removed.Add(time.Hour), false},
		{"a captured login that is prolonged", removed.Add(-11 * time.Hour), removed.Add(-time.Minute), removed.Add(3 * time.Hour), false},
	} {
		token, _, err := tokensOf(t, c.signedIn, former).Issue(model.Viewer{Wallet: model.Wallet{1}, Signed: "login"}, c.issued)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := tokensOf(t, c.signedIn, current, line).Check(token, c.now); (err == nil) != c.want {
			t.Errorf("%s: %v, accepted should be %t", c.name, err, c.want)
		}
	}
}
