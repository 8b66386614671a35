package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// isAddress reports whether an argument names a file on the web.
func isAddress(arg string) bool {
	scheme, _, found := strings.Cut(strings.ToLower(arg), "://")
	return found && (scheme == "https" || scheme == "http")
}

// fetchRequest is the body of POST /v1/uploads:fetch.
type fetchRequest struct {
	URL          string          `json:"url"`
	Video        string          `json:"video,omitempty"`
	AudioTracks  string          `json:"audio_tracks,omitempty"`
	Title        string          `json:"title,omitempty"`
	Gate         json.RawMessage `json:"gate,omitempty"`
	Listed       bool            `json:"listed,omitempty"`
	AV1          *bool           `json:"av1,omitempty"`
	Trace        bool            `json:"trace,omitempty"`
	KeepPrevious *bool           `json:"keep_previous,omitempty"`
}

// fetch is send for an address.
func (u uploadFlags) fetch(ctx context.Context, d Deps, c *client.Client, address string) (id model.VideoID, err error) {
	in := fetchRequest{URL: address, AudioTracks: u.audioTracks, Title: u.title, Listed: u.listed, Trace: u.trace}
	if u.av1Given {
		in.AV1 = &u.av1
	}
	if u.gate != "" {
		if in.Gate, err = readGate(u.gate); err != nil {
			return "", err
		}
	}
	return fetchFile(ctx, d, c, in)
}

// fetchFile has the origin fetch a file, and waits until it has arrived. It returns the record that has got it.
func fetchFile(ctx context.Context, d Deps, c *client.Client, in fetchRequest) (model.VideoID, error) {
	var made struct {
		ID       model.VideoID
		Warnings []struct{ Detail string }
	}
	if err := c.Call(ctx, http.MethodPost, "/v1/uploads:fetch", in, &made); err != nil {
		if fault.FieldOf(err) == "/url" {
			err = fault.New("internal/cli.fetchFile", fault.KindOf(err), "%s", fault.Detail(err))
		}
		return "", err
	}
	for _, w := range made.Warnings {
		fmt.Fprintln(d.Err, kit.Printable(w.Detail))
	}
	fmt.Fprintf(d.Err, "The origin fetches the file, also if you stop this command. To cancel: streamgate video delete %s\n", made.ID)
	err := showProgressUntil(ctx, c, made.ID, d.Err, func(p progress) bool { return p.Stage != "upload" })
	isHandedOver := in.Video != "" && string(made.ID) != in.Video && fault.KindOf(err) == fault.NotFound
	if isHandedOver { // the record of a short replacement can be gone between two polls
		return made.ID, followReplacement(ctx, c, model.VideoID(in.Video), made.ID, d.Err)
	}
	return made.ID, err
}
