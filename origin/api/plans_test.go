package api_test

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
)

const (
	laxCrewGate = `{"erc721":{"chain":1,"contract":"` + crew + `"}}`
	crewGate    = `{"erc5643":{"chain":1,"contract":"` + crew + `"}}`
	courseGate  = `{"erc721":{"chain":1,"contract":"` + cloned + `"}}`
)

func parseGate(raw json.RawMessage) (model.Gate, error) {
	return gate.Parse(raw, gate.Known{Chains: map[model.ChainID]uint64{1: 0}})
}

// lesson publishes a video for the crew's pass.
func (w *origin) lesson(id model.VideoID) {
	_, err := w.catalog.Create(w.t.Context(), model.Video{ID: id, Title: "Knots", Creator: "admin", Gate: json.RawMessage(crewGate),
		State: model.Published, Publish: true, Manifest: &model.Manifest{}})
	must(w.t, err)
}

func (w *origin) price(terms string) (id string) {
	var sale struct{ ID string }
	w.want(200, &sale, "POST", crewPath+"/card_sales", terms)
	return sale.ID
}

func (w *origin) wantPlans(video string, want ...string) {
	w.t.Helper()
	var offer model.Offer
	w.want(200, &offer, "GET", "/v1/videos/"+video+"/offer", "")

	var got []string
	for _, p := range offer.Plans {
		got = append(got, p.URL+p.Words)
	}
	if !slices.Equal(got, want) {
		w.t.Errorf("plans %q, want %q", got, want)
	}
}

func TestLinksAndPricesAreOfferedTogetherAtTodaysAddress(t *testing.T) {
	const buy = "https://localhost/buy?sale="
	w := open(t, cluster{})
	w.connect(liveKey)
	w.lesson("knots")
	w.want(200, nil, "PATCH", crewPath+"/offer", `{"url":"https://shop.example"}`)
	yearly, monthly := w.price(`{"price":"90 EUR","every":"year"}`), w.price(`{"price":"9 EUR","every":"month"}`)
	w.wantPlans("knots", "https://shop.example", buy+monthly, buy+yearly)

	// Release 0.5 stored this, and the origin has since been renamed.
	w.want(200, nil, "PATCH", crewPath+"/offer", `{"url":"https://old.example/buy?sale=`+yearly+`","words":"Join for 90 EUR a year"}`)
	w.wantPlans("knots", buy+monthly, buy+yearly)
	w.wantProblem(200, buy+monthly, "GET", crewPath+"/offer", "")

	w.want(200, nil, "PATCH", crewPath+"/offer", `{"url":""}`)
	w.want(200, nil, "PATCH", crewPath+"/offer", `{"words":"Come aboard"}`)
	w.wantPlans("knots", buy+monthly+"Come aboard", buy+yearly)

	asRead := w.want(200, nil, "GET", "/v1/videos/knots/offer", "")
	w.want(200, nil, "PUT", "/v1/videos/knots/offer", string(asRead.Bytes))
	w.want(204, nil, "POST", crewPath+"/card_sales/"+monthly+":end", "")
	w.wantPlans("knots", buy+yearly)
}

func TestANewGateEndsThePlansOfTheOldPassAndSaysSo(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	w.lesson("knots")
	w.lesson("sails")
	sale := w.price(`{"price":"9 EUR"}`)
	fromKnots := `{"sale":"` + sale + `","video":"knots"}`
	w.wantProblem(200, `"video_count":2,"more_videos":1,"sufficient":true`, "POST", "/v1/checkouts:readSale", fromKnots)

	w.wantProblem(200, "for 9 EUR, because it would not let them watch", "PUT", "/v1/videos/knots/gate", courseGate)
	w.want(404, nil, "GET", "/v1/videos/knots/offer", "")
	w.wantProblem(200, `"insufficient":true`, "POST", "/v1/checkouts:readSale", fromKnots)
	w.wantProblem(200, "would not let them watch", "GET", w.offerWithForeignSale("sails"), "")
}

func TestNewGatesOnAManagedPassHaveThreeSeats(t *testing.T) {
	w := open(t, cluster{})
	w.wantProblem(201, `"seats_per_token":3`, "POST", "/v1/videos", `{"title":"New","gate":`+laxCrewGate+`}`)

	w.lesson("knots") // its gate has no limit
	for _, step := range []struct {
		gate  string
		seats int
	}{
		{laxCrewGate, 0},
		{`{"public":true}`, 0},
		{laxCrewGate, 3},
		{laxCrewGate, 3}, // a script sets it again
		{`{"seats_per_token":5,` + laxCrewGate[1:], 5},
		{`{"seats_per_token":0,` + laxCrewGate[1:], 0},
		{laxCrewGate, 0},
	} {
		var stored struct {
			Seats int `json:"seats_per_token"`
		}
		if w.want(200, &stored, "PUT", "/v1/videos/knots/gate", step.gate); stored.Seats != step.seats {
			t.Errorf("%s has %d seats, want %d", step.gate, stored.Seats, step.seats)
		}
	}
}

