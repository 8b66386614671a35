package trace

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var (
	clips   = flag.String("footage", "../../artifacts/footage", "folder with the clips")
	seconds = flag.Int("seconds", 300, "length of the longer copies of the film")
	short   = flag.Int("excerpt", 200, "length of the other copies at normal speed; a turned one at another speed needs 168")
	average = flag.Int("average", 480, "length of the average of two copies, which shows only the bits that both have")
	viewers = flag.Int("viewers", 100_000, "recorded viewers")
	keep    = flag.String("keep", "", "folder in which the copies stay")
)

const (
	// margin is what the film has before and after an excerpt, in seconds.
	margin = 10
	// maxTimeShare is the aim for the time of a trace, as a share of the copy's length.
	maxTimeShare = 0.5
)

func TestMain(m *testing.M) {
	sandbox.Enter() // the sandbox starts this binary again
	os.Exit(m.Run())
}

func noError(b *testing.B, errs ...error) {
	b.Helper()
	if err := errors.Join(errs...); err != nil {
		b.Fatal(err)
	}
}

// stage is a cluster with a traced film.
type stage struct {
	*harness.Deployment
	b       *testing.B
	dir     string
	video   string
	seconds int // of an excerpt
	wallets [2]harness.Wallet
}

// recording is a recording of the watch page.
type recording struct {
	name        string
	rate        int // frames a second; a divisor of 60
	hasCaptions bool
}

// run makes and traces copies. The recording may be nil.
func (s *stage) run(screen *recording, copies []leak) {
	ctx := s.b.Context()
	var watching errgroup.Group
	for i := range s.wallets {
		watching.Go(func() error { return s.save(ctx, i) })
	}
	if screen != nil {
		watching.Go(func() error { return s.recordScreen(ctx, *screen) })
	}
	noError(s.b, watching.Wait())

	// Each is an excerpt from the middle. One is made while the one before is traced.
	made := make(chan leak, len(copies))
	var making errgroup.Group
	making.Go(func() error {
		defer close(made)
		for _, l := range copies {
			if err := s.copy(ctx, l); err != nil {
				return err
			}
			made <- l
		}
		return nil
	})

	fmt.Printf("%-20s %6s %6s %6s %9s %7s  %s\n", s.b.Name(), "shown", "read", "wrong", "chance", "time", "result")
	if screen != nil {
		s.trace(leak{name: screen.name})
	}
	for l := range made {
		s.trace(l)
	}
	noError(s.b, making.Wait())
}

// newStage publishes the film that write makes, which is two margins longer than its longest excerpt.
func newStage(b *testing.B, write func(ctx context.Context, path string) error, seconds int) *stage {
	s := &stage{Deployment: harness.Deploy(b), b: b, dir: b.TempDir(), seconds: seconds}
	if *keep != "" {
		s.dir = filepath.Join(*keep, filepath.Base(b.Name()))
		noError(b, os.MkdirAll(s.dir, 0o700))
	}

	film, gate := filepath.Join(s.dir, "film.mp4"), filepath.Join(s.dir, "gate.json")
	noError(b, write(b.Context(), film))
	origin, originErr := s.Add("origin-1", netlab.Loopback, model.OriginRole, model.WatcherRole)
	edge, edgeErr := s.Add("edge-1", netlab.Loopback, model.EdgeRole)
	noError(b, originErr, edgeErr)
	origin.Config.Cluster.Profile, edge.Config.Cluster.Profile = "edge", "edge" // gossip tolerates a busy machine
	noError(b, s.Start(b.Context()))
	for i := range s.wallets {
		var err error
		s.wallets[i], err = viewer.NewWallet(strconv.Itoa(i))
		noError(b, err)
	}
	noError(b, os.WriteFile(gate, fmt.Appendf(nil, `{"allow":[%q,%q]}`, s.wallets[0].Address, s.wallets[1].Address), 0o600))
	s.video = s.VideoCommand(b, "upload", film, "--trace", "--gate", gate, "--wait")
	s.VideoCommand(b, "set", s.video, "--viewer-overlay")
	s.VideoCommand(b, "publish", s.video)
	noError(b, origin.Stop())
	s.addViewers(origin)
	noError(b, s.Start(b.Context()))
	return s
}

// addCaptions gives the video the captions of an ASS file.
func (s *stage) addCaptions(path string) {
	converted := filepath.Join(s.dir, "captions.vtt")
	noError(s.b, harness.FFmpeg(s.b.Context(), "-i", path, "-y", converted))
	_, _, err := s.CLI().Run(s.b.Context(), "captions", "add", s.video, converted, "--language", "en")
	noError(s.b, err)

	wait.Eventually(s.b, "the captions are packaged", func(ctx context.Context) error {
		var v model.Video
		err := s.CLI().JSON(ctx, &v, "video", "show", s.video, "--json")
		if err == nil && v.CaptionsPending {
			err = errors.New("they are pending")
		}
		return err
	})
}

