package backup

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"

	"github.com/streamgate/streamgate/internal/storage/objects"
)

// listing has the objects of a group by name, with their sizes.
type listing map[string]int64

// isExactly reports whether these are the parts of a group, without any of older backups.
func (l listing) isExactly(g Group) bool {
	var sum int64
	for _, n := range l {
		sum += n
	}
	return len(l) == g.Objects && sum == g.Bytes
}

// lister reads the folders of groups one after the other, so that an archive of any size needs little
// memory.
type lister struct {
	next func() (objects.Object, error, bool)
	stop func()
	head objects.Object // the first object that was not taken yet
	more bool
	err  error
}

// listFolders lists below a folder. Call stop in the end.
func (a *Archive) listFolders(ctx context.Context, folder string) *lister {
	l := &lister{}
	l.next, l.stop = iter.Pull2(a.objects.List(ctx, folder, ""))
	l.advance()
	return l
}

func (l *lister) advance() {
	if l.head, l.err, l.more = l.next(); l.err != nil {
		l.more = false
	}
}

// take returns the objects of a folder. Each call must ask for a greater folder than the last one.
func (l *lister) take(folder string) (listing, error) {
	out := listing{}
	for l.more {
		at, name := cutFolder(l.head.Name)
		switch cmp.Compare(at, folder) {
		case 0:
			out[name] = l.head.Size
		case 1:
			return out, nil
		}
		l.advance()
	}
	return out, l.err
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }
