package cli

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/process/service"
)

func TestServingAgainMakesNoSecondNode(t *testing.T) {
	for line, want := range map[string]string{
		"serve --config a.yaml --roles edge": "serve --config a.yaml --roles edge",
		"serve":                              "serve",
		"join CODE --data here --serve":      "join CODE --data here --serve",
		"cluster init --data=here --serve":   "cluster init --data=here --serve",
		"setup a.test --data here --serve":   "serve --config here/streamgate.yaml",
		"join CODE --serve":                  "serve --config " + conf.SystemFile,
		"cluster init --serve --region eu":   "serve --config " + conf.SystemFile,
	} {
		if got := strings.Join(ServeAgain(Deps{}, strings.Fields(line)), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}

func TestServingAsRootWarnsAndHandsTheFilesBack(t *testing.T) {
	const uid = 54321
	var c conf.Config
	c.Node.DataDir, c.Backup.URL = t.TempDir(), t.TempDir()+"/new/backups"
	if err := os.Chown(c.Node.DataDir, uid, uid); err != nil {
		t.Skip("only root can give files away")
	}

	var says strings.Builder
	d := Deps{Err: &says, Serve: func(context.Context, conf.Config) error {
		return errors.Join(os.Mkdir(c.Node.DataDir+"/db", 0o700), os.MkdirAll(c.Backup.URL, 0o700))
	}}
	if err := serveAndHandBack(t.Context(), d, c); err != nil || !strings.Contains(says.String(), "belongs to the user 54321") {
		t.Errorf("%v: %s", err, &says)
	}

	for path, want := range map[string]int{c.Node.DataDir + "/db": uid, c.Backup.URL: uid, c.Backup.URL + "/..": uid, c.Backup.URL + "/../..": 0} {
		if got := service.Owner(path).UID; got != want {
			t.Errorf("%s belongs to %d, want %d", path, got, want)
		}
	}
}
