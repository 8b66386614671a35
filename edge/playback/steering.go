package playback

import (
	"hash/fnv"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// steeringTTL is how soon, in seconds, a player learns of a change. Until then, a draining
	// edge redirects the player's requests; if the edge dies, the player moves to the next one by
	// itself.
	steeringTTL = 10
	// steeringType is the registered media type (draft-pantos-content-steering, 11.1).
	steeringType = "application/vnd.apple.steering-list"
	// localPathwayID is the pathway of the edge that served the master playlist (RFC 8216bis,
	// 4.4.6.6).
	localPathwayID = "."
	// maxPathways limits the number of other edges in the manifest.
	maxPathways = 8
	// movingTurns is the number of groups in which players move to a better edge.
	movingTurns = 12
)

// steeringManifest is defined in RFC 8216bis, 7.1.
type steeringManifest struct {
	Version  int            `json:"VERSION"`
	TTL      int            `json:"TTL"`
	Reload   string         `json:"RELOAD-URI"`
	Priority []string       `json:"PATHWAY-PRIORITY"`
	Clones   []pathwayClone `json:"PATHWAY-CLONES,omitempty"`
}

// pathwayClone tells a player that another edge has the same playlists at other addresses.
type pathwayClone struct {
	Base    string         `json:"BASE-ID"`
	ID      string         `json:"ID"`
	Replace uriReplacement `json:"URI-REPLACEMENT"`
}

// uriReplacement gives the address of each playlist. It does not use HOST, which cannot contain a
// port.
type uriReplacement struct {
	Variants   map[string]string `json:"PER-VARIANT-URIS"`
	Renditions map[string]string `json:"PER-RENDITION-URIS,omitempty"`
}

// sendSteering tells a player which edge to prefer: this one or, if this one drains, is busy or has the weight 0,
// another.
// All edges use the same pathway ids for each other, so that a player keeps what it has learned.
// Only the local pathway stands for a different edge at each of them.
func (a *answer) sendSteering(t model.Ticket, m *model.Manifest) (outcome string, err error) {
	others := a.Edges.ForSession(a.r.RemoteAddr, string(t))
	if len(others) > maxPathways {
		others = others[:maxPathways]
	}
	path := Prefix + string(t) + "/"
	query := a.r.URL.Query()
	moved := query.Has("moved") // the player's local pathway is another edge
	// Shaka needs an absolute URL.
	here, suffix := a.BaseURL(a.r), "?moved"
	out := steeringManifest{Version: 1, TTL: steeringTTL, Reload: here + path + "steering"}
	if query.Has(listedQuery) {
		out.Reload += "?" + listedQuery
		suffix = "?" + listedQuery + "&moved"
	}
	us, clones := localPathwayID, others
	if moved {
		us, clones, out.Reload = pathwayID(here), append([]string{here}, others...), here+path+"steering"+suffix
	}
	if !query.Has(listedQuery) {
		for _, e := range clones {
			out.Clones = append(out.Clones, pathwayClone{localPathwayID, pathwayID(e), playlistsAt(e+path, a.playlistQuery(m), m)})
		}
	}
	out.Priority = []string{us}
	for _, e := range others {
		out.Priority = append(out.Priority, pathwayID(e))
	}
	if moved {
		out.Priority = append(out.Priority, localPathwayID)
	}
	// After a renewal, the player's pathways have an outdated ticket, so only redirects move it.
	if len(others) > 0 && a.newest(t) == t && (a.Draining() || a.spare() || isTurn(t, time.Now()) && len(a.Edges.Better(a.r.RemoteAddr)) > 0) {
		out.Priority = append(out.Priority[1:], us)
		out.Reload = others[0] + path + "steering" + suffix // that edge decides from now on
	}
	reply.JSONAs(a.w, http.StatusOK, steeringType, out)
	return "ok", nil
}

// Spare is implemented by Edges that know this edge's weight.
type Spare interface {
	// Spare reports whether this edge has the weight 0 while another one takes new viewers.
	Spare() bool
}

func (h *Handler) spare() bool {
	s, ok := h.Edges.(Spare)
	return ok && s.Spare()
}

// isTurn spreads the players that should move to a better edge over the next movingTurns times that they
// ask. If all moved at once, the other edge would be the busy one.
func isTurn(t model.Ticket, now time.Time) bool {
	h := fnv.New32a()
	_, _ = h.Write([]byte(t)) // never fails
	return (int64(h.Sum32())+now.Unix()/steeringTTL)%movingTurns == 0
}

// pathwayID names an edge with the characters that are allowed in an id.
func pathwayID(edge string) string {
	host := strings.TrimPrefix(edge, "https://")
	return strings.Map(func(c rune) rune {
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '.' {
			return c
		}
		return '_'
	}, host)
}

// playlistsAt lists the addresses of a video's playlists below base.
func playlistsAt(base, query string, m *model.Manifest) uriReplacement {
	r := uriReplacement{Variants: map[string]string{}, Renditions: map[string]string{}}
	for _, rc := range m.AllRenditions() {
		to := base + rc.Name + "/index.m3u8" + query
		if m.Live {
			to = base + rc.Name + "/" + hls.SlidingFile
		}
		if rc.Kind == model.AudioRendition {
			r.Renditions[rc.Name] = to
		} else {
			r.Variants[rc.Name] = to
		}
	}
	for _, c := range m.Captions {
		r.Renditions[c.Folder] = base + c.Folder + "/index.m3u8"
	}
	return r
}
