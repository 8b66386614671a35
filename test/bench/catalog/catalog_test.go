package catalog

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/machine"
	"github.com/streamgate/streamgate/test/bench/stats"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

var (
	videos = flag.Int("videos", 100_000, "videos of the origin")
	calls  = flag.Int("calls", 500, "repetitions of each operation")
)

// operations are what is measured, in the order of the table.
var operations = []string{"a page of 50 videos, newest first", "a page of 50 videos by title", "search for two words", "publish a video", "content key for an edge"}

// ask performs an operation for the nth time.
type ask func(ctx context.Context, n int) error

// BenchmarkCatalog prints two tables. It runs once, with -benchtime 1x.
func BenchmarkCatalog(b *testing.B) {
	l := newLibrary(*videos)
	server := pgtest.Start(b)
	s := newSite(b)
	shared, plain := server.Database(b), server.Database(b)
	began := time.Now()
	step := func(what string, err error) {
		if err != nil {
			b.Fatal(err)
		}
		fmt.Fprintf(os.Stderr, "catalog: %s after %v\n", what, time.Since(began).Round(time.Second))
	}
	step("embedded origin filled", l.fill(b.Context(), s.Path("embedded"), s.master))
	step("PostgreSQL filled", l.share(b.Context(), s.Path("embedded"), shared, s.Path("content")))
	vacuum(b, connect(b, shared))
	db := l.plain(b, plain)
	step("tables for plain SQL filled", nil)
	fmt.Printf("%s, %d videos, load average %.1f\n\n", time.Now().UTC().Format("2006-01-02 15:04"), l.videos, machine.Load())

	var columns [][]time.Duration // p50 and p95 of each operation
	var starts []string
	for _, o := range []struct{ name, database string }{{"embedded", ""}, {"shared", shared}} {
		took, creator := s.start(b, o.name, o.database)
		starts = append(starts, fmt.Sprintf("%.1f s", took.Seconds()))
		must(b, search(b.Context(), creator))
		columns = append(columns, measure(b, l, s.asks(creator, l)))
		if err := s.origin.Stop(); err != nil {
			b.Fatal(err)
		}
	}
	columns = append(columns, measure(b, l, sql(db, l)))
	fmt.Println("| ms, p50 / p95 | embedded | PostgreSQL | plain SQL |\n|---|---|---|---|")
	for i, q := range operations {
		fmt.Printf("| %s |", q)
		for _, c := range columns {
			fmt.Printf(" %.1f / %.1f |", stats.Millis(c[2*i]), stats.Millis(c[2*i+1]))
		}
		fmt.Println()
	}
	fmt.Printf("| start of the origin | %s | – |\n", strings.Join(starts, " | "))
	s.printTakeover(b, l, server, shared)
}

// search returns when an origin has indexed its texts, which is the last step of its start.
func search(ctx context.Context, creator *client.Client) error {
	return creator.Call(ctx, "GET", "/v1/videos?q=anything", nil, nil)
}

func measure(b *testing.B, l *library, all []ask) (out []time.Duration) {
	b.Helper()
	for i, ask := range all {
		took := make([]time.Duration, *calls)
		for n := range took {
			began := time.Now()
			if err := ask(b.Context(), n); err != nil {
				b.Fatalf("%s: %v", operations[i], err)
			}
			took[n] = time.Since(began)
		}
		slices.Sort(took)
		out = append(out, took[len(took)/2], took[len(took)*95/100])
	}
	return out
}

// waiting returns the nth video that waits to be published.
func (l *library) waiting(n int) model.VideoID { return id((n*20 + 7) % l.videos) }

func (l *library) any() model.VideoID {
	for {
		if n := l.random.IntN(l.videos); !waits(n) {
			return id(n)
		}
	}
}

// asks returns the operations as calls of an origin's API.
func (s *site) asks(creator *client.Client, l *library) []ask {
	pages := func(order string) ask {
		next := ""
		return func(ctx context.Context, _ int) error {
			var page struct {
				Videos []model.Video `json:"videos"`
				Next   string        `json:"next_page_token"`
			}
			err := creator.Call(ctx, "GET", "/v1/videos?page_size=50&order="+order+"&page_token="+url.QueryEscape(next), nil, &page)
			if err == nil && len(page.Videos) == 0 {
				err = errors.New("a page has no videos")
			}
			next = page.Next // empty on the last page: the next one is the first
			return err
		}
	}
	return []ask{pages("newest"), pages("title"),
		func(ctx context.Context, _ int) error {
			return creator.Call(ctx, "GET", "/v1/videos?page_size=50&q="+url.QueryEscape(l.text(2)), nil, nil)
		},
		func(ctx context.Context, n int) error {
			return creator.Call(ctx, "POST", "/v1/videos/"+string(l.waiting(n))+":publish", nil, nil)
		},
		func(ctx context.Context, _ int) error { return s.key(ctx, l.any()) },
	}
}

// sql returns the same operations on tables designed for them.
func sql(db *pgx.Conn, l *library) []ask {
	read := func(ctx context.Context, query string, args ...any) (last []any, err error) {
		rows, err := db.Query(ctx, query, args...)
		if err != nil {
			return nil, err
		}
		defer rows.Close()
		for rows.Next() {
			if last, err = rows.Values(); err != nil {
				return nil, err
			}
		}
		return last, rows.Err()
	}
	const columns = `SELECT created_at, id, title, description, creator, state, gate, version FROM video `
	first := []any{time.Now().Add(time.Hour), "", ""}
	newest, title := first, first
	// next returns the last row of a page, or the first place after the last page.
	next := func(last []any) []any {
		if last == nil {
			return first
		}
		return last
	}
	return []ask{
		func(ctx context.Context, _ int) error {
			last, err := read(ctx, columns+`WHERE (created_at, id) < ($1, $2) ORDER BY created_at DESC, id DESC LIMIT 50`, newest[0], newest[1])
			newest = next(last)
			return err
		},
		func(ctx context.Context, _ int) error {
			last, err := read(ctx, columns+`WHERE (title, id) > ($1, $2) ORDER BY title, id LIMIT 50`, title[2], title[1])
			title = next(last)
			return err
		},
		func(ctx context.Context, _ int) error {
			_, err := read(ctx, columns+`WHERE to_tsvector('simple', title || ' ' || description) @@ plainto_tsquery('simple', $1) ORDER BY created_at DESC LIMIT 50`, l.text(2))
			return err
		},
		func(ctx context.Context, n int) error {
			_, err := db.Exec(ctx, `UPDATE video SET state = 'published', version = version + 1 WHERE id = $1`, string(l.waiting(n)))
			return err
		},
		func(ctx context.Context, _ int) error {
			video := string(l.any())
			if _, err := db.Exec(ctx, `INSERT INTO audit (video, at) VALUES ($1, now())`, video); err != nil {
				return err
			}
			_, err := read(ctx, `SELECT key FROM content_key WHERE video = $1 AND n = 0`, video)
			return err
		},
	}
}
