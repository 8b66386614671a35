package trialplay

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	sessionsPath = "/v1/videos/" + string(trialvideo.ID) + "/sessions"
	// cutOffAttempts is how often a segment is requested after the loss, over 1.5 s or more. Load delays the session's
	// actor no more than the handlers, so it does not explain that all of them are served.
	cutOffAttempts = 20
)

// viewer is one play over one protocol.
type viewer struct {
	record
	player *Player
	target model.Node
	over   protocol

	pass string
	edge *connection
}

// session is the answer to an admitted viewer.
type session struct {
	ID    model.SessionID   `json:"session"`
	HLS   string            `json:"hls"`
	Files map[string][]byte `json:"files"`
}

// play goes as far as it can: it skips only the requests that depend on one that failed.
func (v *viewer) play() {
	holder, err := sig.NewKey()
	stranger, other := sig.NewKey()
	if err := errors.Join(err, other); err != nil {
		v.add("begin", "", "wallets for a play", 0, err)
		return
	}
	begun := v.begin(holder.Address())
	defer v.end()
	if begun == nil || !v.connect(begun) {
		return
	}
	defer v.edge.close()
	v.refusal("", http.StatusUnauthorized, admittedGuest)
	if login := v.signIn(stranger); login != "" {
		v.refusal(login, http.StatusForbidden, admittedStranger)
	}
	login := v.signIn(holder)
	if login == "" {
		return
	}
	s, master := v.admission(login)
	if master == nil {
		return
	}
	if files := v.playlists(master); files != nil {
		v.watch(files)
		v.cutOff(files.segments[0])
	}
	v.http("close", "closing the session", func(ctx context.Context) error {
		_, err := v.edge.expect(ctx, http.StatusNoContent, request{method: http.MethodDelete, path: "/v1/sessions/" + url.PathEscape(string(s.ID)), login: login})
		return err
	})
}

// http tries a request at the port for viewers.
func (v *viewer) http(step, what string, do func(context.Context) error) bool {
	return v.try(step, v.over.label, what+" over "+v.over.name, do)
}

// begin gets a pass, and a token for the wallet. It returns nil if that fails.
func (v *viewer) begin(w model.Wallet) (reply *v1.BeginPlayReply) {
	if !v.try("begin", "", "start of a play", func(ctx context.Context) (err error) {
		reply, err = ask.Typed[*v1.BeginPlayReply](ctx, v.player.asker, v.target, trialvideo.Actor, &v1.BeginPlayRequest{Wallet: w[:]})
		v.pass = reply.GetPass()
		return err
	}) {
		return nil
	}
	return reply
}

// end frees the play's slot at the edge, also after a timeout. If the message is lost, the play expires there.
func (v *viewer) end() {
	if v.pass != "" {
		_ = v.player.asker.Tell(context.WithoutCancel(v.ctx), v.target, trialvideo.Actor, &v1.EndPlayRequest{Pass: v.pass})
	}
}

func (v *viewer) connect(begun *v1.BeginPlayReply) bool {
	var edge *connection
	ok := v.http("connect", "connection", func(ctx context.Context) error {
		public, err := url.Parse(v.target.PublicURL)
		if err != nil || public.Hostname() == "" {
			return fmt.Errorf("invalid public URL %.80q", v.target.PublicURL)
		}
		routes := routesTo(v.target, public, v.player.asker.Members().View().Nodes, begun)
		edge, err = connect(ctx, routes, func(r route) *connection { return r.open(v.over, public, v.pass) })
		return err
	})
	if !ok && edge != nil { // it may have come too late
		edge.close()
	}
	v.edge = edge
	return ok
}

// signIn returns the bearer token of a wallet, empty if there is none.
func (v *viewer) signIn(wallet sig.Key) string {
	var got struct{ Message, Token string }
	post := func(ctx context.Context, path string, in map[string]any) error {
		body, err := v.edge.expect(ctx, http.StatusOK, request{method: http.MethodPost, path: path, body: in})
		if err != nil {
			return err
		}
		return json.Unmarshal(body, &got)
	}
	ok := v.http("sign-in", "sign-in message", func(ctx context.Context) error {
		return post(ctx, "/v1/auth/nonce", map[string]any{"address": wallet.Address().String(), "chain_id": 1})
	}) && v.http("sign-in", "sign-in", func(ctx context.Context) error {
		signature, err := wallet.Sign(got.Message)
		if err != nil {
			return err
		}
		if err = post(ctx, "/v1/auth/verify", map[string]any{"message": got.Message, "signature": signature}); err == nil && got.Token == "" {
			return errBytes
		}
		return err
	})
	if !ok {
		return ""
	}
	return got.Token
}

