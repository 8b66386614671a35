package demo

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strconv"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/film"
)

// filmsFolder holds the generated films until they are uploaded.
const filmsFolder = "films"

// episode is a film that is being generated.
type episode struct {
	film.Film
	done   chan struct{} // closed when the fields below are set
	file   string
	poster []byte
	err    error
}

// firstFilms returns the films that are published before the demo is ready.
func (d *demo) firstFilms() []film.Film {
	films := film.Episodes()[:max(1, d.Episodes)]
	if d.Trace {
		films[0].Seconds = tracedSeconds
	}
	return films
}

// tracedSeconds leaves a margin: telling the demo's two wallets apart takes 84 s.
const tracedSeconds = 100

// generate starts to make films, one after another, so that one is transcoded while the next is made.
func (d *demo) generate(ctx context.Context, films []film.Film) (episodes []*episode) {
	for _, f := range films {
		episodes = append(episodes, &episode{Film: f, done: make(chan struct{})})
	}
	d.procs.Go(func() {
		for i, e := range episodes {
			dir := d.path(filmsFolder, strconv.Itoa(i+1))
			if e.err = cmp.Or(ctx.Err(), os.MkdirAll(dir, 0o700)); e.err == nil {
				e.file, e.poster, e.err = e.Write(ctx, dir)
			}
			close(e.done)
		}
	})
	return episodes
}

// publishSeries creates the series with its first episodes. The series has no gate, so
// that the gate of each video can be changed by itself.
func (d *demo) publishSeries(ctx context.Context, c *client.Client, episodes []*episode) error {
	var series struct {
		ID model.SeriesID `json:"id"`
	}
	in := map[string]any{"title": film.SeriesTitle, "description": film.SeriesDescription, "visibility": model.SeriesByEpisodes}
	if err := c.Call(ctx, "POST", "/v1/series", in, &series); err != nil {
		return err
	}
	d.state.Series, d.state.EpisodesLeft = series.ID, cmp.Or(d.Episodes, len(film.Episodes()))
	return d.publishEpisodes(ctx, c, episodes)
}

// completeSeries publishes the episodes that follow once the demo is ready, or that an earlier start did not finish.
func (d *demo) completeSeries() error {
	if d.state.EpisodesLeft <= 0 || d.state.Series == "" || d.Episodes > 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(d.run, readyWithin)
	defer cancel()
	c, err := d.client(d.layout.origin().url())
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	all := film.Episodes()
	return d.publishEpisodes(ctx, c, d.generate(ctx, all[max(0, len(all)-d.state.EpisodesLeft):]))
}

// publishEpisodes adds episodes to the series, which has its videos in the order in which they joined.
func (d *demo) publishEpisodes(ctx context.Context, c *client.Client, episodes []*episode) error {
	if id := d.state.Unfinished; id != "" {
		if err := c.Call(ctx, "DELETE", video{ID: id}.path(), nil, nil); err != nil && fault.KindOf(err) != fault.NotFound {
			return fmt.Errorf("deleting the unfinished episode %s: %w", id, err)
		}
	}
	for _, e := range episodes {
		id, err := d.publishEpisode(ctx, c, e)
		if err == nil {
			err = c.Call(ctx, "PATCH", video{ID: id}.path(), map[string]any{"series": d.state.Series, "listed": true}, nil)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", e.Title, err)
		}
		d.state.Videos, d.state.Unfinished = append(d.state.Videos, video{ID: id}), ""
		d.state.EpisodesLeft--
		if err := d.save(); err != nil {
			return err
		}
	}
	return os.RemoveAll(d.path(filmsFolder))
}

func (d *demo) publishEpisode(ctx context.Context, c *client.Client, e *episode) (model.VideoID, error) {
	select {
	case <-e.done:
	case <-ctx.Done():
		return "", context.Cause(ctx)
	}
	if e.err != nil {
		return "", e.err
	}
	id, err := d.upload(ctx, c, e.file, e.Title+".mov", e.Title)
	if err != nil {
		return "", err
	}
	d.state.Unfinished = id
	if err := d.save(); err != nil {
		return "", err
	}
	var chapters []map[string]any
	for _, ch := range e.Chapters {
		chapters = append(chapters, map[string]any{"start": ch.Start, "title": ch.Title})
	}
	path := video{ID: id}.path()
	if err := c.Call(ctx, "PATCH", path, map[string]any{"description": e.Description, "chapters": chapters}, nil); err != nil {
		return "", err
	}
	if err := c.Send(ctx, "PUT", path+"/poster", "image/jpeg", e.poster, nil); err != nil {
		return "", fmt.Errorf("poster: %w", err)
	}
	return id, d.publish(ctx, c, id)
}
