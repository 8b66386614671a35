package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

// An origin that was away while the secret was replaced must not bring the old one back.
func TestStartingNodeKeepsNewerSecrets(t *testing.T) {
	old, newer := secret.New(time.Now().Add(-time.Hour)), secret.New(time.Now())
	retired := old
	retired.Retired, retired.Until = time.Now(), time.Now().Add(time.Hour)
	byHand, another := strings.Repeat("ab", 32)+"\n", strings.Repeat("cd", 32)+"\n"
	text := func(all ...secret.Secret) string { return string(secret.Encode(all)) }
	for name, tt := range map[string]struct {
		role            model.Role
		own, told, want string
	}{
		"the origin has older ones":               {model.EdgeRole, text(newer, retired), text(old), text(newer, retired)},
		"the origin has newer ones":               {model.EdgeRole, text(old), text(newer, retired), text(newer, retired)},
		"the node has none":                       {model.EdgeRole, "", byHand, byHand},
		"the operator replaced the origins'":      {model.EdgeRole, byHand, another, another},
		"the operator replaced that of an origin": {model.OriginRole, byHand, another, byHand},
	} {
		b := &Base{Log: zap.NewNop(), Conf: conf.Config{Roles: []model.Role{tt.role}}}
		b.Conf.Cluster.Secret = filepath.Join(t.TempDir(), "cluster.secret")
		if tt.own != "" {
			if err := os.WriteFile(b.Conf.Cluster.Secret, []byte(tt.own), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := b.mergeSecrets(tt.told); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got, err := os.ReadFile(b.Conf.Cluster.Secret)
		if err != nil {
			t.Fatal(err)
		}
		if firstID(t, got) != firstID(t, []byte(tt.want)) || strings.Count(string(got), "\n") != strings.Count(tt.want, "\n") {
			t.Errorf("%s: signs with another secret, or accepts others", name)
		}
	}
}

func firstID(t *testing.T, file []byte) string {
	t.Helper()
	all, err := secret.Parse(file)
	if err != nil {
		t.Fatal(err)
	}
	return all[0].ID
}
