package upgrade

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestABackupWithEveryNewRecordIsRestoredAndMigratedWhole(t *testing.T) {
	s := openSchool(t)
	s.Passes(t, "email-login", s.pass, "on")
	s.Passes(t, "link", s.pass, "1042", "--mail", nina, "--deliver", "email")
	s.AwaitPasses(t, `(?m)^1042.*claimed.*sent$`, "orders", s.pass)
	phone := s.SignInByEmail(t, nina)

	before, emails := s.answers(), len(s.mailbox.Messages())
	check := func(when string) {
		t.Helper()
		s.checkOlder(s.now)
		// The index of holders is not in a backup, so some answers are incomplete at first.
		wait.Eventually(t, "all is there "+when, func(context.Context) error {
			if lost := missing("", before, s.answers()); len(lost) > 0 {
				return errors.New(strings.Join(lost, "\n"))
			}
			return nil
		})
		if role := s.roleOf(t, s.teacher); role != "owner" {
			t.Errorf("the teacher's passkey %s: %s", when, role)
		}
		if a := phone.Account(t); a.Email != nina || len(a.Devices) != 1 {
			t.Errorf("the email account %s: %+v", when, a)
		}
		s.wantTraceable()
	}

	s.command("backup", "create", "--config", s.originConfig())
	s.restore()
	check("after the restore")
	database := filepath.Join(s.dir, "database")
	s.must(os.WriteFile(database, []byte(pgtest.Start(t).Database(t)), 0o600))
	s.command("migrate", "--config", s.originConfig(), "--database-file", database, "--content", t.TempDir())
	s.findOrigin(t)
	check("in PostgreSQL")

	if now := len(s.mailbox.Messages()); now != emails {
		t.Errorf("%d emails were sent again", now-emails)
	}
	s.memberWatches(s.traced)
	s.watchOn(phone, s.Edges[0])
	s.awaitPlayback(t, s.Edges[0], s.trailer)
	s.must(s.Claim(t, s.emailedLink, s.nobody.Address))
	s.AwaitSession(t, s.nobody, s.lesson)
	s.wantRenewal()
}

// restore restarts the origin from its newest backup.
func (s *school) restore() {
	restored := filepath.Join(s.t.TempDir(), "restored")
	s.command("backup", "restore", "--data", restored)
	s.command("backup", "activate", "--force", "--config", filepath.Join(restored, "streamgate.yaml")) // the original stops below
	s.Configure(s.t, "origin-1", func(c harness.Settings) {
		clear(c)
		s.must(yaml.Unmarshal(s.read(filepath.Join(restored, "streamgate.yaml")), &c))
	})
	s.run(s.t, "origin-1", s.now)
}

// answers returns what the API says about the school's records, by path, without what changes by itself.
func (s *school) answers() map[string]any {
	s.t.Helper()
	paths := []string{"/v1/site", "/v1/members", "/v1/cards", "/v1/card_orders", "/v1/customers?q=yard.example", "/v1/shows/" + s.show}
	for _, part := range []string{"", "/offer", "/sales", "/card_sales", "/claim_links", "/holders"} {
		paths = append(paths, "/v1/passes/"+s.pass+part)
	}
	paths = append(paths, "/v1/series/"+s.series, "/v1/series/"+s.series+"/offer")
	for _, id := range []string{s.lesson, s.freeLesson, s.trailer, s.traced} {
		paths = append(paths, "/v1/videos/"+id)
	}
	paths = append(paths, "/v1/videos/"+s.lesson+"/offer")
	all := map[string]any{}
	for _, path := range paths {
		var answer any
		s.call(http.MethodGet, path, nil, &answer)
		forget(answer, "epoch", "version", "updated_at", "last_seen_at", "polled_at", "block")
		all[path] = answer
	}
	return all
}

// forget removes members with some names from a JSON value, at any depth.
func forget(value any, names ...string) {
	switch value := value.(type) {
	case map[string]any:
		for _, name := range names {
			delete(value, name)
		}
		for _, member := range value {
			forget(member, names...)
		}
	case []any:
		for _, item := range value {
			forget(item, names...)
		}
	}
}
