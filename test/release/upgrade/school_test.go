package upgrade

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/node/demo/mailbox"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const day = 24 * time.Hour

// school is a cluster of release 0.4 that was upgraded, and then used each feature of 0.5 that stores something.
type school struct {
	*team
	t   *testing.T
	api *client.Client
	// checkOlder verifies what release 0.4 has stored, with the build that the origin runs.
	checkOlder func(build)

	stripe  *fakestripe.Server
	mailbox *mailbox.Mailbox
	dollar  string
	backups []string // variables that say where they are

	teacher                                passkeyMember
	pass, series                           string
	lesson, freeLesson, trailer, traced    string
	onceSale, monthlySale, tokenSale, show string
	member                                 harness.Wallet
	checkout                               string // the page on which the member has paid
	emailedLink                            string // unused
}

func (s *school) must(errs ...error) {
	s.t.Helper()
	for _, err := range errs {
		if err != nil {
			s.t.Fatal(err)
		}
	}
}

// command runs streamgate with the build that the origin runs, and returns what it prints.
func (s *school) command(args ...string) string {
	s.t.Helper()
	out, _, err := s.CLI().With(s.backups...).Run(s.t.Context(), args...)
	s.must(err)
	return strings.TrimSpace(out)
}

func (s *school) call(method, path string, in, out any) {
	s.t.Helper()
	s.must(s.api.Call(s.t.Context(), method, path, in, out))
}

// create posts to a path, and returns the id of what it has made.
func (s *school) create(path string, in map[string]any) string {
	s.t.Helper()
	var out struct{ ID string }
	s.call(http.MethodPost, path, in, &out)
	return out.ID
}

func (s *school) originConfig() string { return filepath.Join(s.Data, "origin-1.yaml") }

func openSchool(t *testing.T) *school {
	now := drill(t)
	t.Parallel() // it mostly waits for nodes to start
	older := start(t, release(t, "0.4"), now)
	s := &school{team: &team{site: older}, t: t, api: older.Creator(t), member: newWallet(t, "member")}
	s.checkOlder, _ = older.everyKind(t)
	s.upgradeAll(t)
	s.startServices()
	s.teacher = s.joinByPasskey(t, "owner")
	s.command("site", "set", "--name", "Ahrens Boatyard", "--accent", "#0b5c7a", "--contact", "hello@yard.example")
	s.publishCourse()
	s.sell()
	return s
}

// startServices starts the stand-ins for Stripe and the mail server, and restarts the origin with all new settings.
func (s *school) startServices() {
	var err error
	s.stripe, err = fakestripe.New(fakestripe.Config{URL: "https://stripe.example"})
	s.must(err)
	stripeAPI := httptest.NewServer(s.stripe.Handler())
	s.t.Cleanup(stripeAPI.Close)
	smtp, err := net.Listen("tcp", "127.0.0.1:0")
	s.must(err)
	s.mailbox = mailbox.New(mailbox.Config{})
	go func() { _ = s.mailbox.Serve(smtp) }() // ends with Close
	s.t.Cleanup(func() { s.mailbox.Close() })
	mailboxPage := httptest.NewServer(s.mailbox.Handler())
	s.t.Cleanup(mailboxPage.Close)
	s.Mailbox = mailboxPage.URL

	backups, key := s.t.TempDir(), filepath.Join(s.dir, "backup.key")
	s.command("backup", "key", key)
	s.backups = []string{"STREAMGATE_BACKUP_URL=" + backups, "STREAMGATE_BACKUP_KEY_FILE=" + key}
	s.allowShows(s.t)
	s.Configure(s.t, "origin-1", func(c harness.Settings) {
		c["backup"] = harness.Settings{"url": backups, "key_file": key}
		origin := c.Section("origin")
		origin["cards"] = harness.Settings{"api_url": stripeAPI.URL, "poll_interval": "5s"}
		origin["mail"] = harness.Settings{"server": "smtp://" + smtp.Addr().String(), "from": "passes@yard.example"}
		origin["fetch_networks"] = []string{"127.0.0.1/32"}
		origin.Section("claims")["admin"] = s.Wallet(s.t, "bob").Address
	})
	s.dollar = s.deployDollar(s.t)
	s.runOrigin(s.t, s.now, s.dollar)
	s.settle(s.t)
}

