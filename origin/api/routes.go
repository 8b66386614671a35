package api

import (
	"slices"

	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/api/status"
	"github.com/streamgate/streamgate/origin/rest"
)

// routes lists all routes of the API. openapi.json describes the same ones.
func (s *Server) routes() []rest.Route {
	routes := []rest.Route{
		{Pattern: "GET /healthz", Handle: s.healthz, Quiet: true},
		{Pattern: "GET /readyz", Handle: s.readyz, Quiet: true},
		{Pattern: "GET /openapi.json", Handle: s.openapi}, // the same text as in the public repository
		{Pattern: "GET /{$}", Handle: s.studio(Studio.Page)},
		{Pattern: "GET /studio/assets/{file}", Handle: s.studio(Studio.Asset)},
		{Pattern: "GET /client.tgz", Handle: s.clientPackage},
		{Pattern: "GET /ipfs/{cid}", Handle: s.byCID, Stream: true},
		{Pattern: "GET /ipfs/{cid}/{path...}", Handle: s.byCID, Stream: true},
	}
	routes = append(routes, s.loginRoutes()...)
	routes = append(routes, s.shop.PublicRoutes()...)
	for _, r := range s.accountRoutes() {
		r.Handle = s.masked(r)
		r.Handle = s.protect(r)
		routes = append(routes, r)
	}
	return routes
}

