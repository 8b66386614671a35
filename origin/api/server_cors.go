package api

import (
	"net/http"

	"github.com/rs/cors"

	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// allowOrigins lets pages of these origins call the API and read the headers of its answers. It also allows the tus
// headers that the API refuses, so that a page sees the API's error and not one about CORS.
func allowOrigins(origins []string) *cors.Cors {
	options := corsOptions()
	options.AllowedOrigins = origins
	if patterns, sites := domain.Patterns(origins); len(patterns) > 0 {
		listed := cors.New(cors.Options{AllowedOrigins: sites})
		options.AllowOriginVaryRequestFunc = func(r *http.Request, origin string) (bool, []string) {
			return len(sites) > 0 && listed.OriginAllowed(r) || domain.Page(origin, patterns, nil), nil
		}
	}
	return cors.New(options)
}

// corsFor lets a page call the API if may accepts the page's origin for the request.
func corsFor(may func(r *http.Request, origin string) bool) *cors.Cors {
	options := corsOptions()
	options.AllowOriginVaryRequestFunc = func(r *http.Request, origin string) (bool, []string) { return may(r, origin), nil }
	return cors.New(options)
}

func corsOptions() cors.Options {
	return cors.Options{
		AllowedMethods: []string{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"},
		AllowedHeaders: []string{"Authorization", "Content-Type", "Idempotency-Key", obs.RequestIDHeader, "Range", "If-Range", "If-Match", "If-None-Match",
			"Tus-Resumable", "Upload-Length", "Upload-Metadata", "Upload-Offset", "Upload-Checksum", "Upload-Concat", "Upload-Defer-Length",
			"X-HTTP-Method-Override", "X-Requested-With",
			"Connect-Protocol-Version", "Connect-Timeout-Ms", "Grpc-Timeout", "X-Grpc-Web", "X-User-Agent"},
		ExposedHeaders: []string{"Location", obs.RequestIDHeader, upload.VideoHeader, "Idempotent-Replayed", "Retry-After", "Allow", "WWW-Authenticate",
			"ETag", "Accept-Ranges", "Content-Range", "Content-Disposition",
			"Tus-Resumable", "Tus-Version", "Tus-Extension", "Tus-Max-Size", "Tus-Checksum-Algorithm",
			"Upload-Offset", "Upload-Length", "Upload-Metadata", "Upload-Expires",
			"Grpc-Status", "Grpc-Message", "Grpc-Status-Details-Bin"},
		MaxAge: 600,
	}
}
