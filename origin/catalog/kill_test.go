package catalog_test

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// writerEnv makes the test binary write to the catalog in the folder that it names. It prints each acknowledged write until it
// is killed.
const writerEnv = "STREAMGATE_CATALOG_WRITER"

func TestMain(m *testing.M) {
	if dir := os.Getenv(writerEnv); dir != "" {
		if err := write(dir); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

func write(dir string) error {
	db, err := kv.Open(kv.Config{Dir: dir, Sync: true})
	if err != nil {
		return err
	}
	c, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		return err
	}
	ctx := context.Background()
	for i := 0; ; i++ {
		name := fmt.Sprintf("w%s-%d", os.Getenv("ROUND"), i)
		v, err := c.Create(ctx, model.Video{ID: model.VideoID(name), State: model.Published})
		if err != nil {
			return err
		}
		if err := c.Append(ctx, catalog.Line{Action: name, Video: v.ID}); err != nil {
			return err
		}
		if err := c.Consume(ctx, strings.ReplaceAll(name, "-", "n")+"padding", time.Now().Add(time.Hour)); err != nil {
			return err
		}
		fmt.Println(name) // acknowledged
	}
}

func TestAcknowledgedWritesSurviveKill9(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	var acknowledged []string
	for round := range 3 {
		cmd := exec.CommandContext(t.Context(), os.Args[0])
		cmd.Env = append(os.Environ(), writerEnv+"="+dir, fmt.Sprintf("ROUND=%d", round))
		cmd.Stderr = os.Stderr
		out, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		lines := bufio.NewScanner(out)
		for n := 0; n < 20 && lines.Scan(); n++ {
			acknowledged = append(acknowledged, lines.Text())
		}
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // reports the kill as an error
	}
	if len(acknowledged) != 60 {
		t.Fatalf("%d writes were acknowledged", len(acknowledged))
	}
	db := database(t, dir)
	defer db.Close()
	c := over(t, catalog.Config{}, db)
	feed := strings.Join(read(t, c.Feed(), 0), "\n")
	for _, name := range acknowledged {
		if _, err := c.Get(t.Context(), model.VideoID(name)); err != nil {
			t.Errorf("video %s: %v", name, err)
		}
		if page, err := c.Lines(t.Context(), catalog.LineQuery{Video: model.VideoID(name)}); err != nil || len(page.Lines) != 1 {
			t.Errorf("audit lines of %s: %+v, %v", name, page.Lines, err)
		}
		if !strings.Contains(feed, `"`+name+`"`) {
			t.Errorf("the feed has no entry for %s", name)
		}
		if err := c.Consume(t.Context(), strings.ReplaceAll(name, "-", "n")+"padding", time.Now().Add(time.Hour)); err == nil {
			t.Errorf("the nonce of %s was accepted again", name)
		}
	}
}
