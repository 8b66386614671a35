package main

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"

	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

var (
	playlistName = regexp.MustCompile(`[\w-]+/index\.m3u8`)
	edgeOnlyTags = regexp.MustCompile(`(?m)^#EXT-X-(KEY|CONTENT-STEERING|IMAGE-STREAM-INF):.*\n`)
)

// prepareFilm publishes a gated film, and serves a copy with nginx. Copying it also fills the edge's cache.
func (b *bench) prepareFilm(ctx context.Context) error {
	file, err := b.NoisyFilm(ctx, "1920x1080", filmSeconds)
	if err != nil {
		return err
	}
	if b.film, err = b.PublishWhole(ctx, file); err != nil {
		return err
	}

	if err := b.whilePublic(ctx, func(s viewer.Session) error { return b.copyFilm(ctx, s) }); err != nil {
		return err
	}
	return b.startNginx(ctx)
}

// whilePublic opens the film to everybody while do runs, which gets a session without a login.
func (b *bench) whilePublic(ctx context.Context, do func(viewer.Session) error) error {
	if err := b.SetGate(ctx, b.film, json.RawMessage(`{"public":true}`)); err != nil {
		return err
	}

	var s viewer.Session
	v := b.ViewerAt(b.Neighbour)
	err := wait.For(ctx, "the film is public", func(ctx context.Context) (err error) {
		s, err = v.Open(ctx, b.Edge.Base, "", string(b.film))
		return err
	})
	if err != nil {
		return err
	}

	if err := do(s); err != nil {
		return err
	}
	return b.SetGate(ctx, b.film, b.Gate())
}

func (b *bench) copyFilm(ctx context.Context, s viewer.Session) error {
	v := b.ViewerAt(b.Neighbour).Patient()
	master, err := v.Fetch(ctx, s.URL(viewer.Master))
	if err != nil {
		return err
	}
	master = edgeOnlyTags.ReplaceAll(master, nil)

	b.mbits = map[int]float64{}
	for _, name := range playlistName.FindAllString(string(master), -1) {
		bytes, err := b.copyRendition(ctx, v, s, name)
		if err != nil {
			return err
		}

		var height int
		if _, err := fmt.Sscanf(name, "%dp/", &height); err == nil {
			b.mbits[height] = 8 * float64(bytes) / 1e6 / filmSeconds
		}
	}
	return b.serve(viewer.Master, master)
}

// copyRendition returns the size of the segments.
func (b *bench) copyRendition(ctx context.Context, v viewer.Client, s viewer.Session, name string) (bytes int, err error) {
	text, err := v.Fetch(ctx, s.URL(name))
	if err != nil {
		return 0, err
	}
	list, err := viewer.ParsePlaylist(name, text)
	if err != nil {
		return 0, err
	}

	for _, segment := range list.Segments {
		plain, err := decrypted(ctx, v, s, segment)
		if err != nil {
			return 0, err
		}
		if err := b.serve(segment.Path, plain); err != nil {
			return 0, err
		}
		bytes += len(plain)
	}

	header, err := v.Fetch(ctx, s.URL(list.Init))
	if err != nil {
		return 0, err
	}
	if err := b.serve(list.Init, header); err != nil {
		return 0, err
	}
	return bytes, b.serve(name, edgeOnlyTags.ReplaceAll(text, nil))
}

func decrypted(ctx context.Context, v viewer.Client, s viewer.Session, segment viewer.Segment) ([]byte, error) {
	key, err := v.Fetch(ctx, s.URL(segment.Key))
	if err != nil {
		return nil, err
	}
	encrypted, err := v.Fetch(ctx, s.URL(segment.Path))
	if err != nil {
		return nil, err
	}
	return segment.Decrypt(encrypted, key)
}
