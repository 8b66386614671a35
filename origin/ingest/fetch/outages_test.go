package fetch_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/fetch"
)

// standIn answers for any host, without a network.
type standIn func(w http.ResponseWriter, r *http.Request)

func (s standIn) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	s(w, r)
	resp := w.Result()
	resp.Request = r
	return resp, nil
}

// sendUpTo answers like a server without validators whose connection breaks after some bytes.
func sendUpTo(limit int, file []byte, w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(file))
	body := w.(*httptest.ResponseRecorder).Body
	body.Truncate(min(limit, body.Len()))
}

// outage is a fetch from a server that has passed the check.
type outage struct {
	*fetch.Fetcher
	uploads  uploads
	video    model.Video
	began    time.Time
	requests int
}

func newOutage(t *testing.T, answer func(*outage, http.ResponseWriter, *http.Request)) *outage {
	o := &outage{began: time.Now()}
	o.Fetcher = newFetcher(t, fetch.Config{}, &o.uploads)
	o.UseTransport(standIn(sendFilm))
	from, _, err := o.Check(t.Context(), "https://files.example/film.mp4?"+secret)
	if err != nil {
		t.Fatal(err)
	}

	o.video = model.Video{ID: "film", Supply: model.Supply{Fetch: &from}}
	o.UseTransport(standIn(func(w http.ResponseWriter, r *http.Request) {
		o.requests++
		answer(o, w, r)
	}))
	return o
}

func refuse(w http.ResponseWriter, code int, retryAfter string) {
	w.Header().Set("Retry-After", retryAfter)
	w.WriteHeader(code)
}

func TestAFetchOutlastsOutagesWithinItsLimit(t *testing.T) {
	downFor := func(d time.Duration, code int, retryAfter string) func(*outage, http.ResponseWriter, *http.Request) {
		return func(o *outage, w http.ResponseWriter, r *http.Request) {
			if time.Since(o.began) < d {
				refuse(w, code, retryAfter)
				return
			}
			sendFilm(w, r)
		}
	}
	thenRefuse := func(code int) func(*outage, http.ResponseWriter, *http.Request) {
		return func(o *outage, w http.ResponseWriter, r *http.Request) {
			if o.requests == 2 {
				refuse(w, code, "")
				return
			}
			sendUpTo(108_000, film, w, r)
		}
	}

	for name, c := range map[string]struct {
		answer   func(*outage, http.ResponseWriter, *http.Request)
		requests int
		took     time.Duration
		failure  string
	}{
		"ten minutes down":           {downFor(10*time.Minute, 502, ""), 16, 603 * time.Second, ""},
		"Retry-After in seconds":     {downFor(time.Second, 429, "60"), 2, time.Minute, ""},
		"Retry-After as a date":      {downFor(time.Second, 503, "Sat, 01 Jan 2000 00:05:00 GMT"), 2, 5 * time.Minute, ""},
		"Retry-After over the limit": {downFor(time.Second, 429, "7200"), 1, 0, "asks to wait 2h0m0s"},
		"down for good":              {downFor(time.Hour, 503, "soon"), 35, 1743 * time.Second, "30 minutes at most"},
		"one refusal at 90 %":        {thenRefuse(503), 3, time.Second, ""},
		"the link expires at 90 %":   {thenRefuse(403), 2, 0, "may have expired"},
		"progress between outages": {func(o *outage, w http.ResponseWriter, r *http.Request) {
			if o.requests%2 == 1 {
				refuse(w, 503, "1200")
				return
			}
			sendUpTo(50_000, film, w, r)
		}, 6, time.Hour, ""},
		"answers without progress": {func(_ *outage, w http.ResponseWriter, r *http.Request) {
			sendUpTo(4096, film, w, r)
		}, 36, 1743 * time.Second, "stopped sending after 4096"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o := newOutage(t, c.answer)
				err := o.Supply(t.Context(), o.video)

				if took := time.Since(o.began); o.requests != c.requests || took != c.took {
					t.Errorf("%d requests in %v", o.requests, took)
				}
				if c.failure == "" && (err != nil || !bytes.Equal(o.uploads.got, film)) {
					t.Errorf("%d bytes, %v", len(o.uploads.got), err)
				}
				if c.failure != "" && (fault.KindOf(err) == fault.Unavailable || !strings.Contains(fmt.Sprint(err), c.failure)) {
					t.Errorf("%v, want a final %q", err, c.failure)
				}
			})
		})
	}
}

func TestAWaitingFetchSaysWhyAndCanBeCancelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := newOutage(t, func(_ *outage, w http.ResponseWriter, _ *http.Request) { refuse(w, 429, "60") })
		ctx, cancel := context.WithCancel(t.Context())
		go func() { _ = o.Supply(ctx, o.video) }()

		synctest.Wait()
		const want = "files.example answered 429 Too Many Requests: it asks to wait 1m0s. The origin keeps trying until 00:30 UTC"
		if got := o.Waiting(o.video.ID); got != want {
			t.Errorf("it says %q", got)
		}

		cancel()
		synctest.Wait()
		if got := o.Waiting(o.video.ID); got != "" {
			t.Errorf("after its end it says %q", got)
		}
	})
}

