package client

import (
	"net/http"
	"regexp"
	"strings"
	"sync"
)

// reads remembers the ETag of each record that was read, until the next write to it. Nil remembers nothing.
type reads struct {
	etags sync.Map // by recordOf
}

var videoPath = regexp.MustCompile(`^/v1/videos/[^/:]+`)

// recordOf names the record that a request is about. All routes below a video share its ETag.
func recordOf(req *http.Request) string {
	if video := videoPath.FindString(req.URL.Path); video != "" {
		return video
	}
	return req.URL.Path
}

func (r *reads) remember(req *http.Request, resp *http.Response) {
	tag := resp.Header.Get("ETag")
	isRecord := strings.HasSuffix(resp.Header.Get("Content-Type"), "json") // a file has the ETag of its bytes
	if r != nil && req.Method == http.MethodGet && tag != "" && isRecord {
		r.etags.Store(recordOf(req), tag)
	}
}

func (r *reads) addCondition(req *http.Request) {
	if r == nil || req.Method == http.MethodGet {
		return
	}
	if tag, wasRead := r.etags.LoadAndDelete(recordOf(req)); wasRead {
		req.Header.Set("If-Match", tag.(string))
	}
}
