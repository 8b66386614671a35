package backup

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// grace is how old an object must be before it is deleted because no backup refers to it. Until then it
// can belong to a backup that is being made or was interrupted.
const grace = 48 * time.Hour

// Prune deletes the backups of a node that are older than keep, except for the newest one, and the
// objects that no other backup refers to. It returns the number of deleted backups. If it is interrupted, the next
// call continues.
func (a *Archive) Prune(ctx context.Context, node model.NodeName, keep time.Duration) (int, error) {
	const op = "origin/transfer/backup.Prune"
	ids, err := a.List(ctx, node)
	if err != nil || len(ids) == 0 {
		return 0, fault.Wrap(op, err)
	}
	now := a.now()
	oldest := a.idOf(node, now.Add(-keep))
	kept, dead := map[string]map[string]bool{}, map[string]map[string]bool{} // indexes by folder
	var expired []string
	for i, id := range ids {
		s, err := a.Snapshot(ctx, id)
		if err != nil { // what it refers to is unknown
			return 0, fault.New(op, fault.KindOf(err), "nothing was deleted, because a backup cannot be read: %w", err)
		}
		to := kept
		if id < oldest && i < len(ids)-1 {
			to, expired = dead, append(expired, snapshotFolder+id)
		}
		for _, g := range s.Groups {
			folder := a.folderOf(s.Node, g.Kind, g.Name)
			if to[folder] == nil {
				to[folder] = map[string]bool{}
			}
			to[folder][g.Index] = true
		}
	}
	if err := a.release(ctx, dead, kept); err != nil {
		return 0, fault.Wrap(op, err)
	}
	if err := a.objects.Delete(ctx, expired...); err != nil {
		return 0, fault.Wrap(op, err)
	}
	// Rows and files change with each backup, so interrupted ones leave parts in their folders.
	var changing []string
	for _, g := range []struct {
		kind Kind
		name string
	}{{Files, ""}, {Rows, "db"}, {Rows, "events"}} {
		changing = append(changing, a.folderOf(node, g.kind, g.name))
	}
	return len(expired), fault.Wrap(op, a.sweep(ctx, a.nodeFolder(node), kept, changing, now.Add(-grace)))
}

// release deletes the parts of dead indexes that no kept one has, and then these indexes.
func (a *Archive) release(ctx context.Context, dead, kept map[string]map[string]bool) error {
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(workers)
	for _, folder := range sortedKeys(dead) {
		gone := slices.DeleteFunc(sortedKeys(dead[folder]), func(name string) bool { return kept[folder][name] })
		if len(gone) == 0 {
			continue
		}
		all.Go(func() error {
			parts, err := a.parts(ctx, folder, gone, true)
			if err != nil {
				return err
			}
			used, err := a.parts(ctx, folder, sortedKeys(kept[folder]), false)
			if err != nil {
				return err
			}
			var names []string
			for name := range parts {
				if !used[name] {
					names = append(names, dataFolder+folder+name)
				}
			}
			if err := a.objects.Delete(ctx, names...); err != nil {
				return err
			}
			for i, name := range gone {
				gone[i] = indexFolder + folder + name
			}
			return a.objects.Delete(ctx, gone...)
		})
	}
	return all.Wait()
}

// parts returns the names of the parts in some indexes. With lost, missing indexes are skipped, because an interrupted
// Prune has deleted them.
func (a *Archive) parts(ctx context.Context, folder string, indexes []string, lost bool) (map[string]bool, error) {
	out := map[string]bool{}
	for _, name := range indexes {
		var i index
		err := a.readJSON(ctx, indexFolder+folder+name, &i)
		if err != nil && lost && fault.KindOf(err) == fault.NotFound {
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

// sweep deletes old objects that interrupted backups left: those of groups that no backup has, and in
// the changing groups those that no index names.
func (a *Archive) sweep(ctx context.Context, node string, kept map[string]map[string]bool, changing []string, before time.Time) error {
	used := map[string]map[string]bool{}
	for _, folder := range changing {
		parts, err := a.parts(ctx, folder, sortedKeys(kept[folder]), false)
		if err != nil {
			return err
		}
		used[folder] = parts
	}
	for _, top := range []string{dataFolder, indexFolder} {
		var names []string
		for o, err := range a.objects.List(ctx, top+node, "") {
			if err != nil {
				return err
			}
			folder, name := cutFolder(o.Name[len(top):])
			orphan := kept[folder] == nil
			if parts, changes := used[folder]; changes && top == dataFolder {
				orphan = !parts[name]
			}
			if orphan && o.Modified.Before(before) {
				names = append(names, o.Name)
			}
			if len(names) == maxNames {
				if err := a.objects.Delete(ctx, names...); err != nil {
					return err
				}
				names = names[:0]
			}
		}
		if err := a.objects.Delete(ctx, names...); err != nil {
			return err
		}
	}
	return nil
}

// maxNames is how many objects are deleted in one call.
const maxNames = 1000
