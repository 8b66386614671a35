package backup

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Folders of an archive. Below dataFolder and indexFolder each origin has one, and each group one below that.
const (
	snapshotFolder = "backups/"
	indexFolder    = "index/"
	dataFolder     = "data/"
)

// snapshotFormat changes when an older release could not restore a snapshot.
const snapshotFormat = 1

// maxSkew is how far in the future a backup can lie before a clock must have been wrong.
const maxSkew = time.Hour

// Kind is what a group contains.
type Kind string

// The kinds of groups.
const (
	Video Kind = "video" // the blocks of a video
	Rows  Kind = "rows"  // the rows of a database
	Files Kind = "files" // configuration, keys and other files of the node
)

// Snapshot is one backup of an origin.
type Snapshot struct {
	Format  int            `json:"format"`
	ID      string         `json:"id"` // begins with the time in UTC, so newer ones sort last
	Node    model.NodeName `json:"node"`
	Version string         `json:"version"` // release that made it
	Began   time.Time      `json:"began"`
	Ended   time.Time      `json:"ended"`
	Sent    int64          `json:"sent"` // bytes that were not there before
	Groups  []Group        `json:"groups"`
}

// Group is a part of an origin that is stored, checked and deleted together.
type Group struct {
	Kind    Kind   `json:"kind"`
	Name    string `json:"name"`            // id of the video, or name of the database
	Title   string `json:"title,omitempty"` // of the video
	Index   string `json:"index"`           // object that lists the parts
	State   string `json:"state,omitempty"` // changes with the content of a video
	Objects int    `json:"objects"`
	Bytes   int64  `json:"bytes"`             // of all parts
	Damaged int    `json:"damaged,omitempty"` // blocks that the origin could not read
}

// index lists the parts of a group in order.
type index struct {
	Parts []part `json:"parts"`
	Files []File `json:"files,omitempty"`
}

// part is an object with data.
type part struct {
	Name   string `json:"name"` // in the group's folder
	Bytes  int64  `json:"bytes"`
	Hashes []byte `json:"hashes,omitempty"` // of its blocks, store.HashBytes each
}

// Bytes returns the size of everything that a restore reads.
func (s Snapshot) Bytes() (sum int64) {
	for _, g := range s.Groups {
		sum += g.Bytes
	}
	return sum
}

// Videos returns how many videos a backup has.
func (s Snapshot) Videos() (n int) {
	for _, g := range s.Groups {
		if g.Kind == Video {
			n++
		}
	}
	return n
}

// folderOf returns the folder that a group has below dataFolder and indexFolder.
func (a *Archive) folderOf(node model.NodeName, kind Kind, name string) string {
	return a.nodeFolder(node) + a.seal.name([]byte("group"), []byte(node), []byte(kind), []byte(name)) + "/"
}

func (a *Archive) nodeFolder(node model.NodeName) string {
	return a.seal.name([]byte("node"), []byte(node)) + "/"
}

// idTime is the format of the time with which an id begins.
const idTime = "20060102T150405Z"

// idOf makes the id of a backup.
func (a *Archive) idOf(node model.NodeName, began time.Time) string {
	return began.UTC().Format(idTime) + "-" + a.nodeFolder(node)[:8]
}

// List returns the ids of all backups, the oldest first. With a node, only its own.
func (a *Archive) List(ctx context.Context, node model.NodeName) (ids []string, err error) {
	for o, err := range a.objects.List(ctx, snapshotFolder, "") {
		if err != nil {
			return nil, fault.Wrap("origin/transfer/backup.List", err)
		}
		_, id := cutFolder(o.Name)
		if node == "" || strings.HasSuffix(id, "-"+a.nodeFolder(node)[:8]) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids, nil
}

// Snapshot reads a backup.
func (a *Archive) Snapshot(ctx context.Context, id string) (Snapshot, error) {
	const op = "origin/transfer/backup.Snapshot"
	var s Snapshot
	if err := a.readJSON(ctx, snapshotFolder+id, &s); err != nil {
		return s, fault.Wrap(op, err)
	}
	if s.Format > snapshotFormat {
		return s, fault.New(op, fault.Unsupported, "backup %s has format %d, and this release reads formats up to %d: use a newer release", id, s.Format, snapshotFormat)
	}
	return s, nil
}

// Find returns the newest backup, or the one whose id begins with a text. It fails if the archive has
// backups of several nodes and neither a node nor an id is given, or if a wrong clock hides which is the newest.
func (a *Archive) Find(ctx context.Context, node model.NodeName, id string) (Snapshot, error) {
	const op = "origin/transfer/backup.Find"
	ids, err := a.List(ctx, node)
	if err != nil {
		return Snapshot{}, err
	}
	if id != "" {
		ids = slices.DeleteFunc(ids, func(one string) bool { return !strings.HasPrefix(one, id) })
	}
	if len(ids) == 0 {
		return Snapshot{}, fault.New(op, fault.NotFound, "no such backup at %s: 'streamgate backup list' shows all", a.objects)
	}
	newest := ids[len(ids)-1]
	for _, one := range ids {
		if _, of, _ := strings.Cut(newest, "-"); !strings.HasSuffix(one, "-"+of) {
			return Snapshot{}, fault.New(op, fault.Conflict, "%s has backups of several nodes: name one of the nodes, or a backup", a.objects)
		}
	}

	if now := a.idOf("", a.now().Add(maxSkew)); id == "" && newest > now && ids[0] <= now {
		return Snapshot{}, fault.New(op, fault.Conflict, "the backup %s is dated in the future, so a clock is or was wrong, and it may not be the newest: "+
			"name one from 'streamgate backup list'", newest)
	}
	return a.Snapshot(ctx, newest)
}
