package api_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const aGate = `{"public":true}`

func TestGateThatContradictsTheChainIsRefused(t *testing.T) {
	w := open(t, cluster{faults: []model.GateFault{{At: "/any/0/erc721/contract", Detail: "this is an ERC-20 token"}}})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	for _, tc := range []struct{ method, path, body, field string }{
		{"PUT", "/v1/videos/" + string(v.ID) + "/gate", aGate, "/any/0/erc721/contract"},
		{"POST", "/v1/videos", `{"title":"Another","gate":` + aGate + `}`, "/gate/any/0/erc721/contract"},
	} {
		var problem fault.Problem
		w.want(400, &problem, tc.method, tc.path, tc.body)
		if problem.Field != tc.field || problem.Detail != "this is an ERC-20 token" {
			t.Errorf("%s %s: %+v", tc.method, tc.path, problem)
		}
	}
	w.want(404, nil, "GET", "/v1/videos/"+string(v.ID)+"/gate", "")
	var list struct{ Videos []model.Video }
	if w.want(200, &list, "GET", "/v1/videos", ""); len(list.Videos) != 1 {
		t.Errorf("%d videos, want only the first", len(list.Videos))
	}
}

func TestUnreachableChainOnlyCausesAWarning(t *testing.T) {
	w := open(t, cluster{blind: true})
	var v struct {
		ID       string
		Gate     json.RawMessage
		Warnings []struct{ Field, Detail string }
	}
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film","gate":`+aGate+`}`)
	if string(v.Gate) != aGate || len(v.Warnings) != 1 || v.Warnings[0].Field != "/gate" || !strings.Contains(v.Warnings[0].Detail, "no watcher of chain 1 is reachable") {
		t.Errorf("created: %+v", v)
	}
	var set struct {
		Public   bool
		Warnings []struct{ Field, Detail string }
	}
	w.want(200, &set, "PUT", "/v1/videos/"+v.ID+"/gate", aGate)
	if !set.Public || len(set.Warnings) != 1 || !strings.Contains(set.Warnings[0].Detail, "were not checked") {
		t.Errorf("set: %+v", set)
	}
	if got := w.want(200, nil, "GET", "/v1/videos/"+v.ID+"/gate", ""); strings.TrimSpace(string(got.Bytes)) != aGate {
		t.Errorf("the gate is stored as %s", got.Bytes)
	}
}