func TestAnotherFileIsNeverAppended(t *testing.T) {
	for name, other := range map[string][]byte{
		"of the same size": bytes.ToUpper(film),
		"a longer one":     append(bytes.Clone(film), 0),
		"a shorter one":    film[:1000],
	} {
		o := newOutage(t, func(o *outage, w http.ResponseWriter, r *http.Request) {
			sendUpTo(70_000, [][]byte{film, other}[o.requests-1], w, r)
		})
		if err := o.Supply(t.Context(), o.video); fault.KindOf(err) != fault.Unavailable || len(o.uploads.got) != 70_000 {
			t.Errorf("%s: %d bytes, %v", name, len(o.uploads.got), err)
		}
	}
}

func TestCookiesLastForOneFetch(t *testing.T) {
	var logins int
	o := newOutage(t, func(_ *outage, w http.ResponseWriter, r *http.Request) {
		switch _, err := r.Cookie("guest"); {
		case err == nil:
			sendUpTo(70_000, film, w, r)
		case r.URL.Path == "/film.mp4":
			logins++
			http.SetCookie(w, &http.Cookie{Name: "guest", Value: "1"})
			http.Redirect(w, r, "/library", http.StatusFound)
		default:
			w.WriteHeader(http.StatusForbidden)
		}
	})
	for want := 1; want <= 2; want++ {
		if err := o.Supply(t.Context(), o.video); err != nil || logins != want {
			t.Errorf("%d logins in %d fetches, %v", logins, want, err)
		}
	}
}

func TestShareLinksAreRewrittenOrGetAdvice(t *testing.T) {
	const drive = "https://drive.usercontent.google.com/download?confirm=t&export=download&id=1a-B_c"
	for link, want := range map[string]string{
		"https://www.dropbox.com/scl/fi/abc/A%20film.mp4?rlkey=k&dl=0": "https://www.dropbox.com/scl/fi/abc/A%20film.mp4?dl=1&rlkey=k",
		"https://dropbox.com/s/abc/film.mp4?raw=1":                     "https://dropbox.com/s/abc/film.mp4?dl=1",
		"https://drive.google.com/file/d/1a-B_c/view?usp=sharing":      drive,
		"https://drive.google.com/file/u/1/d/1a-B_c/view":              drive,
		"https://drive.google.com/uc?export=download&id=1a-B_c":        drive,
		"https://drive.google.com/open?id=1a-B_c&resourcekey=0-k":      drive + "&resourcekey=0-k",
		"https://drive.google.com/drive/folders/1a-B_c":                "https://drive.google.com/drive/folders/1a-B_c",
	} {
		f := newFetcher(t, fetch.Config{}, &uploads{})
		f.UseTransport(standIn(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.String() != want {
				t.Errorf("%s became %s", link, r.URL)
			}
			_, _ = io.WriteString(w, "<!DOCTYPE html><title>Quota exceeded</title>") // with the status 200
		}))
		if _, _, err := f.Check(t.Context(), link); !strings.Contains(fmt.Sprint(err), "one file, not") {
			t.Errorf("%s: %v", link, err)
		}
	}
}

var dispositions = map[string]string{
	`attachment; filename="Le%C3%A7on%203.mp4"`:                          "Leçon 3.mp4",
	"attachment; filename=\"Le\xe7on 3.mp4\"":                            "Leçon 3.mp4",
	`attachment; filename=Leçon 3.mp4; size=12`:                          "Leçon 3.mp4",
	`attachment; filename="Lecon.mp4"; filename*=UTF-8''Le%C3%A7on.mp4`:  "Leçon.mp4",
	`inline;FILENAME*="iso-8859-1'fr'Le%E7on.mp4"`:                       "Leçon.mp4",
	`attachment; filename="=?UTF-8?B?TGXDp29uLm1wNA==?="`:                "Leçon.mp4",
	`filename="100% \"real\"; C++.mp4"; filename="100% real; twice.mp4"`: `100% "real"; C++.mp4`,
	`attachment; filename=""`:                                            "",
}

func TestTheNameComesFromTheServerAndNeverFromAToken(t *testing.T) {
	for disposition, want := range dispositions {
		if got := fetch.FileName(disposition); got != want {
			t.Errorf("%s: %q, want %q", disposition, got, want)
		}
	}

	for _, c := range []struct{ given, final, want string }{
		{"/d/Zq8xSecret", "/files/Knots.mp4", "/files/Knots.mp4"},
		{"/d/Zq8xSecret", "/blobs/other", ""},
		{"/d/a8Fk2Lq9Zx7w.mp4", "/Knots.MOV", "/Knots.MOV"},
		{"/S01E02_1080p.mp4", "/cache/1.mp4", "/S01E02_1080p.mp4"},
		{"/download.php", "/3f2504e0-4f89-11d3-9a0c-0305e82c3301.mp4", ""},
	} {
		if got := fetch.FileName("", &url.URL{Path: c.given}, &url.URL{Path: c.final}); got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func FuzzFileName(f *testing.F) {
	for disposition := range dispositions {
		f.Add(disposition)
	}
	f.Fuzz(func(t *testing.T, disposition string) {
		if name := fetch.FileName(disposition); !utf8.ValidString(name) {
			t.Errorf("%q", name)
		}
	})
}
