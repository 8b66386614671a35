package damage

import (
	"encoding/json"
	"errors"
	"os"
	"time"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/conf/studio"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/acme"
	"github.com/streamgate/streamgate/internal/storage/inventory"
	"github.com/streamgate/streamgate/internal/storage/kv/inspect"
	"github.com/streamgate/streamgate/node/passive"
)

const resetKeyBytes = 32

// Remember adds what a started node has to the inventory. The configuration is that of its file.
func Remember(c conf.Config) error {
	const op = "node/damage.Remember"
	s := search{Config: c}
	parts := []string{s.path("db"), s.path("events"), s.path("blobs"), trust.FileIn(c.Node.DataDir), studio.Path(c), passive.File(c)}
	for _, path := range parts {
		if isMissing(path) {
			continue
		}
		if err := inventory.Add(path); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
	}

	if c.HasStudioSetup() && c.Origin.Claims.KeyFile == "" && studio.PayingKeyFile(c) != "" { // no setting names this key
		if err := inventory.Add(s.path(conf.PayingKeyFile)); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
	}

	if isMissing(studio.Path(c)) { // operators may delete it while origin.studio_setup is off
		return fault.As(op, fault.Unavailable, inventory.Remove(studio.Path(c)))
	}
	return nil
}

// checkMove finds out whether the origin has moved to a shared database. Without that record, it would serve its old data.
func (s *search) checkMove() {
	if !s.Has(model.OriginRole) {
		return
	}

	path := s.path("moved.json")
	var move struct {
		At time.Time `json:"moved_at"`
	}
	isDamaged := isCorrupt(path, func(raw []byte) bool { return json.Unmarshal(raw, &move) == nil })
	// Whoever undoes a move renames that folder.
	isLost := isMissing(path) && s.Origin.DatabaseFile == "" && !isMissing(s.path("uploads-before-move"))

	switch {
	case isDamaged:
		s.found.stop(path, corrupt, "movedjson")
	case isLost:
		s.found.stop(path, missing, "movedjson")
	}
	s.hasMoved = isDamaged || isLost || !move.At.IsZero()
}

func (s *search) checkDatabases() {
	if model.OnlyTranscodes(s.Roles) {
		return
	}

	db, events, blobs := s.path("db"), s.path("events"), s.path("blobs")
	if s.hasEmbeddedOrigin() {
		// Every release creates db first, but earlier ones keep no inventory.
		s.checkDatabase(db, "the-catalog", inventory.Has(db) || inspect.Exists(blobs))
		s.checkDatabase(events, "events", inventory.Has(events))
		s.checkDatabase(blobs, "video-content", inventory.Has(blobs) && s.Origin.Content.URL == "")
	} else {
		s.checkDatabase(db, "the-database-of-another-node", inventory.Has(db))
	}

	if s.Has(model.WatcherRole) {
		index := s.path("index")
		if d := s.inspect(index); d != nil {
			s.found.rebuild(d.Path, d.Reason, index)
		}
	}
}

func (s *search) checkDatabase(dir, section string, isExpected bool) {
	if isExpected && !inspect.Exists(dir) {
		s.found.stop(dir, "is missing or empty", section)
		return
	}

	if d := s.inspect(dir); d != nil {
		s.found.stop(d.Path, d.Reason, section)
	}
}

// inspect returns the damage that a database cannot repair, or nil.
func (s *search) inspect(dir string) *inspect.Damage {
	report, err := inspect.Folder(dir)
	for _, path := range report.Rebuilt {
		s.found.rebuild(path, corrupt, path)
	}

	d, _ := errors.AsType[*inspect.Damage](err)
	return d
}

// checkRecords checks the files with decisions that nothing else on the node knows. It follows checkSecrets.
func (s *search) checkRecords() {
	record := trust.FileIn(s.Node.DataDir)
	if isMissing(record) && inventory.Has(record) {
		s.found.stop(record, missing, "trustjson")
	}
	if _, err := trust.ReadPromotions(s.Node.DataDir); fault.KindOf(err) == fault.Corrupt {
		s.found.stop(record, corrupt, "trustjson")
	}

	// Without it, a passive copy would pay and send emails. One that is only damaged keeps the copy passive.
	if restored := passive.File(s.Config); isMissing(restored) && inventory.Has(restored) {
		s.found.stop(restored, missing, "restoredjson")
	}

	if !s.HasStudioSetup() {
		return
	}
	setup := studio.Path(s.Config)
	if isMissing(setup) && inventory.Has(setup) && s.hasEmbeddedOrigin() { // a shared database has a copy
		s.found.stop(setup, missing, "setupjson")
	}
	if _, err := studio.Read(s.Config); fault.KindOf(err) == fault.Corrupt {
		s.found.stop(setup, corrupt+", or origin.master_key_file has another key", "setupjson")
	}
}

func (s *search) checkDerivedFiles() {
	for _, path := range []string{admission.MemoryIn(s.Node.DataDir), s.path("trial.json")} {
		if isCorrupt(path, json.Valid) {
			s.found.rebuild(path, corrupt, path)
		}
	}

	resetKey := s.path("quic-reset.key")
	if info, err := os.Stat(resetKey); err == nil && info.Size() != resetKeyBytes {
		s.found.rebuild(resetKey, corrupt, resetKey)
	}

	if s.ACME.Directory != "" {
		for _, path := range acme.Damaged(acme.Folder(s.Node.DataDir)) {
			s.found.rebuild(path, corrupt, path)
		}
	}
}
