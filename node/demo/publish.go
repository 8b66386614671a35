package demo

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

// publishAll publishes every file through the public API, as a creator would.
func (d *demo) publishAll(ctx context.Context) ([]model.VideoID, error) {
	c, err := d.client(d.layout.origin().url())
	if err != nil {
		return nil, err
	}
	defer c.CloseIdle()
	var videos []model.VideoID
	for _, file := range d.Files {
		id, err := d.publish(ctx, c, file)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		videos = append(videos, id)
	}
	return videos, nil
}

// publish uploads a file, gates it, and waits until every edge has the video.
func (d *demo) publish(ctx context.Context, c *client.Client, file string) (model.VideoID, error) {
	d.say("uploading " + filepath.Base(file))
	id, err := c.Upload(ctx, file, map[string]string{"filename": title.FileName(file), "title": title.FromFile(file)}, nil)
	if err != nil {
		return "", err
	}
	rule := gateFor(d.contract)
	if err := c.Call(ctx, "PUT", "/v1/videos/"+string(id)+"/gate", rule, nil); err != nil {
		return "", fmt.Errorf("gate: %w", err)
	}
	if err := c.Call(ctx, "POST", "/v1/videos/"+string(id)+":publish", nil, nil); err != nil {
		return "", fmt.Errorf("publish: %w", err)
	}
	d.say("transcoding")
	if err := waitPublished(ctx, c, id); err != nil {
		return "", err
	}
	for _, p := range d.layout.edges() {
		if err := d.waitVisible(ctx, p, id); err != nil {
			return "", err
		}
	}
	d.say("published video " + string(id))
	return id, d.register(ctx, c, id, rule)
}

// waitPublished waits until the origin has transcoded and published a video.
func waitPublished(ctx context.Context, c *client.Client, id model.VideoID) error {
	return poll(ctx, func() (bool, error) {
		var p struct {
			State  model.VideoState `json:"state"`
			Reason string           `json:"reason"`
		}
		if err := c.Call(ctx, "GET", "/v1/videos/"+string(id)+"/progress", nil, &p); err != nil {
			return false, err
		}
		if p.State == model.Failed {
			return false, fmt.Errorf("video %s was rejected: %s", id, p.Reason)
		}
		return p.State == model.Published, nil
	})
}

// waitVisible waits until an edge knows a video.
func (d *demo) waitVisible(ctx context.Context, edge process, id model.VideoID) error {
	c, err := d.client(edge.url())
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	err = poll(ctx, func() (bool, error) { return c.Call(ctx, "GET", "/v1/videos/"+string(id), nil, nil) == nil, nil })
	if err != nil {
		return fmt.Errorf("%s does not have video %s: %w", edge.name, id, err)
	}
	return nil
}

// register writes the content root and the gate's hash to the VideoRegistry.
func (d *demo) register(ctx context.Context, c *client.Client, id model.VideoID, rule json.RawMessage) error {
	var v struct {
		Manifest *struct {
			Root string `json:"root"`
		} `json:"manifest"`
	}
	if err := c.Call(ctx, "GET", "/v1/videos/"+string(id), nil, &v); err != nil {
		return err
	}
	if v.Manifest == nil {
		return fmt.Errorf("video %s is published without a manifest", id)
	}
	hash, err := gate.Hash(rule)
	if err != nil {
		return err
	}
	return d.operator.RegisterVideo(ctx, d.registry, id, v.Manifest.Root, hash)
}
