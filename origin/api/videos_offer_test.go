package api_test

import (
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestOfferIsCheckedStoredAndRemoved(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	path := "/v1/videos/" + string(v.ID) + "/offer"
	w.want(404, nil, "GET", path, "")
	known := `{"chain":1,"contract":"` + evm.Checksum(wallet) + `"}`
	for body, field := range map[string]string{
		`{}`:                                                                "/url",
		`{"url":"http://yard.example"}`:                                     "/url",
		`{"url":"javascript:alert(1)"}`:                                     "/url",
		`{"url":"https://me:pw@x.example"}`:                                 "/url",
		`{"words":"Courses"}`:                                               "/url",
		`{"url":"https://x.example","words":"two\nlines"}`:                  "/words",
		`{"sales":[{"chain":1,"contract":"0x12"}]}`:                         "/sales/0/contract",
		`{"sales":[` + known + `,` + known + `]}`:                           "/sales/1",
		`{"sales":[{"chain":2,"contract":"` + evm.Checksum(wallet) + `"}]}`: "/sales/0",
	} {
		var problem fault.Problem
		if w.want(400, &problem, "PUT", path, body); problem.Field != field {
			t.Errorf("%s: %+v, want the field %s", body, problem, field)
		}
	}
	var set struct {
		model.Offer
		Warnings []struct{ Field, Detail string }
	}
	w.want(200, &set, "PUT", path, `{"url":"https://yard.example/courses","words":"Courses in 2027","sales":[`+known+`]}`)
	if set.Words != "Courses in 2027" || len(set.Sales) != 1 || len(set.Warnings) != 1 || set.Warnings[0].Field != "/sales/0" {
		t.Errorf("%+v: want a warning that the sale cannot mint", set)
	}
	var read model.Offer
	if w.want(200, &read, "GET", path, ""); read.URL != "https://yard.example/courses" || read.Sales[0].Contract != wallet {
		t.Errorf("%+v", read)
	}
	w.want(204, nil, "DELETE", path, "")
	w.want(404, nil, "GET", path, "")
}

func TestSaleCanBeOfferedBeforeWatchersHaveReadItsBlock(t *testing.T) {
	t.Parallel()
	late := &atomic.Int32{}
	late.Store(2)
	w := open(t, cluster{late: late})
	var v model.Video
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A film"}`)
	w.want(200, nil, "PUT", "/v1/videos/"+string(v.ID)+"/offer", `{"sales":[{"chain":1,"contract":"`+evm.Checksum(wallet)+`"}]}`)
}

func TestSalesAreReadAndPrepared(t *testing.T) {
	w := open(t, cluster{})
	var s struct {
		model.Sale
		Transactions struct{ End struct{ Does string } }
	}
	w.want(200, &s, "GET", "/v1/sales/"+evm.Checksum(wallet)+"?chain=1", "")
	if s.Price != "5" || s.Supply != 3 || s.Transactions.End.Does != "ends" {
		t.Errorf("%+v", s)
	}
	w.want(404, nil, "GET", "/v1/sales/"+evm.Checksum(wallet)+"?chain=2", "")
	w.want(400, nil, "GET", "/v1/sales/"+evm.Checksum(wallet), "")
	w.want(400, nil, "GET", "/v1/sales/x?chain=1", "")
	w.want(200, nil, "POST", "/v1/sales:prepare", `{"chain":1,"pass":"`+evm.Checksum(wallet)+`","creator":"`+evm.Checksum(wallet)+`","number":5}`)
	w.want(400, nil, "POST", "/v1/sales:prepare", `{"chain":1,"number":5}`)
}

func TestEpisodesInheritTheOfferOfTheirSeries(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	w := open(t, cluster{})
	var series model.Series
	var v model.Video
	w.want(201, &series, "POST", "/v1/series", `{"title":"Boats"}`)
	path := "/v1/series/" + string(series.ID) + "/offer"
	w.want(400, nil, "PATCH", path, `{"words":"Courses"}`)
	w.want(400, nil, "PATCH", path, `{"url":"javascript:alert(1)"}`)
	w.want(404, nil, "PATCH", "/v1/series/invented/offer", `{}`)
	w.want(200, nil, "PATCH", path, `{"sales":[{"chain":1,"contract":"`+evm.Checksum(wallet)+`"}]}`)
	w.want(200, nil, "PATCH", path, `{"url":"yard.example","words":"Courses"}`)
	w.want(201, &v, "POST", "/v1/videos", `{"title":"A later lesson","series":"`+string(series.ID)+`"}`)
	var got struct {
		model.Offer
		Inherited []string
	}
	w.want(200, &got, "GET", "/v1/videos/"+string(v.ID)+"/offer", "")
	if got.URL != "https://yard.example" || got.Words != "Courses" || len(got.Sales) != 1 || len(got.Inherited) != 2 {
		t.Errorf("%+v", got)
	}
	w.want(200, nil, "PATCH", path, `{"url":null,"sales":null}`)
	w.want(404, nil, "GET", "/v1/videos/"+string(v.ID)+"/offer", "")
}
