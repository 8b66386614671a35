package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/devchain"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
)

const (
	firstChain = model.ChainID(41_001)
	// held is how many passes of each chain the first viewer has.
	held = 5
	// maxCall limits what the provider reads of a request.
	maxCall = 4 << 20
)

// chain is a dev chain with a collection of passes, behind a provider.
type chain struct {
	id       model.ChainID
	dev      *devchain.Chain
	contract model.Address
	provider *http.Server
	url      string
}

// chains are all of them, with what their providers have counted.
type chains struct {
	all   []*chain
	payer operator.Key // the origin's, which has coins on all
	delay time.Duration
	calls atomic.Int64 // requests that read contracts
}

func startChains(ctx context.Context, o options, holder model.Address) (*chains, error) {
	c := &chains{delay: o.delay, all: make([]*chain, o.chains)}
	var err error
	if c.payer, err = operator.NewKey(); err != nil {
		return c, err
	}
	var starting errgroup.Group
	starting.SetLimit(2)
	for i := range c.all {
		c.all[i] = &chain{id: firstChain + model.ChainID(i)}
		starting.Go(func() error {
			if err := c.all[i].start(ctx, holder, c.payer.Address()); err != nil {
				return fmt.Errorf("chain %d: %w", c.all[i].id, err)
			}
			return c.provide(c.all[i])
		})
	}
	return c, starting.Wait()
}

func (c *chain) start(ctx context.Context, holder, payer model.Address) error {
	key, err := operator.NewKey()
	if err != nil {
		return err
	}
	if c.dev, err = devchain.Start(ctx, devchain.Config{Addr: "127.0.0.1:0", ChainID: c.id, Fund: []model.Address{key.Address(), payer}}); err != nil {
		return err
	}
	op, err := operator.New(ctx, c.dev.URL(), key)
	if err != nil {
		return err
	}
	if c.contract, err = op.DeployAccessPass(ctx, "Home", "HOME"); err != nil {
		return err
	}
	for id := range held {
		if err := op.Mint(ctx, c.contract, holder, fmt.Sprint(id+1)); err != nil {
			return err
		}
	}
	return nil
}

// provide starts the provider of a chain. It answers after the delay, and counts.
func (c *chains) provide(of *chain) error {
	to, err := url.Parse(of.dev.URL())
	if err != nil {
		return err
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	forward := httputil.NewSingleHostReverseProxy(to)
	of.url = "http://" + ln.Addr().String()
	of.provider = &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(io.LimitReader(r.Body, maxCall))
		if err != nil {
			return // the caller is gone
		}
		if bytes.Contains(body, []byte(`"eth_call"`)) {
			c.calls.Add(1)
		}
		select {
		case <-time.After(c.delay):
		case <-r.Context().Done():
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		forward.ServeHTTP(w, r)
	})}
	go func() { _ = of.provider.Serve(ln) }() // ends with close
	return nil
}

// settings configures the chains for the nodes.
func (c *chains) settings() []conf.Chain {
	var out []conf.Chain
	for _, of := range c.all {
		out = append(out, conf.Chain{ID: of.id, Name: fmt.Sprint("chain ", of.id), RPC: []string{of.url}, BlockTime: time.Second, Window: 96})
	}
	return out
}

// gate returns the gate of a video. Each asks for another pass, and every tenth for one of a second
// chain, too.
func (c *chains) gate(video int) json.RawMessage {
	pass := func(of *chain, id int) string {
		return fmt.Sprintf(`{"erc721":{"chain":%d,"contract":"%s","token_ids":["%d"],"min":1}}`, of.id, evm.Checksum(of.contract), id)
	}
	n := len(c.all)
	rule := pass(c.all[video%n], video/n+1)
	if video%10 == 9 {
		return json.RawMessage(`{"all":[` + rule + "," + pass(c.all[(video+1)%n], 1) + `]}`)
	}
	return json.RawMessage(`{"any":[` + rule + `]}`)
}

// opens returns how many of the videos the first viewer may watch.
func (c *chains) opens(videos int) (n int) {
	for v := range videos {
		if v/len(c.all) < held {
			n++
		}
	}
	return n
}

// list returns a function that writes the listed videos and the lessons to an origin's catalog.
func (c *chains) list(videos int) func(string, json.RawMessage) (model.VideoID, error) {
	return func(dir string, _ json.RawMessage) (_ model.VideoID, err error) {
		db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db"), Sync: true})
		if err != nil {
			return "", err
		}
		defer func() { err = errors.Join(err, db.Close()) }()
		books, err := catalog.Open(catalog.Config{}, db)
		if err != nil {
			return "", err
		}
		var all []model.Video
		for i := range videos {
			all = append(all, model.Video{ID: model.VideoID(fmt.Sprintf("video-%d", i)), Listed: true, Gate: c.gate(i)})
		}
		for i := range len(c.withMemberships()) * lessons {
			all = append(all, model.Video{ID: lessonID(i/lessons, i%lessons), Gate: c.gate(0)}) // until enrol sets theirs
		}
		for i, v := range all {
			v.Title, v.Creator, v.State = fmt.Sprintf("Video %d", i+1), "admin", model.Published
			v.Manifest = &model.Manifest{Video: v.ID, Duration: time.Duration(i+1) * time.Minute}
			if _, err := books.Create(context.Background(), v); err != nil {
				return "", err
			}
		}
		return "video-0", nil
	}
}

func (c *chains) close() (err error) {
	for _, of := range c.all {
		if of == nil {
			continue
		}
		if of.provider != nil {
			err = errors.Join(err, of.provider.Close())
		}
		if of.dev != nil {
			err = errors.Join(err, of.dev.Close())
		}
	}
	return err
}
