package server

import (
	"context"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/ticket"
)

// notedPositions returns all that it was told.
type notedPositions []model.Position

func (n *notedPositions) Note(p model.Position)                                      { *n = append(*n, p) }
func (n *notedPositions) Read(context.Context, model.PositionQuery) []model.Position { return *n }

type knownTickets map[model.Ticket]ticket.Claims

func (k knownTickets) Open(t model.Ticket) (ticket.Claims, error) {
	c, known := k[t]
	if !known {
		return c, fault.New("fake", fault.NotFound, "no such session")
	}
	return c, nil
}

// signOuts has one login that was signed out.
type signOuts struct {
	Sessions
	login model.LoginID
}

func (s signOuts) SignedOut(l model.LoginID) bool { return l == s.login }

func TestWhoMayReadAndWritePositions(t *testing.T) {
	ada, later := model.Wallet{7}, time.Now().Add(time.Hour)
	signedOut := model.NewSessionID(model.NewSessionID("").Login())
	tokens, err := signin.NewTokens(secret.Fixed(make([]byte, 32)), time.Hour, func(v model.Viewer) (model.SignIn, error) {
		return model.SignIn{Domain: string(v.Signed), AtSite: v.Signed != ""}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	var noted notedPositions
	var manifest *model.Manifest
	s, _ := withSegment(t, func(_ *Config, p *Parts) {
		manifest = p.Facts.(*fakes).video.Manifest
		p.Positions, p.Tokens, p.Sessions = &noted, tokens, signOuts{p.Sessions, signedOut.Login()}
		p.Tickets = knownTickets{
			"ada":        {Wallet: ada, Video: "v", Expires: later, Site: "club.example"},
			"expired":    {Wallet: ada, Video: "v"},
			"signed-out": {Wallet: ada, Video: "v", Expires: later, Session: signedOut},
			"anonymous":  {Video: "v", Expires: later},
		}
	})
	manifest.Duration = time.Minute
	send := func(method, path, body string, headers ...string) *httptest.ResponseRecorder {
		r := httptest.NewRequest(method, "https://edge.example/v1/library/positions"+path, strings.NewReader(body))
		for i := 0; i < len(headers); i += 2 {
			r.Header.Set(headers[i], headers[i+1])
		}
		w := ask(s, r)
		if err := CheckAnswer(method, r.URL.Path, w.Code, w.Header(), w.Body.Bytes()); err != nil {
			t.Error(err)
		}
		return w
	}

	const body = `{"position_seconds":90}`
	for path, want := range map[string]int{"/v": 404, "/v?ticket=expired": 401, "/v?ticket=signed-out": 401,
		"/v?ticket=anonymous": 403, "/other?ticket=ada": 403} {
		if get, put := send("GET", path, "").Code, send("PUT", path, body).Code; get != want || put != want {
			t.Errorf("%s: GET %d, PUT %d, want %d", path, get, put, want)
		}
	}
	for body, want := range map[string]int{body: 204, `{}`: 400, `{"position_seconds":-1}`: 400} {
		if got := send("PUT", "/v?ticket=ada", body).Code; got != want {
			t.Errorf("%s: %d, want %d", body, got, want)
		}
	}
	for site, want := range map[string]bool{"https://club.example": true, "https://other.example": false} {
		w := send("OPTIONS", "/v?ticket=ada", "", "Origin", site, "Access-Control-Request-Method", "PUT",
			"Access-Control-Request-Headers", "content-type,suppress-status")
		if allowed := w.Header().Get("Access-Control-Allow-Origin") == site; allowed != want {
			t.Errorf("%s is allowed: %v", site, allowed)
		}
	}
	for want, viewer := range map[int]model.Viewer{200: {Wallet: ada}, 401: {Wallet: ada, Video: "v"}, 403: {Wallet: ada, Signed: "club.example"}} {
		token, _, err := tokens.Issue(viewer, time.Now())
		if got := send("GET", "", "", "Authorization", "Bearer "+token).Code; err != nil || got != want {
			t.Errorf("the list for %+v: %d, %v; want %d", viewer, got, err, want)
		}
	}
	if got := send("GET", "/v?ticket=ada", "").Body.String(); !strings.Contains(got, `"position_seconds":60,`) {
		t.Errorf("want the end of the video, got %s", got)
	}

	manifest.Live = true
	send("PUT", "/v?ticket=ada", body)
	if len(noted) != 1 || noted[0].Wallet != ada {
		t.Errorf("noted %+v", noted)
	}
}
