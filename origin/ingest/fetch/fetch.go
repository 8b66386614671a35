// Package fetch gets the file of a video from an address, and passes it on as an upload, whose limits apply.
//
// It connects only where its guard allows, and ffmpeg never sees the address. Addresses are often signed, so they are
// stored sealed, and errors name only their host. actors/video runs Supply, and repeats it after a restart.
// Supply itself waits through a server's outages, so that it keeps what has arrived.
//
// # Retries
//
//   - If the server cannot be reached, sends nothing for 30 s, or answers 408, 429 or 5xx, the fetch keeps its slot and
//     is retried for 30 minutes after the last new byte, with a backoff of up to a minute. A Retry-After beyond that
//     fails it at once, as does any other refusal.
//   - A broken connection resumes with a range request, if the size, the last 4 KiB and any ETag or Last-Modified are
//     the same. Otherwise the fetch starts over, for five attempts in all.
package fetch

import (
	"context"
	"errors"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

const (
	op = "origin/ingest/fetch"
	// atOnce is how many files are fetched at a time, and maxWaiting how many more may wait for their turn.
	atOnce     = 2
	maxWaiting = 200
	// checkTime is the time limit for Check, which runs within a request.
	checkTime = 20 * time.Second
	// fetchTime ends a fetch from a server that only trickles.
	fetchTime = 24 * time.Hour
	// defaultIdle is how long a server may send nothing.
	defaultIdle = 30 * time.Second
)

// Uploads takes files; *upload.Server implements it.
type Uploads interface {
	Room(ctx context.Context, size int64) error
	Add(ctx context.Context, v model.Video, file upload.Supplied) error
}

// Sealer encrypts addresses; *crypt.Sealer implements it.
type Sealer interface {
	Seal(secret []byte, about string) []byte
	Open(sealed []byte, about string) ([]byte, error)
}

// Config configures a Fetcher.
type Config struct {
	Networks []netip.Prefix // private networks that it may reach
	Idle     time.Duration  // 0 for 30 s
}

// Fetcher fetches files. It is safe for concurrent use.
type Fetcher struct {
	client  client
	uploads Uploads
	sealer  Sealer
	turns   chan struct{}
	waiting atomic.Int64
	delays  sync.Map // why a fetch is waiting, by model.VideoID
}

// New makes a Fetcher.
func New(cfg Config, uploads Uploads, sealer Sealer) *Fetcher {
	return &Fetcher{client: newClient(cfg), uploads: uploads, sealer: sealer, turns: make(chan struct{}, atOnce)}
}

// Check requests the beginning of the file at an address. It returns what Supply needs and the file's name, or why the
// file cannot be fetched.
func (f *Fetcher) Check(ctx context.Context, address string) (from model.Fetch, name string, err error) {
	if f.waiting.Load() >= maxWaiting {
		return from, "", fault.New(op, fault.TooMany, "%d files are waiting to be fetched: try again later", maxWaiting)
	}
	u, err := parseAddress(address)
	if err != nil {
		return from, "", fault.At(op, fault.Invalid, "/url", "%s", fault.Detail(err))
	}
	u = downloadAddress(u)

	ctx, cancel := context.WithTimeout(ctx, checkTime)
	defer cancel()
	file := f.client.newFile(ctx, u, nil)
	if err := file.open(); err != nil { // whatever the cause, it lies with the address and not with this origin
		return from, "", fault.At(op, fault.Invalid, "/url", "%s", fault.Detail(err))
	}
	file.close()
	if err := f.uploads.Room(ctx, file.size); err != nil {
		return from, "", err
	}
	return model.Fetch{Host: u.Host, Sealed: f.sealer.Seal([]byte(u.String()), u.Host)}, file.name, nil
}

// Supply uploads the file that a record waits for. After Unavailable, another attempt may succeed.
func (f *Fetcher) Supply(ctx context.Context, v model.Video) error {
	address, err := f.sealer.Open(v.Fetch.Sealed, v.Fetch.Host)
	if err != nil {
		return fault.Wrap(op, err)
	}
	u, err := parseAddress(string(address))
	if err != nil {
		return err
	}

	tell := func(why string) { f.delays.Store(v.ID, why) }
	defer f.delays.Delete(v.ID)
	done, err := f.takeTurn(ctx)
	if err != nil {
		return err
	}
	defer done()

	ctx, cancel := context.WithTimeout(ctx, fetchTime)
	defer cancel()
	began := time.Now()
	reading, interrupt := context.WithCancel(ctx)
	defer interrupt()

	file := f.client.newFile(reading, u, &patience{tell: tell})
	defer func() { file.close() }() // which changes with each answer
	err = file.patience.retry(reading, file.open)
	if err == nil {
		err = f.uploads.Add(ctx, v, upload.Supplied{Reader: file, Size: file.size, AudioTracks: v.Fetch.AudioTracks, Interrupt: interrupt})
	}

	if errors.Is(err, errChanged) {
		return fault.New(op, fault.Unavailable, "%s", fault.Detail(err))
	}
	if err != nil && time.Since(began) >= fetchTime {
		return fault.New(op, fault.TooLarge, "%s did not send the file within %v", u.Host, fetchTime)
	}
	return err
}

// Waiting says why the fetch for a record is waiting for its server. It is empty if it is not.
func (f *Fetcher) Waiting(id model.VideoID) string {
	value, _ := f.delays.Load(id)
	why, _ := value.(string)
	return why
}

func (f *Fetcher) takeTurn(ctx context.Context) (done func(), err error) {
	f.waiting.Add(1)
	defer f.waiting.Add(-1)
	select {
	case f.turns <- struct{}{}:
		return func() { <-f.turns }, nil
	case <-ctx.Done():
		return nil, fault.As(op, fault.Unavailable, ctx.Err())
	}
}
