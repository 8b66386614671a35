package live

import (
	"maps"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// survives checks that a fault interrupts the show for a viewer, and that the same session continues after the repair.
func (s *stage) survives(session harness.Session, fault, repair func()) {
	s.t.Helper()
	before, part := s.segments(session, "source/live.m3u8"), s.nextPart(session)
	recorded := s.await(model.ShowLive, 0).Seconds
	fault()
	s.awaitText(session, "source/parts.m3u8", "interrupted=true")
	repair()
	recorded = s.await(model.ShowInterrupted, recorded).Seconds
	s.send(tiny)
	s.await(model.ShowLive, recorded+2)
	s.awaitText(session, "source/parts.m3u8", "interrupted=false")
	after := s.segments(session, "source/live.m3u8")
	for name, content := range before {
		if after[name] != content {
			s.t.Errorf("%s has changed", name)
		}
	}
	noError(s.t, s.Refused(s.t.Context(), part, 404, "not-found"), s.Served(s.t.Context(), s.nextPart(session)))
}

// recordingIsWhole ends the show, and plays all of it.
func (s *stage) recordingIsWhole(session harness.Session) {
	s.t.Helper()
	seconds := s.live("end").Seconds
	s.awaitText(session, "master.m3u8", "index.m3u8")
	if p := s.decode(session.HLS); p.pictures != int(math.Round(25*seconds)) || math.Abs(p.sound-seconds) > 0.1 {
		s.t.Errorf("the recording of %v s: %+v", seconds, p)
	}
}

func TestAShowSurvivesItsOriginAndItsEdge(t *testing.T) {
	s := newStage(t, func(s *stage) { s.add("edge-2", model.EdgeRole) })
	s.send(tiny)
	session := s.open("")
	start := func() { noError(t, s.Start(t.Context())) }
	s.survives(session, s.origin.Kill, start)
	s.survives(session, func() { noError(t, s.origin.Stop()) }, start)
	s.edge.Kill()
	session = session.At(s.Edges[1])
	noError(t, s.Served(t.Context(), s.nextPart(session)))
	s.recordingIsWhole(session)
}

func database(t *testing.T) string {
	tier.Slow(t)
	file := filepath.Join(t.TempDir(), "database")
	noError(t, os.WriteFile(file, []byte(pgtest.Start(t).URL), 0o600))
	return file
}

func TestAShowSurvivesItsLeader(t *testing.T) {
	db, content := database(t), t.TempDir()
	share := func(n *harness.Node) { n.Config.Origin.DatabaseFile, n.Config.Origin.Content.URL = db, content }
	s := newStage(t, func(s *stage) { share(s.origin) })
	standby := s.add("origin-2", model.OriginRole, model.WatcherRole)
	share(standby)
	noError(t, s.Start(t.Context()))
	leader := s.origin
	use := func(n *harness.Node) {
		s.Origin, s.show.RTMP = n.Base, "rtmp://"+n.Config.Origin.RTMPAddr+"/live/"+s.show.StreamKey
	}
	use(standby) // which passes the encoder on
	s.send(tiny)
	session := s.open("")
	s.survives(session, leader.Kill, func() {})
	noError(t, s.Start(t.Context()))
	s.survives(session, func() { noError(t, standby.Stop()) }, func() { use(leader) })
	s.recordingIsWhole(session)
	s.transcoded()
}

func TestBackupsAndMigrationsKeepShows(t *testing.T) {
	db, key, backups := database(t), filepath.Join(t.TempDir(), "backup.key"), t.TempDir()
	program := harness.Program{Env: []string{"STREAMGATE_BACKUP_URL=" + backups, "STREAMGATE_BACKUP_KEY_FILE=" + key}}
	run := func(args ...string) {
		t.Helper()
		_, _, err := program.Run(t.Context(), args...)
		noError(t, err)
	}
	ended := newStage(t, func(s *stage) {
		run("backup", "key", key)
		s.origin.Program.Env, s.origin.Config.Origin.Workers = program.Env, 0 // so the recording stays
	})
	open, origin := ended.another(t), ended.origin
	want := map[*stage]map[string]string{ended: nil, open: nil}
	for s := range want {
		s.send(tiny, "-t", "3")
		s.await(model.ShowInterrupted, 3)
		want[s] = s.segments(s.open(""), "source/live.m3u8")
	}
	ended.live("end")
	planned := ended.create("--rehearse", "--pause-limit", "30m")
	check := func() {
		t.Helper()
		noError(t, ended.edge.Stop(), os.RemoveAll(ended.edge.Config.Node.DataDir), ended.edge.Start(), ended.AwaitReady(t.Context()))
		for s := range want {
			if got := s.segments(s.open(""), "source/index.m3u8"); len(got) != 2 || !maps.Equal(got, want[s]) {
				t.Errorf("%d segments of %s differ", len(got), s.show.ID)
			}
		}
	}
	config := ended.Path("origin-1.yaml")
	run("backup", "create", "--config", config)
	noError(t, origin.Stop(), os.RemoveAll(origin.Config.Node.DataDir))
	restored := filepath.Join(t.TempDir(), "restored")
	run("backup", "restore", "--data", restored)
	config = filepath.Join(restored, "streamgate.yaml")
	run("backup", "activate", "--config", config)
	origin.Args = []string{"serve", "--config", config}
	noError(t, origin.Start())
	check()

	migrate := []string{"migrate", "--config", config, "--database-file", db, "--content", t.TempDir()}
	waiting, err := program.Start(filepath.Join(t.TempDir(), "log"), migrate...)
	noError(t, err)
	defer waiting.Kill()
	wait.Until(t, "migrate waits", func() bool { return strings.Contains(waiting.Tail(), string(open.show.ID)) })
	_ = waiting.Stop() // it reports the interruption
	run(append(migrate, "--force")...)
	check()
	open.send(tiny)
	open.await(model.ShowLive, 5)
	if status := planned.live("show"); !status.Rehearse || status.PauseLimitSeconds != 30*60 {
		t.Errorf("the settings of a show: %+v", status)
	}
	next := ended.next()
	next.send(tiny)
	next.rehearses(2)
}
