// Package statistics records how much videos were watched: viewers, plays and watch time by day, region and device, and
// for each video which parts were watched, the startup time and the number of stalls. It stores totals and sketches
// that estimate unique viewers, but no addresses, sessions or user agents. To count who was refused, came back or was
// cut off, it keeps the times of the latest decisions for 30 days, under a hash of the wallet.
//
// Every report is added to all rollups that it belongs to, in one transaction, so their totals agree. A query reads a
// row for each day and, for the top videos, the rankings of a few dozen days and months, which stay in memory.
package statistics

import (
	"context"
	"hash/crc32"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

const (
	// MaxDays is how long statistics are kept.
	MaxDays = 400
	// rankingShards is how many rows the ranking of a day or month has. With 10,000 videos, a report rewrites 2 KB of
	// it, and the last year is at most 5,400 rows.
	rankingShards = 128
	// rankingsInMemory is for how many days and months the rankings are kept in memory. A query needs up to 73. With
	// 10,000 videos, a month has about 250 KB.
	rankingsInMemory = 128
)

// Videos are those of the origin; *catalog.Catalog implements it. Both methods fail with NotFound for other videos.
type Videos interface {
	Title(id model.VideoID) (string, error)
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
}

// Store keeps statistics. Safe for concurrent use.
type Store struct {
	db      *kv.DB
	videos  Videos
	days    *kv.Bucket // video, day -> day
	rollups *kv.Bucket // videoKey, libraryKey or rankingKey -> sums; importedKey
	keys    *kv.Bucket // key of a report, or hash of a session -> nothing; decisionsKey -> decisions
	now     func() time.Time

	// rankings has the shards of a span in one row, by its name. Reading them takes two thirds of a query.
	rankings *memo.Mirror[string, []byte]

	importing atomic.Bool
	mu        sync.Mutex // held while rows are changed
}

// New makes a Store in db, which must sync its writes. Now is nil for time.Now. Run imports what earlier releases stored.
func New(db *kv.DB, videos Videos, now func() time.Time) *Store {
	if now == nil {
		now = time.Now
	}
	s := &Store{db: db, videos: videos, now: now,
		days: db.Bucket("statistics"), rollups: db.Bucket("statistics_rollup"), keys: db.Bucket("statistics_key")}
	s.rankings = memo.NewMirror(rankingsInMemory, s.readRankings)
	return s
}

const rankingPrefix = "ranking/"

func dayKey(id model.VideoID, day span) string  { return string(id) + "/" + day.name }
func videoKey(id model.VideoID, of span) string { return "video/" + string(id) + "/" + of.name }
func libraryKey(day span) string                { return "library/" + day.name }
func rankingKey(of span, shard int) string {
	return rankingPrefix + of.name + "/" + strconv.Itoa(shard)
}
func shardOf(id model.VideoID) int { return int(crc32.ChecksumIEEE([]byte(id)) % rankingShards) }

// ttl returns how much longer the row of a span is kept.
func (s *Store) ttl(of span) time.Duration {
	return max(time.Minute, of.end.Add((MaxDays-1)*oneDay).Sub(s.now()))
}

// read calls do with the rollups that exist, and their places in keys. It takes one query.
func (s *Store) read(keys []string, do func(i int, raw []byte) error) error {
	refs := make([]kv.Ref, len(keys))
	for i, key := range keys {
		refs[i] = kv.Ref{Bucket: s.rollups, Key: []byte(key)}
	}
	return s.db.Read(refs, func(i int, raw []byte, err error) error {
		if err != nil {
			return err
		}
		return do(i, raw)
	})
}
