// Package api is the creators' HTTPS API. Operators also use it to inspect and manage the cluster.
// Callers authenticate with the admin token, an API key, an upload link or the studio's cookie.
//
// The package validates requests and writes responses. The work is done by implementations of the
// interfaces declared next to the handlers: Videos, Cluster, Posters and so on. Every error is
// problem+json with a stable type, and every write is recorded in the audit log.
//
// routes.go is the route table; it names the file of each handler. File names begin with the resource:
//
//	videos*    videos and their captions, poster, previews, progress, sites, sessions, statistics; series
//	uploads*   tus uploads, upload links, the check before an upload, supported formats
//	archives*  export and import of videos
//	gates*     a video's gate; explaining, deciding, describing and counting; contract lookup
//	chains*    chains, contracts, holders, tokens
//	people*    login, members, invitations, API keys; the list of everything that grants access
//	viewers*   wallet links and sessions for viewers on customers' sites
//	cluster*   nodes, node invitations, DNS, jobs, gossip keys, rollouts
//	events*    the event stream, activity, webhooks, the audit log
//
// The other files serve all routes:
//
//	access*    authentication and the scope check
//	schema*    openapi.json, field masks, the bridge to gRPC
//	server*    the Server, CORS, idempotency, server-sent events; health, the studio, the IPFS gateway
//
// The subpackages are shop (the routes for selling), rpc (gRPC), schema (field masks), studio (the creators' pages),
// standby (the proxy to the leading origin) and edgeapi (the separate API for other nodes).
package api
