package migrate

import (
	"strings"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Owners of buckets.
const (
	ofOrigin = true  // moves
	ofNode   = false // stays in the node's data folder
)

// buckets has all buckets of the databases "db" and "events". A test fails if one is missing.
var buckets = map[string]bool{
	"account_codes": ofOrigin, "account_entries": ofOrigin, "account_links": ofOrigin, "account_sessions": ofOrigin,
	"account_state": ofOrigin, "previews": ofOrigin, "viewer_sessions": ofOrigin,
	"admission":     ofOrigin,
	"catalog_audit": ofOrigin, "catalog_captions": ofOrigin, "catalog_closed": ofOrigin, "catalog_closings": ofOrigin,
	"catalog_events": ofOrigin, "catalog_feed": ofOrigin, "catalog_manifests": ofOrigin, "catalog_nonces": ofOrigin,
	"catalog_offers": ofOrigin, "catalog_storefront": ofOrigin, "catalog_viewers": ofOrigin,
	"catalog_trash": ofOrigin, "catalog_trash_videos": ofOrigin,
	"catalog_order": ofOrigin, "catalog_posters": ofOrigin, "catalog_replies": ofOrigin, "catalog_series": ofOrigin,
	"catalog_signed_out": ofOrigin, "catalog_sites": ofOrigin, "catalog_videos": ofOrigin, "catalog_vouchers": ofOrigin,
	contentBucket: ofOrigin, // of origins with a database of their own and a bucket
	"event":       ofOrigin, "event_certificate": ofOrigin, "event_index": ofOrigin, "event_key": ofOrigin, "event_state": ofOrigin,
	idBucket: ofOrigin, // of the database, which is in the bucket with the content too
	"alerts": ofOrigin,
	"backup": ofOrigin,
	"key":    ofOrigin,
	"passes": ofOrigin, "pass_names": ofOrigin, "pass_pictures": ofOrigin, "pass_records": ofOrigin, "sponsor": ofOrigin,
	"mail_outbox": ofOrigin, "cards": ofOrigin, "money_grants": ofOrigin, "passkey_domains": ofOrigin,
	"customer_codes": ofOrigin, "customer_devices": ofOrigin,
	"rollout":       ofOrigin,
	"transcription": ofOrigin,
	"shows":         ofOrigin, "show_segments": ofOrigin, "stream_keys": ofOrigin,
	"statistics": ofOrigin, "statistics_key": ofOrigin, "statistics_rollup": ofOrigin,
	"viewer_link_ids": ofOrigin, "viewer_link_wallets": ofOrigin, "viewer_links": ofOrigin, "viewer_links_ended": ofOrigin,
	"viewings": ofOrigin, "positions": ofOrigin,
	"webhook": ofOrigin, "webhook_delivery": ofOrigin, "webhook_position": ofOrigin,

	"operator": ofNode, "publisher": ofNode,
	"closing_untold": ofNode, "cursor": ofNode, "event_outbox": ofNode, "receipt": ofNode, "voucher_copy": ofNode, // of edges
	kv.ProbeBucket: ofNode,
	sharedBucket:   ofNode, // exists only where origins share a database
}

const (
	contentBucket = "content" // rows of origin/store, with where their blocks are
	idBucket      = "database"
	sharedBucket  = "shared" // what origins with one database agree on
)

// Known reports whether a bucket is in the list. Those of a watcher's chains begin with chain_.
func Known(bucket string) bool {
	_, known := buckets[bucket]
	return known || strings.HasPrefix(bucket, "chain_")
}

// moves reports whether the rows of a bucket belong to the origin. Unknown ones, of another release, do.
func moves(bucket string) bool {
	origins, known := buckets[bucket]
	return (origins || !known) && !strings.HasPrefix(bucket, "chain_")
}