// refusal asks for a session that must be refused with the given status.
func (v *viewer) refusal(login string, status int, admitted wrong) {
	v.http("refusal", "refusal", func(ctx context.Context) error {
		a, err := v.edge.do(ctx, request{method: http.MethodPost, path: sessionsPath, login: login})
		switch {
		case err != nil:
			return err
		case a.status == http.StatusCreated:
			return admitted
		case a.status != status:
			return a.unexpected()
		}
		return nil
	})
}

// admission opens a session as the watch page does. The URL of the master playlist is nil if that fails.
func (v *viewer) admission(login string) (s session, master *url.URL) {
	if !v.http("admission", "admission", func(ctx context.Context) error {
		a, err := v.edge.do(ctx, request{method: http.MethodPost, path: sessionsPath + "?start=files", login: login})
		switch {
		case err != nil:
			return err
		case a.status == http.StatusForbidden:
			return refusedHolder
		case a.status != http.StatusCreated:
			return a.unexpected()
		case json.Unmarshal(a.body, &s) != nil:
			return errBytes
		}
		for name, content := range s.Files {
			if strings.HasSuffix(name, "/init.mp4") && !bytes.Equal(content, trialvideo.Init()) {
				return errBytes
			}
		}
		if master, err = url.Parse(s.HLS); err != nil || s.HLS == "" {
			return errBytes
		}
		return nil
	}) {
		return s, nil
	}
	return s, master
}

// get requests a file of the session, and checks its content.
func (v *viewer) get(step, what string, file *url.URL, good func([]byte) bool) bool {
	return v.http(step, what, func(ctx context.Context) error {
		body, err := v.edge.expect(ctx, http.StatusOK, request{method: http.MethodGet, path: file.RequestURI()})
		if err == nil && !good(body) {
			return errBytes
		}
		return err
	})
}

// playlists returns the files of the video, nil if a playlist fails.
func (v *viewer) playlists(master *url.URL) (files *media) {
	var variant *url.URL
	if v.get("playlist", "master playlist", master, func(b []byte) bool { variant = firstVariant(master, b); return variant != nil }) &&
		v.get("playlist", "playlist", variant, func(b []byte) bool { files = parseMedia(variant, b); return files != nil }) {
		return files
	}
	return nil
}

// watch gets and decrypts the whole video.
func (v *viewer) watch(files *media) {
	v.get("init", "init segment", files.init, func(b []byte) bool { return bytes.Equal(b, trialvideo.Init()) })
	for n, s := range files.segments {
		key := trialvideo.Key(n)
		v.get("key", fmt.Sprintf("key %d", n), s.key, func(b []byte) bool { return bytes.Equal(b, key[:]) })
		v.get("segment", fmt.Sprintf("segment %d", n), s.file, func(b []byte) bool {
			plain, err := hls.Decrypt(b, key, n)
			return err == nil && bytes.Equal(plain, trialvideo.Segment(n))
		})
	}
}

// cutOff takes the wallet's token, and requires that a segment and its key are then refused.
func (v *viewer) cutOff(s segment) {
	if !v.try("transfer", "", "transfer of the token", func(ctx context.Context) error {
		_, err := ask.Typed[*v1.TakePlayTokenReply](ctx, v.player.asker, v.target, trialvideo.Actor, &v1.TakePlayTokenRequest{Pass: v.pass})
		return err
	}) {
		return
	}
	v.awaitRefusal("cut-off of a segment", s.file)
	if last := v.requests[len(v.requests)-1]; !last.Wrong {
		v.awaitRefusal("cut-off of a key", s.key)
	}
}

// awaitRefusal requests a file until it is refused, and records that as one request. While the session is decided again,
// the edge may serve the file, reset the response or answer 503.
func (v *viewer) awaitRefusal(what string, file *url.URL) {
	var (
		took   time.Duration
		err    error
		served int
	)
	for n := range cutOffAttempts {
		var a answer
		took, err = v.timed(func(ctx context.Context) (err error) {
			a, err = v.edge.do(ctx, request{method: http.MethodGet, path: file.RequestURI()})
			if err == nil && a.status != http.StatusForbidden {
				err = a.unexpected()
			}
			return err
		})
		if a.status == http.StatusOK {
			if served++; served > cutOffAttempts/2 && n == cutOffAttempts-1 {
				err = keptServing
			}
		}
		undecided := a.status == 0 || a.status == http.StatusOK || a.status == http.StatusServiceUnavailable
		if !undecided || v.timedOut || errors.Is(err, errSkipped) {
			break
		}
		select {
		case <-time.After(min(5*time.Millisecond<<n, v.player.longestPause)):
		case <-v.ctx.Done():
		}
	}
	v.add("cut-off", v.over.label, what+" over "+v.over.name, took, err)
}