func (w *origin) offerWithForeignSale(video string) (path string) {
	path = "/v1/videos/" + video + "/offer"
	w.want(200, nil, "PUT", path, fmt.Sprintf(`{"sales":[{"chain":1,"contract":%q}]}`, wallet))
	return path
}

func TestAPassSellsOnlyWhileItHasAPlayableOrScheduledVideo(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	buyers := 0
	want := func(sale, videos string, status int) {
		t.Helper()
		var page struct {
			Videos string
			Prices []struct{ Sale string }
		}
		w.want(200, &page, "POST", "/v1/checkouts:readSale", `{"sale":"`+sale+`"}`)
		if page.Videos != videos || (len(page.Prices) == 1) != (status == 200) {
			t.Errorf("%+v, want videos %q", page, videos)
		}
		buyers++
		w.want(status, nil, "POST", "/v1/checkouts", fmt.Sprintf(`{"sale":%q,"wallet":"0x77%038d"}`, sale, buyers))
	}

	sale := w.price(`{"price":"49 EUR"}`)
	want(sale, "gone", 409)
	for _, id := range []model.VideoID{"knots", "sails"} {
		w.lesson(id)
		want(sale, "", 200)
		must(t, w.catalog.Delete(t.Context(), id, 0))
		want(sale, "gone", 409)
	}
	w.wantProblem(200, `"videos":"gone"`, "GET", crewPath+"/card_sales", "")

	nextSeason := w.price(`{"price":"59 EUR"}`)
	want(nextSeason, "gone", 409)
	w.want(204, nil, "POST", crewPath+"/card_sales/"+sale+":end", "")
	w.schedule()
	want(nextSeason, "none_yet", 200)
}

// schedule puts the prices of the crew's pass on sale.
func (w *origin) schedule() {
	_, err := w.catalog.Create(w.t.Context(), model.Video{ID: model.VideoID(rand.Text()), Title: "Soon", Creator: "admin",
		Gate: json.RawMessage(laxCrewGate), State: model.Created, PublishAt: time.Now().AddDate(1, 0, 0)})
	must(w.t, err)
}

func TestALossNamesTheBundleThatWillStopSelling(t *testing.T) {
	w := open(t, cluster{})
	w.connect(liveKey)
	sale := w.price(`{"price":"80 EUR"}`)
	for _, id := range []model.SeriesID{"knots", "sails"} {
		_, err := w.catalog.PutSeries(t.Context(), model.Series{ID: id, Gate: json.RawMessage(laxCrewGate)})
		must(t, err)
		paid := model.Video{ID: model.VideoID(id), Title: "Lesson", Creator: "admin", Series: id, Gate: json.RawMessage(laxCrewGate),
			State: model.Published, Publish: true, Manifest: &model.Manifest{}}
		free := paid
		free.ID, free.Free, free.Gate = paid.ID+"-free", true, json.RawMessage(model.PublicGate)
		for _, v := range []model.Video{paid, free} {
			_, err = w.catalog.Create(t.Context(), v)
			must(t, err)
		}
	}

	const named, none = `"prices":[{"price":"80 EUR"}],"chain_sales":0,"renewing":0,"bundle":true`, `"emptied_passes":[]`
	for change, want := range map[string]string{
		`{"action":"delete","videos":["sails"]}`:                             named,
		`{"action":"unpublish","series":"sails"}`:                            none, // without its free lesson, it is a draft
		`{"action":"set_gate","videos":["sails"],"gate":{"public":true}}`:    named,
		`{"action":"set_gate","videos":["sails"],"gate":` + courseGate + `}`: named,
		`{"action":"set_gate","series":"sails","gate":` + courseGate + `}`:   none,
		`{"action":"delete","videos":["sails-free"]}`:                        none,
		`{"action":"delete","series":"sails"}`:                               none,
	} {
		w.wantProblem(200, want, "POST", "/v1/videos:countLoss", change)
	}

	must(t, w.catalog.Delete(t.Context(), "sails", 0))
	w.want(409, nil, "POST", "/v1/checkouts", `{"sale":"`+sale+`","wallet":"`+ada+`"}`)
}
