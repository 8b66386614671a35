package e2e

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestThumbnailIsSharpForTheHolderOrWithTheSitesOption(t *testing.T) {
	demo := own(t)
	noError(t, demo.Creator(t).Call(t.Context(), http.MethodDelete, "/v1/videos/"+demo.Video+"/poster", nil, nil))
	frame := demo.manifest(t).Poster.CID
	video := demo.Edges[0] + "/v1/videos/" + demo.Video
	cookie := "streamgate=" + demo.Login(t, demo.Edges[0], demo.alice)
	await := func(isSharp bool, url string, header ...string) {
		t.Helper()
		wait.Eventually(t, fmt.Sprintf("%s is sharp: %t", url, isSharp), func(context.Context) error {
			status, body := demo.stranger(t, url, header...)
			if named(t, frame, body) != isSharp {
				return fmt.Errorf("status %d, %d bytes", status, len(body))
			}
			return nil
		})
	}

	await(false, video+"/thumbnail.jpg")
	await(true, video+"/thumbnail.jpg", "Cookie", cookie)
	demo.transfer(t, demo.alice, demo.bob)
	await(false, video+"/thumbnail.jpg", "Cookie", cookie)

	for _, isSharp := range []bool{true, false} {
		change := map[string]bool{"sharp_thumbnails": isSharp}
		noError(t, demo.Creator(t).Call(t.Context(), http.MethodPatch, "/v1/site", change, nil))

		await(isSharp, video+"/thumbnail.jpg")
		await(isSharp, demo.Origin+"/ipfs/"+frame+"?format=raw")
		for _, edge := range demo.Edges {
			await(isSharp, edge+"/v1/videos/"+demo.Video+"/poster.jpg")
		}
	}
}