func (s *school) publishCourse() {
	s.pass = s.Passes(s.t, "create", "Skiff Course", "--lasts", "720h", "--recovery", "mail", "--description", "Ten lessons")
	s.AwaitPasses(s.t, `Ten lessons",\s*"state": ?"done"`, "list", "--json")
	gate := map[string]any{"erc5643": map[string]any{"chain": s.ChainID, "contract": s.pass}}
	var series struct{ ID string }
	wait.Eventually(s.t, "the watcher sees the pass", func(ctx context.Context) error {
		return s.api.Call(ctx, http.MethodPost, "/v1/series", map[string]any{"title": "Build a skiff", "gate": gate}, &series)
	})
	s.series = series.ID
	s.command("series", "offer", s.series, "--url", "https://yard.example/skiff")
	episode := func(file string, flags ...string) string {
		id := s.VideoCommand(s.t, append([]string{"upload", file, "--wait"}, flags...)...)
		s.VideoCommand(s.t, "set", id, "--series", s.series)
		s.VideoCommand(s.t, "publish", id)
		return id
	}
	s.freeLesson = episode(harness.TinyFilm(s.t))
	s.lesson = episode(filepath.Join(s.dir, "gated.mp4"))
	s.traced = episode(filepath.Join(s.dir, "gated.mp4"), "--trace")
	s.VideoCommand(s.t, "set", s.freeLesson, "--free")
	s.VideoCommand(s.t, "set", s.lesson, "--trace", "--viewer-overlay") // for its next file
	s.trailer = s.VideoCommand(s.t, "trailer", s.lesson, "--first", "2s", "--wait")
	s.show = string(s.createShow(s.t, map[string]any{"pause_limit": "30m", "rehearse": true}).ID)
}

func (s *school) sell() {
	path := "/v1/passes/" + s.pass
	s.call(http.MethodPut, "/v1/cards", map[string]string{"key": fakestripe.Key}, nil)
	s.onceSale = s.create(path+"/card_sales", map[string]any{"price": "90 EUR", "no_resale": true})
	s.monthlySale = s.create(path+"/card_sales", map[string]any{"price": "12 EUR", "every": "month"})
	s.tokenSale = s.Passes(s.t, "sell", s.pass, "--number", "5", "--price", "99 USDC", "--creator", s.guest.Address)

	var checkout struct{ URL, Secret string }
	wait.Eventually(s.t, "a checkout", func(ctx context.Context) error {
		in := map[string]string{"sale": s.monthlySale, "wallet": s.member.Address}
		return s.api.Call(ctx, http.MethodPost, "/v1/checkouts", in, &checkout)
	})
	s.checkout = checkout.URL
	s.must(s.stripe.Pay(checkout.URL, fakestripe.Buyer{Name: "Ida Löwe", Email: "ida@yard.example"}))
	s.AwaitPasses(s.t, `claimed.*sent`, "orders", s.pass)
	s.emailedLink = s.Passes(s.t, "link", s.pass, "1041", "--mail", "joerg@yard.example", "--lasts", "876000h")
	s.AwaitPasses(s.t, `(?m)^1041.*sent$`, "orders", s.pass)

	s.memberWatches(s.traced)
	wait.Eventually(s.t, "the customers have the viewing", func(ctx context.Context) error {
		var list map[string]any
		err := s.api.Call(ctx, http.MethodGet, "/v1/customers", nil, &list)
		if err == nil && !strings.Contains(fmt.Sprint(list), s.traced) {
			err = fmt.Errorf("%v", list)
		}
		return err
	})
}

func (s *school) memberWatches(video string) {
	s.t.Helper()
	wait.Eventually(s.t, "the member watches", func(ctx context.Context) error {
		session, err := s.Viewer().Watch(ctx, s.Edges[0], s.member, video)
		if err != nil {
			return err
		}
		return s.PlayFirst(ctx, session)
	})
}

// wantTraceable checks that a copy of the traced lesson is read, and compared with its one viewer.
func (s *school) wantTraceable() {
	s.t.Helper()
	var got leaks.Trace
	s.must(s.CLI().JSON(s.t.Context(), &got, "video", "trace", s.traced, filepath.Join(s.dir, "gated.mp4"), "--json"))
	if got.State != leaks.Done || got.Viewers != 1 {
		s.t.Errorf("the trace: %+v", got)
	}
}

// wantRenewal lets a month pass at Stripe, and waits until the chain has the member's new expiry.
func (s *school) wantRenewal() {
	s.t.Helper()
	_, paidUntil := s.stripe.Billed(s.checkout)
	s.must(s.stripe.Advance(paidUntil.Sub(s.stripe.Now()) + day))
	_, paidUntil = s.stripe.Billed(s.checkout)
	end := paidUntil.Add(2 * day).UTC().Format("2006-01-02")
	s.AwaitPasses(s.t, `"expires_at": ?"`+end, "holders", s.pass, "--json")
}

func (s *school) read(file string) []byte {
	s.t.Helper()
	content, err := os.ReadFile(file)
	s.must(err)
	return content
}
