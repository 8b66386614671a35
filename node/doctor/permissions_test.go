package doctor

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

func TestRootSeesWhatTheNodesUserCannotUseAndTheRemedyWorks(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can give files away")
	}
	for mistake, remedy := range map[string]string{
		"chown 0 secrets/paying.key":       "chown 54321 DIR/secrets/paying.key",
		"chmod 0 secrets/paying.key":       "chown 54321 DIR/secrets/paying.key && chmod 400 DIR/secrets/paying.key",
		"chown 0 secrets":                  "chown 54321 DIR/secrets",
		"chown 0 node.yaml":                "chown 54321 DIR/node.yaml",
		"umask 022; touch data/db/1":       "chown -R 54321 DIR/data",
		"chown 0 backups":                  "chown 54321 DIR/backups",
		"rmdir backups":                    "install -d -m 700 -o 54321 DIR/backups",
		"chown 0 secret; chmod 644 secret": "chmod 600 DIR/secret && chown 54321 DIR/secret",
	} {
		dir := t.TempDir()
		shell(t, dir, `chmod 755 . ..; umask 077; mkdir -p data/db secrets backups; seq 20 | tee node.yaml secret secrets/paying.key
			chown -R 54321:54321 *; mkdir data/lost+found; `+mistake)

		failed := permissionFaults(t, dir)
		if len(failed) != 1 || failed[0].Fix != strings.ReplaceAll(remedy, "DIR", dir) {
			t.Fatalf("%s: got %+v, want %s", mistake, failed, remedy)
		}

		shell(t, dir, failed[0].Fix)
		if failed := permissionFaults(t, dir); len(failed) > 0 {
			t.Errorf("%s: after the remedy: %+v", mistake, failed)
		}
	}
}

func permissionFaults(t *testing.T, dir string) []cli.Finding {
	c := conf.Config{Roles: []model.Role{model.OriginRole}}
	c.Node.DataDir, c.Backup.URL = dir+"/data", dir+"/backups"
	c.Origin.Claims.KeyFile, c.Cluster.Secret = dir+"/secrets/paying.key", dir+"/secret"

	ctx := conf.WithSource(t.Context(), conf.Source{File: dir + "/node.yaml"})
	all := addPermissions(ctx, c, []cli.Finding{checkSecret("cluster secret", c.Cluster.Secret)})
	return slices.DeleteFunc(all, func(f cli.Finding) bool { return f.OK })
}

func shell(t *testing.T, dir, script string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-ec", script)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", script, err, out)
	}
}
