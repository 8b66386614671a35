package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// school is a demo with unlisted videos behind managed passes.
type school struct {
	*site
	t   *testing.T
	ids map[string]string // of the videos, by title
}

func (s *school) call(method, path string, in, out any) {
	s.t.Helper()
	if err := s.Creator(s.t).Call(s.t.Context(), method, path, in, out); err != nil {
		s.t.Fatal(err)
	}
}

func (s *school) rule(kind, pass string) string {
	return fmt.Sprintf(`{%q:{"chain":%d,"contract":%q}}`, kind, s.ChainID, pass)
}

func (s *school) publish(title, gate string) string {
	id, err := s.Publish(s.t.Context(), harness.TinyFilm(s.t), title, json.RawMessage(gate))
	if err != nil {
		s.t.Fatal(err)
	}
	s.ids[title] = string(id)
	return string(id)
}

// awaitLibrary waits until a library has the wanted passes and courses, and checks that it names no other video.
func (s *school) awaitLibrary(token string, want ...string) (body string) {
	s.t.Helper()
	wait.Eventually(s.t, fmt.Sprintf("the library is %q", want), func(ctx context.Context) error {
		var raw json.RawMessage
		if err := s.Viewer().Call(ctx, http.MethodGet, s.Edges[0]+"/v1/library", token, nil, http.StatusOK, &raw); err != nil {
			return err
		}
		var library struct {
			Passes []struct {
				Name  string
				Ended bool
			}
			Courses []struct {
				Title  string
				Videos []struct{ Title string }
			}
			Partial bool
		}
		if err := json.Unmarshal(raw, &library); err != nil {
			return err
		}
		var got []string
		for _, p := range library.Passes {
			got = append(got, p.Name+map[bool]string{true: " (ended)"}[p.Ended])
		}
		for _, c := range library.Courses {
			for _, v := range c.Videos {
				got = append(got, c.Title+": "+v.Title)
			}
		}
		body = string(raw)
		if library.Partial || !slices.Equal(got, want) {
			return fmt.Errorf("it is %s", raw)
		}
		return nil
	})
	for title, id := range s.ids {
		if strings.Contains(body, id) && !slices.ContainsFunc(want, func(line string) bool { return strings.HasSuffix(line, ": "+title) }) {
			s.t.Errorf("the library names %q: %s", title, body)
		}
	}
	return body
}

// claim gives a pass through a link, and returns a function that reads the titles on the link's page.
func (s *school) claim(pass, wallet string, seconds int) (token string, titles func() []string) {
	var link struct {
		URL   string
		Token string `json:"token_id"`
	}
	s.call(http.MethodPost, "/v1/passes/"+pass+"/claim_links", map[string]any{"order_id": wallet, "lasts_seconds": seconds}, &link)
	_, secret, _ := strings.Cut(link.URL, "#")
	if err := s.Claim(s.t, link.URL, wallet); err != nil {
		s.t.Fatal(err)
	}
	return link.Token, func() (out []string) {
		var page struct{ Videos []struct{ Title string } }
		s.call(http.MethodPost, "/v1/claims:read", map[string]string{"secret": secret}, &page)
		for _, v := range page.Videos {
			out = append(out, v.Title)
		}
		return out
	}
}

