package backup

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// grace is how old an object must be before it is deleted because no backup refers to it. Until then it
// can belong to a backup that is being made or was interrupted.
const grace = 48 * time.Hour

// afterGap is how long the backups from before a long gap outlast their time.
const afterGap = 7 * 24 * time.Hour

// keptAsOf returns the time from which the ages of backups count. That is now, unless a gap longer than keep has just
// ended. A clock that is far ahead looks like such a gap, and one start with it must not delete all earlier backups.
func keptAsOf(ids []string, now time.Time, keep time.Duration) time.Time {
	var previous time.Time
	for _, id := range ids {
		began, err := time.Parse(idTime, id[:min(len(id), len(idTime))])
		if err != nil {
			continue
		}

		isRecent := now.Sub(began) < afterGap && began.Before(now.Add(maxSkew))
		if isRecent && !previous.IsZero() && began.Sub(previous) > max(keep, afterGap) {
			return previous
		}
		previous = began
	}
	return now
}

// indexSet has the names of indexes by their group's folder.
type indexSet map[string]map[string]bool

func (i indexSet) add(folder, name string) {
	if i[folder] == nil {
		i[folder] = map[string]bool{}
	}
	i[folder][name] = true
}

// pruning is one call of Prune.
type pruning struct {
	*Archive
	kept indexSet // of the backups that stay

	mu      sync.Mutex // guards refused
	refused error      // the first deletion that the destination refused
}

// Prune deletes the backups of a node that are older than keep, except for the newest one, and the
// objects that no other backup refers to. It returns the number of deleted backups. If it is interrupted, the next
// call continues.
//
// What a retention rule or a missing permission protects is logged and left to a later call. A backup that cannot be
// deleted stays complete.
func (a *Archive) Prune(ctx context.Context, node model.NodeName, keep time.Duration) (int, error) {
	const op = "origin/transfer/backup.Prune"
	ids, err := a.List(ctx, node)
	if err != nil || len(ids) == 0 {
		return 0, fault.Wrap(op, err)
	}
	now := a.now()
	oldest := a.idOf(node, keptAsOf(ids, now, keep).Add(-keep))
	p, dead := &pruning{Archive: a, kept: indexSet{}}, indexSet{}
	deleted := 0
	for i, id := range slices.Backward(ids) { // so that all backups that are kept can be read before any is deleted
		s, err := a.Snapshot(ctx, id)
		if err != nil { // what it refers to is unknown
			return deleted, fault.New(op, fault.KindOf(err), "no data was deleted, because a backup cannot be read: %w", err)
		}
		to := p.kept
		if id < oldest && i < len(ids)-1 {
			gone, err := p.delete(ctx, snapshotFolder+id)
			if err != nil {
				return deleted, fault.Wrap(op, err)
			}
			if gone {
				to, deleted = dead, deleted+1
			}
		}
		for _, g := range s.Groups {
			to.add(a.folderOf(s.Node, g.Kind, g.Name), g.Index)
		}
	}
	if err = p.release(ctx, dead); err == nil {
		err = p.sweep(ctx, node, dead, now.Add(-grace))
	}
	if p.refused != nil {
		a.log.Warn("expired backup data not deleted: retrying after the next backup", zap.Error(p.refused))
	}
	return deleted, fault.Wrap(op, err)
}

// delete deletes objects, and reports whether the destination let all of them go.
func (p *pruning) delete(ctx context.Context, names ...string) (bool, error) {
	err := p.objects.Delete(ctx, names...)
	if fault.KindOf(err) != fault.Forbidden {
		return err == nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.refused == nil {
		p.refused = err
	}
	return false, nil
}

// release deletes the parts of dead indexes that no kept one has, and then these indexes.
func (p *pruning) release(ctx context.Context, dead indexSet) error {
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(workers)
	for _, folder := range sortedKeys(dead) {
		gone := slices.DeleteFunc(sortedKeys(dead[folder]), func(name string) bool { return p.kept[folder][name] })
		if len(gone) == 0 {
			continue
		}
		all.Go(func() error {
			parts, err := p.parts(ctx, folder, gone, true)
			if err != nil {
				return err
			}
			used, err := p.parts(ctx, folder, sortedKeys(p.kept[folder]), false)
			if err != nil {
				return err
			}
			var names []string
			for name := range parts {
				if !used[name] {
					names = append(names, dataFolder+folder+name)
				}
			}
			if all, err := p.delete(ctx, names...); !all {
				return err // the indexes stay, so that a later call finds these parts
			}
			for i, name := range gone {
				gone[i] = indexFolder + folder + name
			}
			_, err = p.delete(ctx, gone...)
			return err
		})
	}
	return all.Wait()
}

// parts returns the names of the parts in some indexes. With lost, missing and damaged indexes are skipped, because no
// backup needs them.
func (a *Archive) parts(ctx context.Context, folder string, names []string, lost bool) (map[string]bool, error) {
	out := map[string]bool{}
	for _, name := range names {
		var i index
		err := a.readJSON(ctx, indexFolder+folder+name, &i)
		if err != nil && lost && (fault.KindOf(err) == fault.NotFound || fault.KindOf(err) == fault.Corrupt) {
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, p := range i.Parts {
			out[p.Name] = true
		}
	}
	return out, nil
}

// sweep deletes old objects that interrupted backups and earlier calls left: indexes that no backup has, with their parts, the
// parts of groups that no backup has, and in the changing groups those that no index names. It skips the indexes that
// were just released.
func (p *pruning) sweep(ctx context.Context, node model.NodeName, released indexSet, before time.Time) error {
	stray := indexSet{}
	for o, err := range p.objects.List(ctx, indexFolder+p.nodeFolder(node), "") {
		if err != nil {
			return err
		}
		folder, name := cutFolder(o.Name[len(indexFolder):])
		if !p.kept[folder][name] && !released[folder][name] && o.Modified.Before(before) {
			stray.add(folder, name)
		}
	}
	if err := p.release(ctx, stray); err != nil {
		return err
	}
	// Rows and files change with each backup, so interrupted ones leave parts in their folders.
	used := map[string]map[string]bool{}
	for _, folder := range []string{p.folderOf(node, Files, ""), p.folderOf(node, Rows, "db"), p.folderOf(node, Rows, "events")} {
		parts, err := p.parts(ctx, folder, sortedKeys(p.kept[folder]), false)
		if err != nil {
			return err
		}
		used[folder] = parts
	}
	var names []string
	for o, err := range p.objects.List(ctx, dataFolder+p.nodeFolder(node), "") {
		if err != nil {
			return err
		}
		folder, name := cutFolder(o.Name[len(dataFolder):])
		orphan := p.kept[folder] == nil
		if parts, changes := used[folder]; changes {
			orphan = !parts[name]
		}
		if orphan && o.Modified.Before(before) {
			names = append(names, o.Name)
		}
		if len(names) == maxNames {
			if _, err := p.delete(ctx, names...); err != nil {
				return err
			}
			names = names[:0]
		}
	}
	_, err := p.delete(ctx, names...)
	return err
}

// maxNames is how many objects are deleted in one call.
const maxNames = 1000
