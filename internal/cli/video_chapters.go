package cli

import (
	"context"
	"fmt"
	"io"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/streamgate/streamgate/internal/cli/kit"
	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
)

func videoChaptersCmd(d Deps, api *kit.API) *cobra.Command {
	var dryRun bool
	cmd := &cobra.Command{
		Use: "chapters VIDEO [FILE]", Short: "Print a video's chapters, or set them from a file", Args: cobra.RangeArgs(1, 2),
		Long: `Print a video's chapters, or replace them with those in FILE (- for standard input):

  0:00 Welcome
  1:30 The first knot

FILE may also be a whole description with such a list in it, CSV, WebVTT, SubRip, JSON, or
a chapter file of mkvmerge or ffmpeg. Lines that are left out or changed are reported on
standard error. An empty file removes all chapters.`,
		Example: "  streamgate video chapters hd2k4... > chapters.txt\n  streamgate video chapters hd2k4... description.txt --dry-run\n  streamgate video chapters hd2k4... description.txt",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				return api.With(func(c *client.Client) error { return showChapters(cmd.Context(), d, api, c, args[0]) })
			}
			file, err := openChapters(args[1])
			if err != nil {
				return err
			}
			return api.With(func(c *client.Client) error {
				list, err := file.readFor(cmd.Context(), c, args[0])
				if err == nil && !dryRun {
					_, err = changeVideo(cmd.Context(), c, args[0], map[string]any{"chapters": list.Chapters()})
				}
				if err != nil {
					return err
				}
				if api.JSON {
					return kit.PrintJSON(d.Out, list)
				}
				kit.PrintNotes(d.Err, list.Notes)
				printChapters(d.Out, list.Chapters())
				return nil
			})
		}}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "print what FILE has, and save nothing")
	return cmd
}

func showChapters(ctx context.Context, d Deps, api *kit.API, c *client.Client, id string) error {
	v, err := chaptersAndLength(ctx, c, id)
	if err != nil {
		return err
	}
	if api.JSON {
		return kit.PrintJSON(d.Out, map[string]any{"chapters": append([]model.Chapter{}, v.Chapters...)})
	}
	printChapters(d.Out, v.Chapters)
	return nil
}

// chaptersAndLength gets a video without the list of its segments, which is long.
func chaptersAndLength(ctx context.Context, c *client.Client, id string) (v model.Video, err error) {
	return v, c.Call(ctx, http.MethodGet, client.Path("/v1/videos/%s", id)+"?fields=chapters,manifest.duration", nil, &v)
}

// printChapters prints a list that can be read again.
func printChapters(w io.Writer, chapters []model.Chapter) {
	for _, c := range chapters {
		fmt.Fprintln(w, chapterlist.Clock(c.Start), kit.Printable(c.Title))
	}
}

// chaptersFile is a file in which chapters were found.
type chaptersFile struct {
	name    string
	content []byte
}

// openChapters reads a file, or standard input for -, and rejects one without chapters before any request is made.
func openChapters(name string) (chaptersFile, error) {
	content, err := kit.ReadAtMost(name, chapterlist.MaxBytes+1)
	if err != nil {
		return chaptersFile{}, err
	}
	f := chaptersFile{name, content}
	if _, err := chapterlist.Read(content, 0); err != nil {
		return f, kit.Usage(fmt.Errorf("%s: %w", name, err))
	}
	return f, nil
}

// readFor reads the chapters for a video, whose length decides which of them it can have.
func (f chaptersFile) readFor(ctx context.Context, c *client.Client, id string) (chapterlist.List, error) {
	v, err := chaptersAndLength(ctx, c, id)
	if err != nil {
		return chapterlist.List{}, err
	}
	list, err := chapterlist.Read(f.content, chapterlist.Length(v))
	if err != nil {
		return list, fmt.Errorf("%s: %w", f.name, err)
	}
	return list, nil
}
