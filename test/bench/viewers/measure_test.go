package main

import (
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

func TestBufferStallsOnlyWhenItRunsEmpty(t *testing.T) {
	var b buffer
	start := time.Unix(1000, 0)
	for i, step := range []struct {
		at, room time.Duration // in seconds
		stalled  bool
	}{{0, -4, false}, {1, 2, false}, {12, 8, false}, {19, 15, true}, {20, 21, false}} {
		stalled := b.add(start.Add(step.at*time.Second), 6*time.Second)
		if room := b.room().Sub(start); stalled != step.stalled || room != step.room*time.Second {
			t.Errorf("segment %d: stalled %v, room after %v", i, stalled, room)
		}
	}
}

func TestDrainingBuffersAreNotSmooth(t *testing.T) {
	for p, want := range map[playback]bool{{segments: 100, slow: 5}: true, {segments: 100, slow: 6}: false, {segments: 1000, stalls: 1}: false} {
		if p.smooth() != want {
			t.Errorf("%+v: smooth is %v", p, !want)
		}
	}
}

func TestBitrateSelectsTheRenditionWithThatLimit(t *testing.T) {
	for text, want := range map[string]string{"3M": "720p", "856k": "360p", "5.3M": "1080p", "3": "", "9M": "", "NaN": "", "fast": ""} {
		o, got := options{video: 40, segment: 2}, ""
		err := o.bitrate.Set(text)
		if err == nil {
			_, got, err = o.sample()
		}
		if got != want {
			t.Errorf("%s: rendition %q, want %q: %v", text, got, want, err)
		}
	}
}

func TestCommitsAreCountedInTheDatabasesLog(t *testing.T) {
	dir := t.TempDir()
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db"), Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	rows := db.Bucket("rows")
	commit := func(n int) logs {
		for i := range n {
			if err := db.Update(func(t *kv.Txn) error { return t.PutTTL(rows, []byte{byte(i)}, make([]byte, 1000), time.Hour) }); err != nil {
				t.Fatal(err)
			}
		}
		l, err := readLogs(dir)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	before := commit(2)
	if got, whole := commit(3).since(before); !whole || got.commits != 3 || got.appended < 3000 || got.appended > 3300 {
		t.Errorf("three commits of 1,000 bytes: %+v, whole %v", got, whole)
	}
	if _, whole := (logs{}).since(before); whole {
		t.Error("a deleted log went unnoticed")
	}
}
