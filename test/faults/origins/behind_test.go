package origins

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/pgtest"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	openGate   = `{"public":true}`
	closedGate = `{"allow":["0x1111111111111111111111111111111111111111"]}`
)

// pair is two origins and an edge on loopback, whose database goes back.
type pair struct {
	*site
	origins []*harness.Node
	viewers *harness.Node // the edge
	content objects.Store
	film    string
}

// startPrimary starts the database of a pair.
func startPrimary(t *testing.T) *pgtest.Server {
	t.Helper()
	if netlab.Isolated() != nil {
		t.Skip("run it with make test-origins")
	}
	return pgtest.Start(t)
}

// startPair starts the nodes. The first origin leads.
func startPair(t *testing.T, database *pgtest.Server, url string) *pair {
	t.Helper()
	bucket := s3test.Start(t)
	p := &pair{site: &site{Deployment: harness.Deploy(t), t: t, database: database}}
	if logs := os.Getenv("LOGS"); logs != "" {
		p.Logs = filepath.Join(logs, filepath.Base(t.Name()))
		p.require(os.RemoveAll(p.Logs))
	}
	p.useDatabase(url)
	at := objects.Config{URL: bucket.Bucket(t), CredentialsFile: bucket.Credentials, Log: zap.NewNop()}
	for _, name := range []string{"origin-1", "origin-2"} {
		n, err := p.Add(name, netlab.Loopback, model.OriginRole)
		p.require(err)
		c := &n.Config.Origin
		c.DatabaseFile, c.Content.URL, c.Content.CredentialsFile = p.Path("database"), at.URL, at.CredentialsFile
		p.origins = append(p.origins, n)
	}
	var err error
	p.viewers, err = p.Add("edge-1", netlab.Loopback, model.EdgeRole)
	p.require(err)
	p.content, err = objects.Open(at)
	p.require(err)
	p.require(p.Launch(p.origins[0]))
	p.require(p.origins[0].AwaitReady(t.Context()))
	p.require(p.Start(t.Context()))
	p.logs(p.origins[1], "the database matches the bucket")
	p.film = sample(t, p.Data, 2)
	return p
}

func (p *pair) useDatabase(url string) {
	p.require(os.WriteFile(p.Path("database"), []byte(url+"\n"), 0o600))
}

func (p *pair) add() model.VideoID {
	p.t.Helper()
	id, err := p.Publish(p.t.Context(), p.film, "film", []byte(openGate))
	p.require(err)
	return id
}

func (p *pair) logs(n *harness.Node, text string) {
	p.t.Helper()
	p.within(time.Minute, n.Name+" logs "+text, func(context.Context) error {
		log, err := os.ReadFile(n.Log)
		if !strings.Contains(string(log), text) {
			return cmp.Or(err, errors.New(n.Tail()))
		}
		return nil
	})
}

// blocks lists the content in the bucket.
func (p *pair) blocks() (names []string) {
	p.t.Helper()
	for o, err := range p.content.List(p.t.Context(), "blocks/", "") {
		p.require(err)
		names = append(names, o.Name)
	}
	return names
}

func (p *pair) stillHas(blocks []string) {
	p.t.Helper()
	now := p.blocks() // a poster may have been added
	if lost := slices.DeleteFunc(slices.Clone(blocks), func(name string) bool { return slices.Contains(now, name) }); len(blocks) == 0 || len(lost) > 0 {
		p.t.Errorf("of %d blocks, the bucket has lost %q", len(blocks), lost)
	}
}

// awaitHold waits until the leader is ready, with or without the warning.
func (p *pair) awaitHold(want bool) {
	p.t.Helper()
	p.within(time.Minute, fmt.Sprint("deletion is on hold: ", want), func(ctx context.Context) error {
		var all string
		for _, n := range p.origins {
			text, err := n.Admin(ctx, "/readyz")
			if all += string(text); err != nil {
				return err
			}
		}
		if _, err := p.listed(ctx); err != nil || strings.Contains(all, "deletion-held") != want {
			return cmp.Or(err, errors.New(all))
		}
		return nil
	})
}