// accountRoutes lists the routes for callers with an account or a key, under the file that has their
// handler. Each names the Scope that a caller needs; testdata/who_may.txt says which roles have it.
func (s *Server) accountRoutes() []rest.Route {
	return slices.Concat([]rest.Route{
		// videos.go
		{Pattern: "GET /v1/videos", Scope: account.VideosRead, TestKeys: true, Handle: s.listVideos},
		{Pattern: "POST /v1/videos", Scope: account.VideosWrite, TestKeys: true, Handle: s.createVideo, Action: "video.create"},
		{Pattern: "GET /v1/videos/{video}", Scope: account.VideosRead, Handle: s.getVideo},
		{Pattern: "POST /v1/videos/{video}:publish", Scope: account.VideosWrite, Handle: s.publish(true), Action: "video.publish"},
		{Pattern: "POST /v1/videos/{video}:unpublish", Scope: account.VideosWrite, Handle: s.publish(false), Action: "video.unpublish"},
		{Pattern: "POST /v1/videos/{video}:replace", Scope: account.VideosWrite, Handle: s.replace, Action: "video.replace"},
		// videos_batch.go
		{Pattern: "POST /v1/videos:batch", Scope: account.VideosWrite, Handle: s.batch, Action: "video.batch"},
		// videos_captions.go
		{Pattern: "GET /v1/videos/{video}/captions", Scope: account.VideosRead, Handle: s.listCaptions},
		{Pattern: "POST /v1/videos/{video}/captions", Scope: account.VideosWrite, Handle: s.addCaptions, Action: "captions.add", Stream: true},
		{Pattern: "POST /v1/videos/{video}/captions:read", Scope: account.VideosWrite, Handle: s.readCaptions, Stream: true},
		{Pattern: "GET /v1/videos/{video}/captions/{captions}", Scope: account.VideosRead, Handle: s.getCaptions},
		{Pattern: "PUT /v1/videos/{video}/captions/{captions}", Scope: account.VideosWrite, Handle: s.putCaptions, Action: "captions.set", Stream: true},
		{Pattern: "DELETE /v1/videos/{video}/captions/{captions}", Scope: account.VideosWrite, Handle: s.deleteCaptions, Action: "captions.remove"},
		{Pattern: "GET /v1/transcription", Scope: account.VideosRead, Handle: s.getTranscriptionSettings},
		{Pattern: "PUT /v1/transcription", Scope: account.VideosWrite, Handle: s.putTranscriptionSettings, Action: "transcription.setForAll"},
		{Pattern: "POST /v1/videos/{video}/transcription", Scope: account.VideosWrite, Handle: s.startTranscription, Action: "transcription.start"},
		{Pattern: "GET /v1/videos/{video}/transcription", Scope: account.VideosRead, Handle: s.getTranscription},
		{Pattern: "DELETE /v1/videos/{video}/transcription", Scope: account.VideosWrite, Handle: s.cancelTranscription, Action: "transcription.cancel"},
		// videos_cut.go
		{Pattern: "GET /v1/videos/{video}/earlier_files", Scope: account.VideosRead, Handle: s.listEarlierFiles},
		{Pattern: "POST /v1/videos/{video}:undo", Scope: account.VideosWrite, Handle: s.undo, Action: "video.undo"},
		{Pattern: "POST /v1/videos/{video}:keepFile", Scope: account.VideosWrite, Handle: s.keepFile, Action: "video.keepFile"},
		{Pattern: "POST /v1/videos/{video}:releaseFile", Scope: account.VideosWrite, Handle: s.releaseFile, Action: "video.releaseFile"},
		{Pattern: "POST /v1/videos/{video}:dropPrevious", Scope: account.VideosWrite, Handle: s.dropPrevious, Action: "video.dropPrevious"},
		{Pattern: "POST /v1/videos/{video}:trim", Scope: account.VideosWrite, Handle: s.trim, Action: "video.trim"},
		{Pattern: "POST /v1/videos/{video}:clip", Scope: account.VideosWrite, Handle: s.clip, Action: "video.clip"},
		{Pattern: "POST /v1/videos/{video}:makeTrailer", Scope: account.VideosWrite, Handle: s.makeTrailer,
			Action: "video.makeTrailer"},
		// videos_download.go
		{Pattern: "GET /v1/videos/{video}/file", Scope: account.Owners, Handle: s.downloadVideo, Stream: true,
			Action: "video.download"},
		// videos_edit.go
		{Pattern: "PATCH /v1/videos/{video}", Scope: account.VideosWrite, Handle: s.patchVideo, Action: "video.update"},
		// videos_chapters.go
		{Pattern: "PUT /v1/videos/{video}/chapters", Scope: account.VideosWrite, Handle: s.putChapters, Action: "chapters.set"},
		{Pattern: "POST /v1/videos/{video}/chapters:read", Scope: account.VideosWrite, Handle: s.readChapters},
		// videos_poster.go
		{Pattern: "GET /v1/videos/{video}/poster", Scope: account.VideosRead, Handle: s.getPoster},
		{Pattern: "PUT /v1/videos/{video}/poster", Scope: account.VideosWrite, Handle: s.putPoster, Action: "poster.set", Stream: true},
		{Pattern: "DELETE /v1/videos/{video}/poster", Scope: account.VideosWrite, Handle: s.deletePoster, Action: "poster.reset"},
		{Pattern: "GET /v1/videos/{video}/frame", Scope: account.VideosWrite, Handle: s.getFrame},
		// videos_previews.go
		{Pattern: "POST /v1/videos/{video}/previews", Scope: account.VideosWrite, Handle: s.startPreview, Action: "preview.start"},
		// videos_progress.go
		{Pattern: "GET /v1/videos/{video}/progress", Scope: account.VideosRead, Handle: s.progress},
		{Pattern: "GET /v1/videos/{video}/events", Scope: account.VideosRead, Handle: s.events, Stream: true},
		// videos_series.go
		{Pattern: "GET /v1/series", Scope: account.VideosRead, Handle: s.listSeries},
		{Pattern: "POST /v1/series", Scope: account.VideosWrite, Handle: s.createSeries, Action: "series.create"},
		{Pattern: "GET /v1/series/{series}", Scope: account.VideosRead, Handle: s.getSeries},
		{Pattern: "PATCH /v1/series/{series}", Scope: account.VideosWrite, Handle: s.patchSeries, Action: "series.update"},
		{Pattern: "DELETE /v1/series/{series}", Scope: account.VideosWrite, Handle: s.deleteSeries, Action: "series.delete"},
		// videos_sessions.go
		{Pattern: "GET /v1/videos/{video}/sessions", Scope: account.SessionsRead, Handle: s.sessions},
		// videos_shows.go
		{Pattern: "GET /v1/shows", Scope: account.VideosRead, Handle: s.listShows},
		{Pattern: "POST /v1/shows", Scope: account.VideosWrite, Handle: s.createShow, Action: "show.create", Secret: true},
		{Pattern: "GET /v1/shows/{video}", Scope: account.VideosRead, Handle: s.getShow},
		{Pattern: "PATCH /v1/shows/{video}", Scope: account.VideosWrite, Handle: s.changeShow, Action: "show.change"},
		{Pattern: "POST /v1/shows/{video}:start", Scope: account.VideosWrite, Handle: s.startShow, Action: "show.start"},
		{Pattern: "POST /v1/shows/{video}:resetKey", Scope: account.VideosWrite, Handle: s.resetStreamKey,
			Action: "show.resetKey", Secret: true},
		{Pattern: "POST /v1/shows/{video}:end", Scope: account.VideosWrite, Handle: s.endShow, Action: "show.end"},
		{Pattern: "POST /v1/shows/{video}:transcode", Scope: account.VideosWrite, Handle: s.transcodeShow,
			Action: "show.transcode"},
		// videos_sites.go
		{Pattern: "GET /v1/videos/{video}/sites", Scope: account.VideosRead, Handle: s.getVideoSites},
		{Pattern: "PUT /v1/videos/{video}/sites", Scope: account.VideosWrite, Handle: s.putVideoSites, Action: "sites.set"},
		{Pattern: "GET /v1/sites", Scope: account.VideosRead, TestKeys: true, Handle: s.getSites},
		{Pattern: "PUT /v1/sites", Scope: account.VideosWrite, TestKeys: true, Handle: s.putSites, Action: "sites.setForAll"},
		// videos_statistics.go
		{Pattern: "GET /v1/videos/{video}/statistics", Scope: account.SessionsRead, Handle: s.videoStatistics},
		{Pattern: "DELETE /v1/videos/{video}/statistics", Scope: account.VideosWrite, Handle: s.eraseStatistics, Action: "statistics.erase"},
		{Pattern: "GET /v1/statistics", Scope: account.SessionsRead, Handle: s.analytics},
		{Pattern: "GET /v1/statistics:export", Scope: account.SessionsRead, Handle: s.exportAnalytics},
		// videos_trash.go
		{Pattern: "DELETE /v1/videos/{video}", Scope: account.VideosWrite, Handle: s.deleteVideo, Action: "video.delete"},
		{Pattern: "POST /v1/videos/{video}:restore", Scope: account.VideosWrite, Handle: s.restoreVideo, Action: "video.restore"},
		{Pattern: "GET /v1/trash", Scope: account.VideosRead, Handle: s.listTrash},
		{Pattern: "DELETE /v1/trash", Scope: account.VideosWrite, Handle: s.emptyTrash, Action: "trash.empty"},
		// videos_traces.go
		{Pattern: "POST /v1/videos/{video}/traces", Scope: account.SessionsRead, Handle: s.startTrace, Action: "trace.start"},
		{Pattern: "PUT /v1/videos/{video}/traces/{trace}/copy", Scope: account.SessionsRead, Handle: s.putTraceCopy, Stream: true},
		{Pattern: "GET /v1/videos/{video}/traces/{trace}", Scope: account.SessionsRead, Handle: s.getTrace},
		{Pattern: "DELETE /v1/videos/{video}/traces/{trace}", Scope: account.SessionsRead, Handle: s.deleteTrace, Action: "trace.delete"},

		// storefront.go
		{Pattern: "GET /v1/site", Scope: account.VideosRead, Handle: s.getSite},
		{Pattern: "PATCH /v1/site", Scope: account.VideosWrite, Handle: s.patchSite, Action: "site.update"},
		{Pattern: "GET /v1/site/emails/{email}", Scope: account.VideosRead, Handle: s.previewEmail},
		{Pattern: "PUT /v1/site/logo", Scope: account.VideosWrite, Handle: s.putLogo, Action: "site.setLogo", Stream: true},
		{Pattern: "DELETE /v1/site/logo", Scope: account.VideosWrite, Handle: s.deleteLogo, Action: "site.removeLogo"},

		// uploads.go
		{Pattern: "GET /v1/formats", Scope: account.SignedIn, TestKeys: true, Handle: s.formats},
		{Pattern: "OPTIONS /v1/uploads", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true},
		{Pattern: "POST /v1/uploads", Scope: account.Upload, TestKeys: true, Handle: s.createUpload, Stream: true, Action: "upload.create"},
		{Pattern: "OPTIONS /v1/uploads/{upload}", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true},
		{Pattern: "HEAD /v1/uploads/{upload}", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true},
		{Pattern: "PATCH /v1/uploads/{upload}", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true},
		{Pattern: "DELETE /v1/uploads/{upload}", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true, Action: "upload.terminate"},
		{Pattern: "POST /v1/uploads/{upload}", Scope: account.Upload, TestKeys: true, Handle: s.uploads, Stream: true}, // X-HTTP-Method-Override
		// uploads_check.go
		{Pattern: "POST /v1/uploads:check", Scope: account.VideosWrite, TestKeys: true, Handle: s.checkUpload, Stream: true},
		// uploads_fetch.go
		{Pattern: "POST /v1/uploads:fetch", Scope: account.VideosWrite, Handle: s.fetchUpload, Action: "upload.fetch"},
		// uploads_link.go
		{Pattern: "POST /v1/upload_links", Scope: account.VideosWrite, TestKeys: true, Handle: s.makeUploadLink, Action: "uploadLink.create", Secret: true},

		// archives.go
		{Pattern: "GET /v1/videos/{video}/archive", Scope: account.VideosWrite, Handle: s.exportVideo, Stream: true, Action: "video.export"},
		{Pattern: "POST /v1/archives", Scope: account.VideosWrite, Handle: s.importVideo, Stream: true, Action: importAction},
		{Pattern: "GET /v1/recipient", Scope: account.VideosRead, Handle: s.recipient},
		// archives_import.go
		{Pattern: "GET /v1/archives", Scope: account.VideosRead, Handle: s.listArchives},
		{Pattern: "GET /v1/archives/{archive}", Scope: account.VideosRead, Handle: s.getArchive},
		{Pattern: "POST /v1/archives/{archive}:import", Scope: account.VideosWrite, Handle: s.importArchive, Action: "archive.import"},

		// gates.go
		{Pattern: "GET /v1/videos/{video}/gate", Scope: account.VideosRead, Handle: s.getGate},
		{Pattern: "PUT /v1/videos/{video}/gate", Scope: account.VideosWrite, Handle: s.putGate, Action: "gate.set"},
		// gates_builder.go
		{Pattern: "POST /v1/gates:count", Scope: account.VideosRead, TestKeys: true, Handle: s.countGate},
		{Pattern: "POST /v1/gates:describe", Scope: account.VideosRead, TestKeys: true, Handle: s.describeGate},
		// gates_compare.go
		{Pattern: "POST /v1/gates:compare", Scope: account.VideosRead, Handle: s.compareGate},
		{Pattern: "POST /v1/videos:countLoss", Scope: account.VideosRead, TestKeys: true, Handle: s.countLoss},
		{Pattern: "GET /v1/contracts:lookup", Scope: account.VideosRead, Handle: s.lookUpContract},
		// gates_explain.go
		{Pattern: "POST /v1/gates:explain", Scope: account.VideosRead, TestKeys: true, Handle: s.explain},
		// gates_wallets.go
		{Pattern: "POST /v1/gates:decide", Scope: account.VideosRead, TestKeys: true, Handle: s.decideMany},
		{Pattern: "POST /v1/gates:estimate", Scope: account.VideosRead, TestKeys: true, Handle: s.estimate},
		{Pattern: "POST /v1/wallets:read", Scope: account.VideosRead, TestKeys: true, Handle: s.readWalletList},

		// chains.go
		{Pattern: "GET /v1/chains", Scope: account.VideosRead, TestKeys: true, Handle: s.chains},
		{Pattern: "GET /v1/contracts", Scope: account.VideosRead, Handle: s.contracts},
		// chains_tokens.go
		{Pattern: "GET /v1/contracts/{contract}/holders", Scope: account.VideosRead, Handle: s.holders},
		{Pattern: "GET /v1/contracts/{contract}/holders/{wallet}/history", Scope: account.VideosRead, Handle: s.holderHistory},
		{Pattern: "GET /v1/contracts/{contract}/transfers", Scope: account.VideosRead, Handle: s.transfers},
		{Pattern: "GET /v1/tokens", Scope: account.VideosRead, Handle: s.tokens},
		{Pattern: "GET /v1/tokens/{token}/history", Scope: account.VideosRead, Handle: s.tokenHistory},

		// people.go
		{Pattern: "GET /v1/members", Scope: account.PeopleRead, Handle: s.members},
		{Pattern: "PATCH /v1/members/{member}", Scope: account.PeopleWrite, Handle: s.patchMember, Action: "member.update"},
		{Pattern: "DELETE /v1/members/{member}", Scope: account.PeopleWrite, Handle: s.remove(account.Member), Action: "member.remove"},
		{Pattern: "GET /v1/invitations", Scope: account.PeopleRead, Handle: s.invitations},
		{Pattern: "POST /v1/invitations", Scope: account.PeopleWrite, Handle: s.invite, Action: "member.invite", Secret: true},
		{Pattern: "DELETE /v1/invitations/{invitation}", Scope: account.PeopleWrite, Handle: s.remove(account.Invitation), Action: "member.uninvite"},
		{Pattern: "DELETE /v1/keys/{key}", Scope: account.PeopleWrite, Handle: s.remove(account.Key), Action: "key.end"},
		// people_grants.go, where each kind of grants has its scopes
		{Pattern: "GET /v1/grants", Scope: account.SignedIn, Handle: s.grants},
		{Pattern: "DELETE /v1/grants/{kind}/{grant}", Scope: account.SignedIn, Handle: s.endGrant, Action: "grant.end"},
		{Pattern: "POST /v1/grants/{kind}/{grant}:confirm", Scope: account.PeopleWrite, Handle: s.confirmGrant, Action: "grant.confirm"},
		{Pattern: "POST /v1/grants/{kind}/{grant}:adopt", Scope: account.Owners, Handle: s.adoptGrant, Action: "grant.adopt", Secret: true},
		{Pattern: "POST /v1/grants:revoke", Scope: account.PeopleWrite, Handle: s.revokeGrants, Action: "grant.revoke"},
		// people_keys.go
		{Pattern: "GET /v1/keys", Scope: account.PeopleRead, Handle: s.keys},
		{Pattern: "POST /v1/keys", Scope: account.PeopleWrite, Handle: s.createKey, Action: "key.create", Secret: true},
		// people_login.go
		{Pattern: "GET /v1/whoami", Scope: account.SignedIn, TestKeys: true, Handle: s.whoami},
		{Pattern: "POST /v1/login_links", Scope: account.PeopleWrite, Handle: s.makeLoginLink, Action: "loginLink.create", Secret: true},
		// people_passkeys.go
		{Pattern: "GET /v1/passkeys", Scope: account.SignedIn, Handle: s.ownPasskeys},
		{Pattern: "POST /v1/passkeys", Scope: account.SignedIn, Handle: s.addPasskey, Action: "passkey.add"},
		{Pattern: "DELETE /v1/passkeys/{passkey}", Scope: account.SignedIn, Handle: s.removePasskey, Action: "passkey.remove"},
		{Pattern: "POST /v1/members/{member}:recover", Scope: account.PeopleWrite, Handle: s.recoverMember,
			Action: "member.recover", Secret: true},

		// viewers.go
		{Pattern: "POST /v1/viewer_links:prepare", Scope: account.ViewersWrite, Handle: s.prepareViewerLink},
		{Pattern: "POST /v1/viewer_links", Scope: account.ViewersWrite, Handle: s.linkViewer, Action: "viewerLink.create"},
		{Pattern: "GET /v1/viewer_links", Scope: account.ViewersRead, Handle: s.viewerLinks},
		{Pattern: "DELETE /v1/viewer_links/{link}", Scope: account.ViewersWrite, Handle: s.endViewerLink, Action: "viewerLink.end"},
		{Pattern: "POST /v1/viewer_sessions", Scope: account.ViewersWrite, Handle: s.openViewerSession},

		// cluster_dns.go
		{Pattern: "POST /v1/nodes/{node}:setWeight", Scope: account.NodesWrite, Handle: s.overriding(WeightSet, s.setWeight), Action: "node.setWeight"},
		{Pattern: "GET /v1/dns:explain", Scope: account.NodesRead, Handle: s.explainDNS},
		// cluster_invitations.go
		{Pattern: "GET /v1/node_invitations", Scope: account.NodesRead, Handle: s.nodeInvitations},
		{Pattern: "POST /v1/node_invitations", Scope: account.NodesWrite, Handle: s.inviteNode, Action: "node.invite"},
		{Pattern: "DELETE /v1/node_invitations/{invitation}", Scope: account.NodesWrite, Handle: s.revokeNodeInvitation, Action: "node.uninvite"},
		// cluster_jobs.go
		{Pattern: "GET /v1/jobs", Scope: account.VideosRead, Handle: s.jobs},
		// cluster_keys.go
		{Pattern: "POST /v1/cluster:rotateGossipKey", Scope: account.NodesWrite, Handle: s.rotateKeys, Action: "cluster.rotateGossipKey"},
		// cluster_nodes.go
		{Pattern: "GET /v1/nodes", Scope: account.NodesRead, Handle: s.nodes},
		{Pattern: "GET /v1/nodes/{node}", Scope: account.NodesRead, Handle: s.node},
		{Pattern: "DELETE /v1/nodes/{node}", Scope: account.NodesWrite, Handle: s.removeNode, Action: "node.remove"},
		{Pattern: "POST /v1/nodes/{node}:drain", Scope: account.NodesWrite, Handle: s.overriding(Drained, s.drain(true)), Action: "node.drain"},
		{Pattern: "POST /v1/nodes/{node}:undrain", Scope: account.NodesWrite, Handle: s.overriding(Undrained, s.drain(false)), Action: "node.undrain"},
		{Pattern: "POST /v1/nodes/{node}:replaceCertificate", Scope: account.NodesWrite, Handle: s.replaceCertificate, Action: "node.replaceCertificate"},
		// cluster_rollouts.go
		{Pattern: "GET /v1/releases", Scope: account.NodesRead, Handle: s.releases},
		{Pattern: "GET /v1/rollouts", Scope: account.NodesRead, Handle: s.rollouts},
		{Pattern: "POST /v1/rollouts", Scope: account.NodesWrite, Handle: s.startRollout, Action: "rollout.start"},
		{Pattern: "GET /v1/rollouts/{rollout}", Scope: account.NodesRead, Handle: s.rollout},
		{Pattern: "POST /v1/rollouts/{rollout}:undo", Scope: account.NodesWrite, Handle: s.undoRollout, Action: "rollout.undo"},
		{Pattern: "POST /v1/rollouts/{rollout}:commit", Scope: account.NodesWrite, Handle: s.commitRollout, Action: "rollout.commit"},

		// events.go
		{Pattern: "GET /v1/events", Scope: account.SessionsRead, Handle: s.listEvents, Stream: true},
		{Pattern: "DELETE /v1/events", Scope: account.PeopleWrite, Handle: s.eraseEvents, Action: "events.erase"},
		// events_activity.go
		{Pattern: "GET /v1/activity", Scope: account.SessionsRead, Handle: s.activity},
		// events_audit.go
		{Pattern: "GET /v1/audit", Scope: account.AuditRead, Handle: s.audit},
		// events_webhooks.go
		{Pattern: "GET /v1/webhooks", Scope: account.PeopleRead, Handle: s.webhooks},
		{Pattern: "POST /v1/webhooks", Scope: account.PeopleWrite, Handle: s.createWebhook, Action: "webhook.create", Secret: true},
		{Pattern: "GET /v1/webhooks/{webhook}", Scope: account.PeopleRead, Handle: s.webhook},
		{Pattern: "PATCH /v1/webhooks/{webhook}", Scope: account.PeopleWrite, Handle: s.patchWebhook, Action: "webhook.update"},
		{Pattern: "DELETE /v1/webhooks/{webhook}", Scope: account.PeopleWrite, Handle: s.deleteWebhook, Action: "webhook.delete"},
		{Pattern: "POST /v1/webhooks/{webhook}:rotateSecret", Scope: account.PeopleWrite, Handle: s.rotateWebhookSecret, Action: "webhook.rotateSecret", Secret: true},
		{Pattern: "POST /v1/webhooks/{webhook}:test", Scope: account.PeopleWrite, Handle: s.testWebhook, Action: "webhook.test"},
		{Pattern: "GET /v1/webhooks/{webhook}/deliveries", Scope: account.PeopleRead, Handle: s.deliveries},
		{Pattern: "POST /v1/webhooks/{webhook}/deliveries/{delivery}:resend", Scope: account.PeopleWrite, Handle: s.resendDelivery, Action: "webhook.resend"},
	}, s.shop.AccountRoutes(), status.Handlers{Monitor: s.Monitor}.Routes(),
		setup.Handlers{Service: s.Setup, Accounts: s.Accounts}.Routes())
}
