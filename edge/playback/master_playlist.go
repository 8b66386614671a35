package playback

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"net/http"
	"path"
	"strings"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/net/webfile"
)

// The packaged master playlist names the files of one edge only. Players that support content
// steering get one that also lists the other edges, as pathways (RFC 8216bis, 4.4.6.6). Steering
// manifests could name the edges as pathway clones instead, but Shaka and video.js either do not
// support clones, or replace the host without its port.
const (
	// browserAgent is in the User-Agent of all browsers. Other players open every playlist that
	// they find, so they must not get the same one from several edges.
	browserAgent = "Mozilla/"
	// aloneQuery requests a playlist without other edges. The watch page uses it, because it
	// chooses the edge of each request itself.
	aloneQuery = "alone"
	// backupQuery requests pathways without steering. With steering, video.js tries no other edge
	// when the edge that serves the steering manifest is down.
	backupQuery = "backup"
	// listedQuery tells the steering endpoint that the player has the pathways.
	listedQuery = "listed"
	// maxListed is how many other edges the playlist names. Each adds some hundred bytes a
	// rendition.
	maxListed = 3

	steeringTag  = "#EXT-X-CONTENT-STEERING:"
	mediaTag     = "#EXT-X-MEDIA:"
	variantTag   = "#EXT-X-STREAM-INF:"
	localPathway = `PATHWAY-ID="` + localPathwayID + `"`
	noCaptions   = ",CLOSED-CAPTIONS=NONE"
)

// withoutCaptions declares for each variant that its video has no embedded closed captions.
// Otherwise, Apple's players offer some.
func withoutCaptions(master []byte) []byte {
	var out bytes.Buffer
	for line := range strings.Lines(string(master)) {
		if strings.HasPrefix(line, variantTag) && !strings.Contains(line, ",CLOSED-CAPTIONS=") {
			line = strings.TrimRight(line, "\r\n") + noCaptions + "\n"
		}
		out.WriteString(line)
	}
	return out.Bytes()
}

// wantsPathways reports whether a request for the master playlist comes from a player that can
// choose among edges.
func wantsPathways(r *http.Request) bool {
	q := r.URL.RawQuery
	return q == backupQuery || q != aloneQuery && q != partsQuery && strings.Contains(r.UserAgent(), browserAgent)
}

// withPathways adds pathways for the other edges, where the viewer's ticket is also valid.
func (a *answer) withPathways(master *reply.File) *reply.File {
	folder, _ := path.Split(a.r.URL.Path)
	edges := a.Edges.ForSession(a.r.RemoteAddr, strings.Trim(strings.TrimPrefix(folder, Prefix), "/"))
	text := []byte(addPathways(string(master.Plain), folder, edges[:min(len(edges), maxListed)], a.r.URL.RawQuery != backupQuery))
	sum := fnv.New64a()
	_, _ = sum.Write(text) // never fails
	// Not compressed: it contains the ticket, so it differs for each viewer.
	return &reply.File{File: webfile.File{ContentType: playlistType, ETag: fmt.Sprintf("%s-%x", master.ETag, sum.Sum64()), Plain: text}}
}

// addPathways repeats each variant of a master playlist for each edge, with groups of audio and
// captions of its own.
func addPathways(master, folder string, edges []string, steered bool) string {
	var header, media, variants strings.Builder
	for line := range strings.Lines(master) {
		switch {
		case strings.HasPrefix(line, steeringTag) && !steered:
		case strings.HasPrefix(line, steeringTag):
			header.WriteString(strings.Replace(line, `SERVER-URI="steering"`, `SERVER-URI="steering?`+listedQuery+`"`, 1))
		case strings.HasPrefix(line, mediaTag):
			media.WriteString(line)
		case strings.HasPrefix(line, variantTag) || !strings.HasPrefix(line, "#"):
			variants.WriteString(line)
		default:
			header.WriteString(line)
		}
	}
	out := header.String() + media.String()
	for _, e := range edges {
		for line := range strings.Lines(media.String()) {
			line = strings.Replace(line, `GROUP-ID="`, `GROUP-ID="`+pathwayID(e)+`-`, 1)
			out += strings.Replace(line, `,URI="`, `,URI="`+e+folder, 1)
		}
	}
	out += variants.String()
	for _, e := range edges {
		for line := range strings.Lines(variants.String()) {
			if !strings.HasPrefix(line, "#") {
				out += e + folder + line
				continue
			}
			line = strings.Replace(line, localPathway, `PATHWAY-ID="`+pathwayID(e)+`"`, 1)
			for _, group := range []string{`,AUDIO="`, `,SUBTITLES="`} {
				line = strings.Replace(line, group, group+pathwayID(e)+`-`, 1)
			}
			out += line
		}
	}
	return out
}