// addViewers records the innocent viewers in the database of a stopped origin.
func (s *stage) addViewers(origin *harness.Node) {
	db, err := kv.Open(kv.Config{Dir: filepath.Join(origin.Config.Node.DataDir, "db")})
	noError(s.b, err)
	videos, err := catalog.Open(catalog.Config{}, db)
	noError(s.b, err)
	innocent := make([]model.Wallet, *viewers-len(s.wallets))
	for i := range innocent {
		_, _ = rand.Read(innocent[i][:]) // never returns an error
	}
	noError(s.b, videos.NoteViewers(model.VideoID(s.video), innocent), db.Close())
}

func (s *stage) file(name string) string {
	return filepath.Join(s.dir, strings.NewReplacer(" ", "-", ",", "").Replace(name)+".mp4")
}

// save has a wallet download the largest rendition from the edge, as fast as it gets keys.
func (s *stage) save(ctx context.Context, wallet int) error {
	session := s.AwaitSession(s.b, s.wallets[wallet], s.video)
	file, err := s.Viewer().Save(ctx, session, "720p")
	if err != nil {
		return err
	}
	return os.WriteFile(s.file(strconv.Itoa(wallet)), file, 0o600)
}

// recordScreen has the first wallet play the film on the watch page, and records the whole page.
func (s *stage) recordScreen(ctx context.Context, r recording) error {
	s.AwaitSession(s.b, s.wallets[0], s.video)
	token, err := s.Viewer().Login(ctx, s.Edges[0], s.wallets[0])
	if err != nil {
		return err
	}
	frames := filepath.Join(s.b.TempDir(), "frames")
	node := harness.Program{Path: "node"}.With("LOGIN="+token, fmt.Sprint("RATE=", r.rate), fmt.Sprint("CAPTIONS=", r.hasCaptions))
	if _, _, err := node.Run(ctx, "screen.mjs", s.CA, s.Edges[0], s.video, strconv.Itoa(s.seconds), frames); err != nil {
		return err
	}
	return harness.FFmpeg(ctx, "-f", "concat", "-i", filepath.Join(frames, "list"), "-vf", fmt.Sprint("fps=", r.rate),
		"-c:v", "libx264", "-preset", "superfast", "-crf", "28", "-pix_fmt", "yuv420p", "-y", s.file(r.name))
}

func (s *stage) copy(ctx context.Context, l leak) error {
	excerpt := []string{"-ss", fmt.Sprint(margin + 0.7), "-t", strconv.Itoa(cmp.Or(l.seconds, s.seconds)), "-threads", "1", "-i"}
	inputs := append(slices.Clone(excerpt), s.file("0"))
	if l.ofTwo {
		inputs = slices.Concat(inputs, excerpt, []string{s.file("1")})
	}
	if l.hasWebcam {
		inputs = append(inputs, "-stream_loop", "-1", "-threads", "1", "-i", filepath.Join(*clips, "handheld.mp4"))
	}
	return harness.FFmpeg(ctx, append(inputs, "-filter_complex", l.filters, "-an", "-c:v", "libx264", "-preset", "veryfast",
		"-crf", strconv.Itoa(l.crf), "-threads", "1", "-y", s.file(l.name))...)
}

// lengthOf returns the seconds that a copy plays.
func (s *stage) lengthOf(path string) float64 {
	ffprobe := harness.Program{Path: "ffprobe"}
	out, _, err := ffprobe.Run(s.b.Context(), "-v", "error", "-show_entries", "format=duration", "-of", "csv=p=0", path)
	noError(s.b, err)
	length, err := strconv.ParseFloat(strings.TrimSpace(out), 64)
	noError(s.b, err)
	return length
}

func (s *stage) trace(l leak) {
	var got leaks.Trace
	began := time.Now()
	noError(s.b, s.CLI().JSON(s.b.Context(), &got, "video", "trace", s.video, s.file(l.name), "--json"))
	share := time.Since(began).Seconds() / s.lengthOf(s.file(l.name))

	var named bytes.Buffer
	wrong, chance := "–", "–"
	for _, m := range got.Matches {
		who := slices.IndexFunc(s.wallets[:], func(w harness.Wallet) bool { return strings.EqualFold(w.Address, m.Wallet.String()) })
		if who < 0 || who == 1 && !l.ofTwo {
			s.b.Errorf("%s names the innocent wallet %s", l.name, m.Wallet)
		}
		fmt.Fprintf(&named, "wallet %d ", who+1)
		wrong, chance = strconv.Itoa(m.BitsWrong), fmt.Sprintf("%.0e", m.Chance)
	}
	fmt.Printf("%-20s %6d %6d %6s %9s %7.2f  %s%s\n", l.name, got.BitsShown, got.BitsRead, wrong, chance, share, &named, got.Reason)
	if len(got.Matches) == 0 && !l.isTooShort || got.Viewers != *viewers || share > maxTimeShare {
		s.b.Errorf("%s: %d of %d viewers named in %.2f of its length: %s", l.name, len(got.Matches), got.Viewers, share, got.Detail)
	}
}