func TestLibraryHasOnlyWhatAManagedPassOpensNow(t *testing.T) {
	tier.Slow(t)
	s := &school{site: newSite(t, harness.Demo(t)), t: t, ids: map[string]string{}}
	course, monthly := s.Passes(t, "create", "Course"), s.Passes(t, "create", "Monthly", "--lasts", "720h")
	holder, member, invited := harness.NewPasskey(), harness.NewPasskey(), harness.NewPasskey()
	hasCourse, isMember := s.rule("erc721", course), s.rule("erc5643", monthly)
	isInvited := fmt.Sprintf(`{"allow":[%q,%q,%q]}`, holder.Address, member.Address, invited.Address)
	hasBoth := `{"all":[` + hasCourse + "," + s.rule("erc721", s.Contract) + `]}`

	second, first := s.publish("Second", hasCourse), s.publish("First", `{"any":[`+isInvited+","+hasCourse+`]}`)
	s.publish("Needs two passes", hasBoth)
	s.publish("Only names the passes", `{"any":[`+isInvited+","+hasBoth+","+`{"all":[`+isMember+","+hasCourse+`]}]}`)
	s.publish("For members", isMember)
	var series struct{ ID string }
	s.call(http.MethodPost, "/v1/series", map[string]string{"title": "Private folder", "visibility": "link"}, &series)
	for _, id := range []string{second, first} {
		s.call(http.MethodPatch, "/v1/videos/"+id, map[string]string{"series": series.ID}, nil)
	}
	s.call(http.MethodPatch, "/v1/series/"+series.ID, map[string]any{"videos": []string{first, second}}, nil)
	s.AwaitPasses(t, "(?s)done.*done", "list")

	token, holdersLink := s.claim(course, holder.Address, 0)
	login := s.LoginAs(t, s.Edges[0], holder)
	body := s.awaitLibrary(login, "Course", "Course: First", "Course: Second")
	if strings.Contains(body, series.ID) || strings.Contains(body, "Private folder") {
		t.Errorf("the library names a series that is only found by its link: %s", body)
	}
	wait.Eventually(t, "the link's page has the course", func(context.Context) error {
		if got := holdersLink(); !slices.Equal(got, []string{"First", "Second"}) {
			return fmt.Errorf("it has %q", got)
		}
		return nil
	})
	s.call(http.MethodPatch, "/v1/series/"+series.ID, map[string]string{"title": "Yoga", "visibility": "episodes"}, nil)
	if body := s.awaitLibrary(login, "Course", "Yoga: First", "Yoga: Second"); !strings.Contains(body, series.ID) {
		t.Errorf("the library does not lead to the series: %s", body)
	}

	// A stranger.
	if err := s.Viewer().Call(t.Context(), http.MethodGet, s.Edges[0]+"/v1/library", "", nil, http.StatusUnauthorized, nil); err != nil {
		t.Error(err)
	}
	s.awaitLibrary(s.LoginAs(t, s.Edges[0], invited))

	// Another site.
	const site = "https://blog.example"
	s.call(http.MethodPut, "/v1/videos/"+first+"/sites", map[string]any{"sites": []string{site}}, nil)
	atSite := s.loginAtSite(site, first, holder)
	if err := s.Viewer().Call(t.Context(), http.MethodGet, s.Edges[0]+"/v1/library", atSite, nil, http.StatusForbidden, nil); err != nil {
		t.Error(err)
	}

	// A member whose pass has ended.
	membership, link := s.claim(monthly, member.Address, 1)
	membersLogin := s.LoginAs(t, s.Edges[0], member)
	if body := s.awaitLibrary(membersLogin, "Monthly (ended)"); !strings.Contains(body, `"ends_at"`) {
		t.Errorf("the pass has no date: %s", body)
	}
	wait.Eventually(t, "the link's page has no video", func(context.Context) error {
		if got := link(); got != nil {
			return fmt.Errorf("it has %q", got)
		}
		return nil
	})
	s.Passes(t, "renew", monthly, membership)
	s.awaitLibrary(membersLogin, "Monthly", "Monthly: For members")

	// A former holder.
	s.Passes(t, "take-back", course, token)
	s.awaitLibrary(login)
	if got := holdersLink(); got != nil {
		t.Errorf("the link's page has %q", got)
	}
}

// fromSite sends requests as a page of a site does.
type fromSite struct {
	origin string
	next   http.RoundTripper
}

func (f fromSite) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set("Origin", f.origin)
	return f.next.RoundTrip(r)
}

// loginAtSite signs in as the player on a site that may show a video.
func (s *school) loginAtSite(site, video string, who harness.Signer) string {
	page := viewer.Client{HTTP: &http.Client{Transport: fromSite{site, s.HTTP().Transport}}}
	var out struct{ Message, Token string }
	wait.Eventually(s.t, "a login at the site", func(ctx context.Context) error {
		in := map[string]any{"address": who.Address, "chain_id": s.ChainID}
		if err := page.Call(ctx, http.MethodPost, s.Edges[0]+"/v1/auth/nonce?video="+video, "", in, http.StatusOK, &out); err != nil {
			return err
		}
		signed := map[string]string{"message": out.Message, "signature": who.Sign(out.Message)}
		return page.Call(ctx, http.MethodPost, s.Edges[0]+"/v1/auth/verify?video="+video, "", signed, http.StatusOK, &out)
	})
	return out.Token
}
