package backup

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
)

// maxProblems is how many problems a check lists.
const maxProblems = 1000

// Check is the result of Verify.
type Check struct {
	Objects  int64
	Bytes    int64
	Problems []Problem
	More     int // problems that are not listed
}

// Problem is something that a restore would miss.
type Problem struct {
	Kind   Kind   `json:"kind"`
	Name   string `json:"name"`            // id of the video, or name of the database
	Title  string `json:"title,omitempty"` // of the video
	Object string `json:"object,omitempty"`
	Says   string `json:"says"`
}

// String names the video and what is wrong.
func (p Problem) String() string {
	what := fmt.Sprintf("%s %s", p.Kind, p.Name)
	if p.Kind == Files {
		what = "the node's files"
	}
	if p.Title != "" {
		what += fmt.Sprintf(" (%s)", p.Title)
	}
	return what + ": " + p.Says
}

// Verify checks that all objects of a backup exist and have the right size. With readAll it also reads
// and authenticates each. With repair it deletes damaged objects, so that the next backup sends them again.
func (a *Archive) Verify(ctx context.Context, s Snapshot, readAll, repair bool, report Report) (Check, error) {
	const op = "origin/transfer/backup.Verify"
	var c Check
	groups := map[string]Group{}
	for _, g := range s.Groups {
		groups[a.folderOf(s.Node, g.Kind, g.Name)] = g
	}
	var mu sync.Mutex
	problem := func(g Group, object, says string) {
		mu.Lock()
		defer mu.Unlock()
		if len(c.Problems) == maxProblems {
			c.More++
			return
		}
		c.Problems = append(c.Problems, Problem{Kind: g.Kind, Name: g.Name, Title: g.Title, Object: object, Says: says})
	}
	// bad notes an object that is missing or damaged. It returns other errors, such as a server that is down.
	bad := func(ctx context.Context, g Group, object string, err error) error {
		switch fault.KindOf(err) {
		case fault.NotFound:
			problem(g, object, "object "+object+" is missing")
			return nil
		case fault.Corrupt, fault.TooLarge:
			says := fault.Detail(err)
			if err = nil; repair {
				err = a.objects.Delete(ctx, object)
			}
			if fault.KindOf(err) == fault.Forbidden { // the other objects are still checked
				says, err = says+"; it was not removed: "+fault.Detail(err), nil
			}
			problem(g, object, says)
			return err
		}
		return err
	}
	list := a.listFolders(ctx, dataFolder+a.nodeFolder(s.Node))
	defer list.stop()
	var objects, bytes atomic.Int64
	all, within := errgroup.WithContext(ctx)
	all.SetLimit(workers)
	var err error
	for _, folder := range sortedKeys(groups) {
		g := groups[folder]
		var there listing
		if there, err = list.take(dataFolder + folder); err != nil || within.Err() != nil {
			break
		}
		all.Go(func() error {
			if g.Damaged > 0 {
				problem(g, "", fmt.Sprintf("%d blocks were damaged at the origin and are not in the backup", g.Damaged))
			}
			var i index
			name := indexFolder + folder + g.Index
			objects.Add(1)
			if err := a.readJSON(within, name, &i); err != nil {
				return bad(within, g, name, err)
			}
			for _, p := range i.Parts {
				name := dataFolder + folder + p.Name
				objects.Add(1)
				bytes.Add(p.Bytes)
				size, is := there[p.Name]
				var err error
				switch {
				case !is:
					err = fault.New(op, fault.NotFound, "missing")
				case size != p.Bytes:
					err = fault.New(op, fault.Corrupt, "object %s has %d bytes, want %d", name, size, p.Bytes)
				case readAll:
					_, err = a.read(within, name)
				}
				if err != nil {
					if err := bad(within, g, name, err); err != nil {
						return err
					}
				}
				report(Progress{Step: "checking", Done: bytes.Load(), Total: s.Bytes(), Bytes: bytes.Load()})
			}
			return nil
		})
	}
	err = cmp.Or(all.Wait(), err, stopped(ctx))
	c.Objects, c.Bytes = objects.Load(), bytes.Load()
	return c, fault.Wrap(op, err)
}
