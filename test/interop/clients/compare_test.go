package clients

import (
	"slices"
	"testing"
)

func TestMissingMembersAreFound(t *testing.T) {
	const was = `{"id":"video-01","state":"published","size":7,"ok":true,"list":[{"a":"x"}],"gone":null}`
	for is, want := range map[string][]string{
		`{"id":"video-02","state":"published","size":8,"ok":true,"list":[{"a":"x","b":1}],"gone":1,"new":1}`: nil,
		`{"id":"video-02","state":"done","size":8,"ok":true,"list":[{"a":"x"}],"gone":null}`:                 {`/state: was "published", is "done"`},
		`{"id":"video-02","state":"published","size":"8","ok":true,"list":[{"a":"x"}],"gone":null}`:          {`/size: want a number, got 8`},
		`{"id":"video-02","state":"published","size":8,"ok":false,"list":[{}]}`:                              {"/gone is missing", "/list/0/a is missing", "/ok: was true, is false"},
		`{"id":"video-02","state":"published","size":8,"ok":true,"list":[],"gone":null}`:                     {"/list: want a list like the one of 1, got []"},
		`{"id":"video-02","state":"published","size":8,"ok":true,"list":[{"b":1},{"a":"x"}],"gone":null}`:    nil,
		`[]`: {": want an object, got []"},
	} {
		ids := map[string]string{}
		got := Missing([]byte(was), []byte(is), ids)
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", is, got, want)
		}
		if is[0] == '{' && ids["video-01"] != "video-02" {
			t.Errorf("%s: ids %v", is, ids)
		}
	}
}
