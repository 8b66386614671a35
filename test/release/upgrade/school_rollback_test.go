package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestTheChecklistLeadsBackToRelease04AndForwardAgain(t *testing.T) {
	s := openSchool(t)
	settings, archive := s.read(s.originConfig()), filepath.Join(s.dir, "traced.car")
	teachersWallet := newWallet(t, "teacher")

	s.command("backup", "create", "--config", s.originConfig())
	var clip string
	s.followChecklist(map[string]func(row string){
		"End or delete open shows":    func(string) { s.VideoCommand(t, "delete", s.show) },
		"Let the recordings of shows": func(string) {}, // there is none; show_test.go has them
		"Wait until `streamgate passes payments`": func(string) {
			s.AwaitPasses(t, `"waiting": ?0`, "payments", "--json")
		},
		"Take [free episodes]": func(string) { s.VideoCommand(t, "set", s.freeLesson, "--series", "") },
		"Let [trims, clips]": func(string) {
			clip = s.VideoCommand(t, "clip", s.lesson, "--from", "1", "--to", "3", "--wait")
		},
		"Delete the trailers": func(string) { s.VideoCommand(t, "delete", s.trailer) },
		"Invite members who have only passkeys": func(string) {
			_, code, _ := strings.Cut(s.command("member", "invite", "Tess", "--role", "owner"), "#invitation=")
			_, err := s.signIn(t, teachersWallet, code)
			s.must(err)
		},
		"Replace the links of passes that were stolen": func(string) { s.emailedLink = s.Passes(t, "replace", s.pass, "1041") },
		"End the sales [by card]": func(string) {
			s.command("cards", "end-sale", s.pass, s.onceSale)
			s.command("cards", "end-sale", s.pass, s.monthlySale)
		},
		"End the [sales for tokens]": func(string) {
			s.Passes(t, "end-sale", s.pass, s.tokenSale)
			s.AwaitPasses(t, `over.* 99 USDC`, "sales", s.pass)
		},
		"Delete [traced videos]": func(string) {
			s.VideoCommand(t, "export", s.traced, "--with-keys", "-o", archive)
			s.VideoCommand(t, "delete", s.traced)
			s.VideoCommand(t, "set", s.lesson, "--trace=false")
			s.VideoCommand(t, "delete", clip) // which is traced like its video
		},
		"Remove `": s.removeSettings,
	})
	for _, node := range []string{"edge-1", "edge-2", watcherName, "origin-1"} {
		s.run(t, node, s.was)
	}

	s.checkOlder(s.was)
	s.memberWatches(s.lesson)
	s.awaitPlayback(t, s.Edges[0], s.freeLesson)
	_, err := s.signIn(t, teachersWallet, "")
	s.must(err, s.Claim(t, s.emailedLink, s.nobody.Address))
	s.AwaitSession(t, s.nobody, s.lesson)

	s.Configure(t, "origin-1", func(c harness.Settings) { s.must(yaml.Unmarshal(settings, &c)) })
	s.upgradeAll(t)
	s.checkOlder(s.now)
	if role := s.roleOf(t, s.teacher); role != "owner" {
		t.Errorf("the teacher's passkey: %s", role)
	}
	wait.Eventually(t, "the brand and the offer are back", func(ctx context.Context) error {
		page, err := s.Get(ctx, s.Edges[0]+"/watch/"+s.lesson)
		if err == nil && !strings.Contains(string(page.Body), "Ahrens Boatyard") {
			err = fmt.Errorf("%.300s", page.Body)
		}
		return err
	})
	var offer struct{ URL string }
	if s.call(http.MethodGet, "/v1/series/"+s.series+"/offer", nil, &offer); offer.URL != "https://yard.example/skiff" {
		t.Errorf("the series' offer: %+v", offer)
	}
	s.VideoCommand(t, "import", archive)
	s.wantTraceable()
	s.wantRenewal()
}

// followChecklist runs the step for each row of the table "To 0.4" in the manual. Steps are named by how their rows begin.
func (s *school) followChecklist(steps map[string]func(row string)) {
	_, section, _ := strings.Cut(string(s.read("../../../docs/upgrading.md")), "### To 0.4")
	section, _, _ = strings.Cut(section, "\n### ")
	const headings = 1
	rows := regexp.MustCompile(`(?m)^\| (.*?) \|`).FindAllStringSubmatch(section, -1)[headings:]
	if len(rows) != len(steps) {
		s.t.Fatalf("the checklist has %d rows, and the test %d steps", len(rows), len(steps))
	}
	for _, row := range rows {
		followed := false
		for beginning, step := range steps {
			if strings.HasPrefix(row[1], beginning) {
				step(row[1])
				followed = true
			}
		}
		if !followed {
			s.t.Fatalf("the test has no step for %q", row[1])
		}
	}
}

// removeSettings removes the settings that a row names. The older release's doctor must name each until then.
func (s *school) removeSettings(row string) {
	for _, setting := range regexp.MustCompile("`(.*?)`").FindAllStringSubmatch(row, -1) {
		path := strings.Split(strings.ReplaceAll(setting[1], "[]", ""), ".")
		name := path[len(path)-1]
		if !slices.Contains(s.unknownSettings(), name) {
			s.t.Errorf("the older doctor does not report %s as unknown", setting[1])
		}

		s.Configure(s.t, "origin-1", func(c harness.Settings) {
			for _, section := range path[:len(path)-1] {
				if list, isList := c[section].([]any); isList {
					c = list[0].(harness.Settings)
				} else {
					c = c.Section(section)
				}
			}
			delete(c, name)
		})
	}

	if left := s.unknownSettings(); len(left) > 0 {
		s.t.Errorf("the checklist omits the settings %v", left)
	}
}

// unknownSettings returns the names of the origin's settings that the older release's doctor reports as unknown.
func (s *school) unknownSettings() (names []string) {
	// It exits with an error whenever it finds a problem.
	out, errs, _ := harness.Program{Path: s.was.path}.Run(s.t.Context(), "doctor", "--config", s.originConfig())
	for _, match := range regexp.MustCompile(`line \d+: unknown setting (\w+)`).FindAllStringSubmatch(out+errs, -1) {
		names = append(names, match[1])
	}
	return names
}
