package backup

import (
	"context"
	"encoding/json"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// run makes one backup.
type run struct {
	*Archive
	src      Source
	node     string // the origin's folder
	before   map[string]Group
	report   Report
	sent     atomic.Int64
	isPrompt bool

	mu     sync.Mutex // guards groups
	groups map[string]Group
}

// Create copies an origin. Blocks are sent first, which can take long, then the rows, and then the blocks
// that were added meanwhile. So every video in the rows is complete, and no write has to wait.
//
// After an interruption, the next call sends only what is missing. Damaged blocks are left out, and
// counted in their group.
func (a *Archive) Create(ctx context.Context, src Source, report Report) (Snapshot, error) {
	return a.create(ctx, src, report, false)
}

// create with isPrompt trusts that the archive still has what the last backup lists. It makes no request for an
// unchanged video, and reads no unchanged large file.
func (a *Archive) create(ctx context.Context, src Source, report Report, isPrompt bool) (Snapshot, error) {
	const op = "origin/transfer/backup.Create"
	r := &run{Archive: a, src: src, node: a.nodeFolder(src.Node), report: report, isPrompt: isPrompt,
		before: map[string]Group{}, groups: map[string]Group{}}
	began := a.now()
	if err := r.readBefore(ctx); err != nil {
		return Snapshot{}, fault.Wrap(op, err)
	}
	if !isPrompt {
		if err := r.videos(ctx, true); err != nil {
			return Snapshot{}, fault.Wrap(op, err)
		}
	}
	if err := r.rowsAndFiles(ctx); err != nil {
		return Snapshot{}, fault.Wrap(op, err)
	}
	if err := r.videos(ctx, false); err != nil {
		return Snapshot{}, fault.Wrap(op, err)
	}
	s := Snapshot{Format: snapshotFormat, ID: a.idOf(src.Node, began), Node: src.Node, Version: src.Version, Began: began.UTC().Truncate(time.Second),
		Ended: a.now().UTC().Truncate(time.Second), Sent: r.sent.Load()}
	for _, folder := range sortedKeys(r.groups) {
		s.Groups = append(s.Groups, r.groups[folder])
	}
	raw, err := json.Marshal(s)
	if err != nil {
		return s, fault.Wrap(op, err)
	}
	name := snapshotFolder + s.ID
	return s, fault.Wrap(op, a.put(ctx, name, a.seal.seal(name, a.seal.pack(append(begin(nil), raw...), nil))))
}

// rowsAndFiles copies the rows and then the files. A video that waits to be transcoded needs its file, which would
// otherwise be deleted in between if the video is packaged.
func (r *run) rowsAndFiles(ctx context.Context) error {
	if r.src.Hold != nil {
		release, err := r.src.Hold(ctx)
		if err != nil {
			return err
		}
		defer release()
	}
	for _, db := range r.src.Databases {
		if err := r.database(ctx, db); err != nil {
			return err
		}
	}
	return r.files(ctx)
}

// readBefore reads the groups of the node's last backup. Without them, everything is compared again.
func (r *run) readBefore(ctx context.Context) error {
	ids, err := r.List(ctx, r.src.Node)
	if err != nil || len(ids) == 0 {
		return err
	}
	last, err := r.Snapshot(ctx, ids[len(ids)-1])
	if err != nil {
		if fault.KindOf(err) == fault.Corrupt {
			r.log.Warn("last backup is damaged, comparing all data again", zap.Error(err))
			return nil
		}
		return err
	}
	for _, g := range last.Groups {
		r.before[r.folderOf(last.Node, g.Kind, g.Name)] = g
	}
	return nil
}

// add adds a group to the backup.
func (r *run) add(folder string, g Group) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.groups[folder] = g
}

// writer sends the parts of a group.
type writer struct {
	*run
	folder string // the group's, without dataFolder
	there  listing
	index  index
	group  Group
}

// add sends a body as the next part, unless it exists. The body is not valid afterwards.
func (w *writer) add(ctx context.Context, name string, body, hashes []byte) error {
	size := int64(len(body) - headBytes + sealBytes)
	if err := w.send(ctx, dataFolder+w.folder+name, body, w.there[name] == size); err != nil {
		return err
	}
	w.keep(part{Name: name, Bytes: size, Hashes: hashes})
	return nil
}

func (w *writer) keep(p part) {
	w.index.Parts = append(w.index.Parts, p)
	w.group.Objects++
	w.group.Bytes += p.Bytes
}

// send seals and stores a body, unless it is there.
func (r *run) send(ctx context.Context, name string, body []byte, there bool) error {
	if there {
		return stopped(ctx)
	}
	if len(body) > maxObject-sealBytes {
		return fault.New("origin/transfer/backup.send", fault.TooLarge, "%s has %d bytes, limit %d", name, len(body), maxObject)
	}
	return r.store(ctx, name, r.seal.seal(name, body))
}

// store puts an object that is named by its content. A destination with a retention rule and no versions refuses to replace
// it, which does no harm if the object there is intact.
func (r *run) store(ctx context.Context, name string, object []byte) error {
	err := r.put(ctx, name, object)
	switch {
	case err == nil:
		r.sent.Add(int64(len(object)))
	case fault.KindOf(err) == fault.Forbidden:
		if _, unread := r.read(ctx, name); unread == nil {
			return nil
		}
	}
	return err
}

// finish stores the index and adds the group to the backup.
func (w *writer) finish(ctx context.Context) error {
	name, object, err := w.seal.sealJSON(indexFolder+w.folder, w.index)
	if err != nil {
		return err
	}
	_, w.group.Index = cutFolder(name)
	if err := w.store(ctx, name, object); err != nil {
		return err
	}
	w.run.add(w.folder, w.group)
	return nil
}