func (p *pair) listed(ctx context.Context) (ids []model.VideoID, err error) {
	var list struct{ Videos []struct{ ID model.VideoID } }
	err = p.Creator(p.t).Call(ctx, "GET", "/v1/videos", nil, &list)
	for _, v := range list.Videos {
		ids = append(ids, v.ID)
	}
	return ids, err
}

// What a stranger gets for a video.
const (
	plays  = 0
	signIn = http.StatusUnauthorized
	gone   = http.StatusNotFound
)

// agree waits until the API's list, the API's gate and the edge say the same of each video.
func (p *pair) agree(want map[model.VideoID]int) {
	p.t.Helper()
	for id, status := range want {
		p.within(time.Minute, fmt.Sprintf("API and edge give %d for %s", status, id), func(ctx context.Context) error {
			ids, err := p.listed(ctx)
			if err != nil {
				return err
			}
			var v struct{ Gate struct{ Public bool } }
			err = p.Creator(p.t).Call(ctx, "GET", "/v1/videos/"+string(id), nil, &v)
			if exists := status != gone; slices.Contains(ids, id) != exists || (err == nil) != exists || v.Gate.Public != (status == plays) {
				return fmt.Errorf("the API lists %v, and shows %+v, %v", ids, v, err)
			}
			if err := p.watch(ctx, id); (err == nil) != (status == plays) || viewer.Status(err) != status {
				return fmt.Errorf("the edge: %v", err)
			}
			return nil
		})
	}
}

// watch plays a video without a login.
func (p *pair) watch(ctx context.Context, id model.VideoID) error {
	c := p.Viewer()
	session, err := c.Open(ctx, p.viewers.Base, "", string(id))
	if err != nil {
		return err
	}
	defer func() { _ = c.Close(ctx, session) }() // otherwise it expires
	list, err := c.Playlist(ctx, session)
	for _, s := range list.Segments {
		if _, err := c.Play(ctx, session, s); err != nil {
			return err
		}
	}
	return err
}

func (p *pair) sql(server *pgtest.Server, statements ...string) string {
	p.t.Helper()
	var out []byte
	for _, statement := range statements {
		var err error
		if out, err = server.Query(p.t, statement); err != nil {
			p.t.Fatalf("%s: %v: %s", statement, err, out)
		}
	}
	return strings.TrimSpace(string(out))
}

func TestFailoverLosesTheLastCommits(t *testing.T) {
	for name, leaderDies := range map[string]bool{"below the leader": false, "together with the leader": true} {
		t.Run(name, func(t *testing.T) {
			ctx, primary := t.Context(), startPrimary(t)
			standby := primary.Standby(t)
			p := startPair(t, primary, primary.Both(standby))
			gated, deleted := p.add(), p.add()
			p.sql(primary, "ALTER SYSTEM SET synchronous_standby_names = ''", "SELECT pg_reload_conf()")
			p.sql(standby, "ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()")
			p.within(time.Minute, "the replication stops", func(context.Context) error {
				if n := p.sql(primary, "SELECT count(*) FROM pg_stat_replication"); n != "0" {
					return errors.New(n + " standbys follow")
				}
				return nil
			})
			p.require(p.SetGate(ctx, gated, []byte(closedGate)))
			p.require(p.Creator(t).Call(ctx, "DELETE", "/v1/videos/"+string(deleted)+"?permanently=true", nil, nil))
			lost := p.add()
			p.agree(map[model.VideoID]int{gated: signIn, deleted: gone, lost: plays})
			blocks := p.blocks()

			if leaderDies {
				p.origins[0].Kill()
			}
			primary.Kill(t)
			standby.Promote(t)
			if leaderDies {
				p.logs(p.origins[1], "the database lost commits")
				p.require(p.origins[0].Start())
			}
			p.awaitHold(true)
			after := map[model.VideoID]int{gated: plays, deleted: plays, lost: gone}
			p.agree(after)
			p.require(p.SetGate(ctx, gated, []byte(closedGate))) // reuses a version
			after[gated] = signIn
			p.agree(after)

			p.systemctl("stop")
			p.systemctl("start")
			p.awaitHold(true)
			p.agree(after)
			p.stillHas(blocks)
		})
	}
}
