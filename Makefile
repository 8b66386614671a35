# StreamGate. `make help` lists the everyday targets, `make help-all` all of them.
SHELL        := bash
.SHELLFLAGS  := -euo pipefail -c
.DELETE_ON_ERROR:
BIN          := bin
VERSION      := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
LDFLAGS      := -s -w -X main.version=$(VERSION)
GO           := go
PKGS         := ./...

EVERYDAY := demo dev-web build quick check test test-all lint generate web docs-site package setup clean help-all
DESCRIBE := awk -F':.*\#\# ' '{printf "  %-22s %s\n", $$1, $$2}'

.PHONY: help help-all
help: ## list the everyday targets
	@for target in $(EVERYDAY); do grep -hE "^$$target:.*## " $(MAKEFILE_LIST); done | $(DESCRIBE)
help-all: ## list all targets, with the single suites and the benchmarks
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sort | $(DESCRIBE)

# Tests judge times and stalls only with TIMED=yes. `make check`, `make test` and the targets made for
# them must pass on a busy machine, so they turn it off.
export TIMED ?= yes
quick check test test-short test-main test-browser-main test-reorg-short test-chaos-short test-payments-short: override TIMED = no

.PHONY: quick
quick: ## format, vet and test what has changed since BASE=HEAD; run it before each commit
	@CLUSTER_TESTS='$(CLUSTER_TESTS)' test/quick/run.sh

# The three tiers (docs/testing.md).
# Steps that use one core or mostly wait run two at a time. The Go tests use all cores and run alone.
IN_PAIRS = --no-print-directory --jobs 2 --output-sync=target TIMED=no
.PHONY: check test test-all
check: setup web web/node_modules/.installed ## lint, type checks, and the fast tests of every package and page
	@$(MAKE) $(IN_PAIRS) lint check-proto test-web
	@$(MAKE) --no-print-directory test-short
	@echo "all checks passed"

test: setup build web/node_modules/.installed ## all packages, web, contracts, the main job end to end and in a browser, short chaos, reorg, payment and API model runs
	contracts/install.sh
	@$(MAKE) --no-print-directory TIMED=no test-go
	@$(MAKE) $(IN_PAIRS) test-main test-web test-contracts test-browser-main test-chaos-short test-reorg-short test-api-model test-payments-short
	@echo "all tests passed"

test-all: setup check-generated build lint test-units test-unit test-race test-web test-contracts test-tus test-mail test-proxy test-cdn test-sandbox-quick test-files-short test-monitoring-quick test-integration test-install test-upgrade-previous test-upgrade test-reorg test-chaos test-payments test-cards test-api-model test-browser test-browsers test-course test-opening-night test-docs-site ## every suite that a release must pass, with time limits; needs an idle machine
	@echo "all tests passed"

.PHONY: setup
setup: ## install the Debian and npm packages for building and testing
	@deploy/setup.sh

.PHONY: setup-demo
setup-demo:
	@deploy/setup.sh demo

.PHONY: setup-proxies
setup-proxies:
	@deploy/setup.sh proxies

.PHONY: web
web: ## rebuild the pages if their sources have changed; web/dist is committed
	@web/build.sh
web/node_modules/.installed: web/package-lock.json
	@web/install.sh

.PHONY: client
client: web/node_modules/.installed ## rebuild the TypeScript client and pack it into dist/; web/client/package is committed
	web/client/build.sh
	mkdir -p dist
	npm pack --silent --pack-destination dist ./web/client/package

.PHONY: docs-site
docs-site: ## render docs/ as a static site with search into dist/docs-site; BASE=/manual/ for a path on your server
	@BASE='$(BASE)' web/manual/build.sh

.PHONY: docs-screenshots
docs-screenshots: setup build web/node_modules/.installed ## follow the creators' guides in browsers, and renew their pictures in docs/images
	SCREENSHOTS=$(CURDIR)/docs/images test/browser/run.sh guides.test.mjs trailer.test.mjs
	SCREENSHOTS=$(CURDIR)/docs/images test/release/course/run.sh

.PHONY: test-docs-site
test-docs-site: setup docs-site ## the rendered manual in Chromium: its sidebar, its search, and its size on a phone
	test/browser/install.sh
	node --test test/browser/manual/site.test.mjs

.PHONY: test-client
test-client: build web/node_modules/.installed ## install the TypeScript client in an empty project and use it with a real origin; a minute
	test/interop/client/run.sh

.PHONY: build
build: $(BIN)/streamgate $(BIN)/streamgate-devchain ## build streamgate and the separate dev chain into bin/
# Go decides whether they are up to date: it knows the embedded files, and ignores tests.
.PHONY: $(BIN)/streamgate $(BIN)/streamgate-devchain
$(BIN)/streamgate: web
	$(GO) build -ldflags '$(LDFLAGS)' -o $@ .
$(BIN)/streamgate-devchain:
	$(GO) build -ldflags '$(LDFLAGS)' -o $@ ./chain/devchain/cmd

.PHONY: build-edge
build-edge: web ## build bin/streamgate-edge, which has only the edge role
	$(GO) build -tags edge -ldflags '$(LDFLAGS)' -o $(BIN)/streamgate-edge .

.PHONY: package
package: web ## build packages, tarballs and container images into dist/; ARCH=amd64, VERSION=0.4.0, ONLY=deb,rpm,tar,edge,origin
	ARCH='$(ARCH)' VERSION='$(if $(filter command line environment,$(origin VERSION)),$(VERSION))' ONLY='$(ONLY)' deploy/package/build.sh

.PHONY: profile
profile: setup build ## record the CPU profile with which packages are optimized; 2 minutes
	deploy/package/profile/run.sh

.PHONY: test-packages
test-packages: web ## install, start, upgrade and remove every package and image of this machine's architecture; FLAGS
	test/release/packages/run.sh $(FLAGS)

.PHONY: test-deploy
test-deploy: ## follow docs/deploy.md word for word: from the previous release and back, and through a rollout; 10 minutes plus builds
	test/release/deploy/run.sh

.PHONY: test-rollouts
test-rollouts: setup build web/node_modules/.installed ## good and bad releases by canary and blue-green, under browsers and ffmpeg; needs an idle machine; RUN=Bad
	test/browser/install.sh
	$(GO) test -vet=off -count=1 -timeout 60m -v -run '$(RUN)' ./test/release/rollouts

.PHONY: test-compose
test-compose: web ## validate the Compose file, and run its commands in the images' root file systems
	test/release/compose/run.sh

.PHONY: test-units
test-units: ## check the systemd service; a second
	deploy/systemd/check.sh

.PHONY: demo
demo: setup-demo build ## run a whole cluster on this machine; FILES="a.mp4 b.mkv" DEMO_FLAGS=--json
	@exec $(BIN)/streamgate demo $(DEMO_FLAGS) $(FILES)

.PHONY: dev-web
dev-web: setup-demo web/node_modules/.installed ## the watch page and the studio with hot reload, against a demo; FILES, DEMO_FLAGS="--ports 5200"
	@[ -x $(BIN)/streamgate ] || $(MAKE) --no-print-directory build
	@exec web/dev/run.sh $(DEMO_FLAGS) $(FILES)

# `make lint` and `make quick` vet, so the tests need not. Many tests mostly wait, so several packages
# share a core unless times are judged.
TEST = $(GO) test -vet=off -parallel 8 $(if $(filter no,$(TIMED)),-p $(shell echo $$((2 * $$(nproc)))))

# Packages with tests, except those that run whole clusters and have their own targets.
CLUSTER_TESTS := /test/(e2e|release|interop/(monitoring|proxy|cdn)|faults/(apimodel|mail|openingnight|payments))
TESTED = $(GO) list -f '{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}' $(PKGS) | grep -vE '$(CLUSTER_TESTS)'
RACE ?= ./internal/storage/kv ./internal/process/lifecycle ./actors/... ./cluster/... ./edge/... ./origin/catalog ./origin/events/event ./origin/events/webhook

.PHONY: test-short
test-short: ## the fast tests of every package
	$(TEST) -short -timeout 5m $$($(TESTED))

.PHONY: test-go
test-go: test-unit test-race

.PHONY: test-unit
test-unit: setup ## unit and property tests, with the seeds of the fuzz tests; without the packages of test-race
	contracts/install.sh
	$(TEST) -timeout 10m $$(comm -23 <($(TESTED) | sort) <($(GO) list $(RACE) | sort))

.PHONY: test-race
test-race: ## tests of concurrent packages with the race detector; RACE=./... for all
	$(TEST) -race -timeout 15m $(RACE)

.PHONY: test-race-cluster
test-race-cluster: setup web ## end-to-end tests with a cluster built with the race detector
	@rm -rf test/artifacts/race && mkdir -p test/artifacts/race
	$(GO) build -race -o test/artifacts/race/streamgate .
	GORACE="log_path=$(CURDIR)/test/artifacts/race/report" STREAMGATE_BIN=$(CURDIR)/test/artifacts/race/streamgate $(GO) test -count=1 -timeout 15m ./test/e2e
	@! ls test/artifacts/race/report* 2>/dev/null || { cat test/artifacts/race/report*; exit 1; }

.PHONY: test-web
test-web: web web/node_modules/.installed ## unit tests and size budgets of the pages
	cd web && npm test --silent

.PHONY: test-integration
test-integration: build ## end-to-end tests with one process per node
	$(GO) test -vet=off -p 1 -timeout 20m -count=1 ./test/e2e/...

.PHONY: test-main
test-main: build ## the main job end to end: upload, play, revoke, restore, fail over
	$(GO) test -vet=off -short -timeout 10m -count=1 ./test/e2e ./test/e2e/live

.PHONY: test-live
test-live: setup build web/node_modules/.installed ## live shows: encoders, players, faults and the recording
	$(GO) test -vet=off -timeout 30m -count=1 ./test/e2e/live
	test/browser/run.sh live.test.mjs tracks.test.mjs waiting.test.mjs
	test/interop/players/run.sh live

.PHONY: test-install
test-install: ## install the last commit with `go install` and run its demo in an empty directory; 2 minutes
	$(GO) test -timeout 15m -count=1 -v ./test/release/install

.PHONY: test-api
test-api: setup build ## the API: every route and role, answers against the schema, REST against gRPC, earlier clients; 3 minutes
	PATH="$$(proto/tools.sh):$$PATH" $(TEST) -count=1 ./origin/api ./origin/api/rpc ./origin/api/schema ./test/interop/clients
	$(TEST) -count=1 -timeout 10m -v -run 'TestEarlierClients|TestAnswersOfARunningCluster' ./test/e2e

.PHONY: test-webhooks
test-webhooks: ## send events to a receiver that is down for a simulated day; seconds
	$(GO) test -count=1 -v -run 'TestReceiver|TestRefused|TestPrivate|TestRedirects|TestDatabase' ./origin/events/webhook

.PHONY: test-objects
test-objects: ## test objects and backups with a real S3 server; its first run builds that in 5 minutes
	S3_SERVER="$$(test/harness/s3test/install.sh)" $(GO) test -count=1 -v ./internal/storage/objects ./origin/transfer/backup

.PHONY: test-upgrade
test-upgrade: build ## upgrade a cluster of releases 0.1, 0.2 and 0.3 node by node under load
	FROM=0865a91 $(GO) test -vet=off -timeout 20m -count=1 ./test/release/upgrade
	FROM=e36438ba $(GO) test -vet=off -timeout 20m -count=1 ./test/release/upgrade
	FROM=e75aa8b0 $(GO) test -vet=off -timeout 20m -count=1 ./test/release/upgrade

.PHONY: test-upgrade-previous
test-upgrade-previous: build ## the same from the previous release, 0.4
	FROM=289a53d4 $(GO) test -vet=off -timeout 20m -count=1 ./test/release/upgrade

.PHONY: upgrade-drill
upgrade-drill: DRILLS = S3_SERVER="$$(test/harness/s3test/install.sh)" DRILL=1 $(GO) test -timeout 30m -count=1 -v ./test/release/upgrade
upgrade-drill: build ## data of all releases in this one and back, embedded and in PostgreSQL; `streamgate migrate`, killed at every step
	$(DRILLS) -run 'TestDataOfThe|TestDatabaseThat|TestKilledMove|TestABackupWith|TestTheChecklist'
	FROM=e75aa8b0 $(DRILLS) -run 'TestDataOfThe|TestDatabaseThat'
	FROM=e36438ba $(DRILLS) -run 'TestDataOfThe|TestDatabaseThat'

.PHONY: test-browser
test-browser: setup build web/node_modules/.installed ## test the watch page in Chromium; screenshots in test/artifacts
	test/browser/run.sh

.PHONY: test-browsers
test-browsers: setup build web/node_modules/.installed ## the main paths in Firefox, WebKit and Chromium, with their own autoplay rules; ENGINES=webkit
	test/browser/engines/run.sh

.PHONY: test-course
test-course: setup build web/node_modules/.installed ## follow docs/course.md: cards, email, recovery, USDC and a leak, with viewers in Firefox; 4 minutes
	test/release/course/run.sh

.PHONY: test-browser-main
test-browser-main: setup build web/node_modules/.installed ## the main job in Chromium
	MAIN=yes test/browser/run.sh

.PHONY: test-browser-quick
test-browser-quick: setup build web/node_modules/.installed ## the same without the tests of WalletConnect, steering and a new creator's first video, which take three minutes more
	QUICK=yes test/browser/run.sh

.PHONY: test-players
test-players: setup build ## play a gated video in VLC, GStreamer, ffmpeg, mpv, hls.js, Shaka and video.js; ONLY=vlc,shaka, TRACE=yes
	test/interop/players/run.sh

.PHONY: test-cdn
test-cdn: setup-proxies build ## play a gated video through nginx as a CDN
	$(TEST) -count=1 -v ./test/interop/cdn

.PHONY: test-contracts
test-contracts: ## fuzz and invariant tests of the contracts with forge, and their gas usage
	contracts/test.sh
	$(GO) test -vet=off -count=1 -v -run TestGasOfEachStep ./chain/operator

.PHONY: coverage-contracts
coverage-contracts: ## test coverage of the contracts
	contracts/coverage.sh

.PHONY: test-tus
test-tus: ## test the upload server with tus-js-client
	test/interop/tus/run.sh

.PHONY: test-sandbox
test-sandbox: setup build ## hostile input to ffmpeg, with user namespaces and in containers, with three releases of ffmpeg
	test/media/sandbox/run.sh

.PHONY: test-sandbox-quick
test-sandbox-quick: setup build ## hostile input and a whole cluster in containers with this machine's ffmpeg; a minute
	QUICK=yes ROOTS=/ test/media/sandbox/run.sh

.PHONY: test-files
test-files: setup ## transcode recordings of all kinds and measure the result; FILES="a.mov b.ts" for your own, SUITE=sid for another ffmpeg
	$(if $(SUITE),test/media/files/release.sh $(SUITE),$(GO) run ./test/media/files) $(FLAGS) $(FILES)

.PHONY: test-files-short
test-files-short: setup ## the most telling recordings; a minute
	$(GO) run ./test/media/files -short

.PHONY: test-proxy
test-proxy: setup-proxies build ## a cluster behind nginx, Caddy and HAProxy, configured as in docs/proxies.md
	$(TEST) -count=1 -v ./test/interop/proxy

.PHONY: test-dns
test-dns: ## check the DNS server with dig, delv and a validating unbound
	test/interop/dns/run.sh -v

.PHONY: dashboards
dashboards: ## write the Grafana dashboards from deploy/monitoring/panels.yaml
	cd test/interop/monitoring/queries && $(GO) run .

.PHONY: test-monitoring
test-monitoring: setup build ## test alerts and dashboards, and follow a trace through a running cluster; 2 minutes
	test/interop/monitoring/run.sh

.PHONY: test-monitoring-quick
test-monitoring-quick: ## test alerts and dashboards without a cluster
	QUICK=yes test/interop/monitoring/run.sh

.PHONY: test-kubernetes
test-kubernetes: ## upgrade, roll back and scale the Helm chart with Kubernetes' real control plane; needs root and micromamba
	test/release/kubernetes/run.sh

.PHONY: test-gateway
test-gateway: ## conformance tests of the IPFS project for our gateway; SUITE=a checkout of github.com/ipfs/gateway-conformance
	SUITE=$(SUITE) test/interop/gateway/run.sh

.PHONY: test-acme
test-acme: setup build ## public certificates from Pebble for a cluster of real processes; 5 minutes
	test/interop/acme/run.sh

.PHONY: bench-cutoff
bench-cutoff: setup build ## time from a sale to the cut-off, at real distances; FLAGS=-page: to the last frame; FLAGS="-admit 40": how fast viewers are let in
	test/bench/cutoff/run.sh $(FLAGS)

.PHONY: bench-fanout
bench-fanout: setup build ## loss of rights at 20 edges with 10,000 sessions, with and without packet loss; FLAGS
	test/bench/run.sh fanout $(FLAGS)

.PHONY: bench-recheck
bench-recheck: setup build ## cost of rechecking 10,000 rights every 30 s, and its effect on the cut-off; FLAGS
	test/bench/run.sh recheck $(FLAGS)

.PHONY: bench-cache
bench-cache: setup build ## cost of a gate for the segment cache, and 1,000 viewers missing together; FLAGS
	test/bench/run.sh cache $(FLAGS)

.PHONY: bench-startup
bench-startup: setup build web/node_modules/.installed ## time to the first frame in Chromium, compared with nginx; FLAGS
	test/bench/startup/run.sh $(FLAGS)

.PHONY: bench-live
bench-live: setup build ## a show from camera to screen beside mediamtx, its cut-off and its cost; 15 minutes; FLAGS="-only delay -length 1m"
	test/bench/live/run.sh $(FLAGS)

.PHONY: bench-premiere
bench-premiere: setup build ## how fast 500 viewers start at one edge, after waiting and unannounced, and what waiting costs; FLAGS="-viewers 100"
	test/bench/run.sh premiere $(FLAGS)

.PHONY: bench-home
bench-home: setup build web/node_modules/.installed ## time until the home page says which of 100 videos on ten chains a wallet opens; FLAGS
	test/browser/install.sh
	test/bench/run.sh home $(FLAGS)

.PHONY: bench-edge
bench-edge: setup build ## CPU time per byte, compared with release 0.2, nginx, Caddy and bare quic-go; quick: PLAIN=yes FLAGS="-only gated,nginx -lines 1m:200 -conns 200 -rounds 1"
	test/bench/edge/run.sh $(FLAGS)

.PHONY: bench-edge-previous
bench-edge-previous: setup build ## the same against release 0.4 alone, in 3 minutes; AGAINST=COMMIT, FLAGS
	AGAINST=$(or $(AGAINST),289a53d4) ALONE=yes PLAIN=yes test/bench/edge/run.sh \
		-lines= -conns 200 -sizes 1m,200k,2k -rounds 30 -each 600ms $(FLAGS)

.PHONY: bench-viewers
bench-viewers: N = 10000
bench-viewers: setup build ## cost of as many viewers as one edge admits, up to N=10000, at edge, origin and watcher; FLAGS="-bitrate 3M" for real segments, FLAGS=-public for viewers without a login
	test/bench/run.sh viewers -n $(N) $(FLAGS)

.PHONY: bench-scale
bench-scale: setup build ## cost of 100 simulated edges with 100,000 sessions at one origin and one watcher, embedded and with PostgreSQL; FLAGS="-edges 10 -sessions 10000", FLAGS=-premiere
	test/bench/run.sh scale $(FLAGS)

.PHONY: bench-dns
bench-dns: ## CPU time of a DNS query, compared with gdnsd and Knot; FLAGS="-rounds 2"
	test/bench/dns/run.sh $(FLAGS)

.PHONY: bench-transcode
bench-transcode: setup build ## time and CPU time of a lecture of three hours and a minute of 1080p, compared with one ffmpeg run, and the speed of several workers; FLAGS="-lecture 30m", "-only workers"
	test/bench/run.sh transcode $(FLAGS)

.PHONY: bench-download
bench-download: setup build ## time and memory of downloading a video, and one that is ten times as long; FLAGS="-short 18m"
	test/bench/run.sh download $(FLAGS)

.PHONY: bench-bytes
bench-bytes: setup ## bytes, quality, CPU time and memory of x264's presets, AV1 and tracing on real footage; FLAGS="-settings av1"
	test/bench/transcode/footage.sh test/artifacts/footage
	test/bench/run.sh transcode -footage test/artifacts/footage $(FLAGS)

.PHONY: bench-trace
bench-trace: setup build ## ordinary copies of a traced film among 100,000 viewers, and memory for a long copy; RUN=Copies or Memory
	test/bench/transcode/footage.sh test/artifacts/footage
	test/browser/install.sh
	$(GO) test -vet=off -count=1 -timeout 90m -run '^$$' -bench '$(or $(RUN),.)' -benchtime 1x ./test/bench/trace $(FLAGS)

.PHONY: bench-readers
bench-readers: ## time and memory for ten times the captions or wallets
	$(GO) test ./test/bench/readers -bench . -benchtime 15x

.PHONY: bench-chain
bench-chain: setup build ## speed of backfill, large blocks, entitlements, logins and owner changes; FLAGS
	$(GO) run ./test/bench/chain $(FLAGS)
	$(GO) test ./test/e2e -run '^$$' -bench Login -benchtime 200x -timeout 10m
	$(GO) test ./test/e2e -run '^$$' -bench Owner -benchtime 30x -timeout 10m
	$(GO) test ./test/e2e -run '^$$' -bench ProviderCalls -benchtime 1x -timeout 20m

.PHONY: bench-claims
bench-claims: setup build ## 1,000 claims at once at a limited provider, with 2 s and 12 s blocks, and the cut-off meanwhile; RUN=/^2s, FLAGS="-over 10m", "-no-budget"
	contracts/install.sh
	$(PAYMENTS) -run '^$$' -bench 'Claims$(RUN)' -benchtime 1x $(FLAGS)

.PHONY: bench-catalog
bench-catalog: setup build ## lists, search, publishing and keys with 100,000 videos, in the origin's own database and in PostgreSQL; a takeover and a sweep; FLAGS="-videos 10000"
	$(GO) test ./test/bench/catalog -run '^$$' -bench Catalog -benchtime 1x -timeout 20m -args $(FLAGS)

.PHONY: bench-studio bench-events
bench-studio: setup build web/node_modules/.installed ## time of each page of the studio with 10,000 videos and a million events, of 10,000 customers, and of counting who would pass a gate; FLAGS
	test/browser/install.sh
	$(GO) run ./test/bench/studio $(FLAGS)
bench-events: override FLAGS += -only pages
bench-events: bench-studio ## only the pages of bench-studio

.PHONY: chaos
chaos: setup build ## N random schedules of faults, starting with SEED, on six nodes; FLAGS=-live for a show. Without these, also five minutes without an origin
	test/faults/chaos/run.sh -n $(N) -seed $(SEED) $(FLAGS)
	$(if $(FLAGS)$(filter-out file,$(origin N) $(origin SEED)),,test/faults/chaos/run.sh -outage 5m)
N    ?= 10
SEED ?= 1

.PHONY: reorg
reorg: N = 10000
reorg: ## N=10000 random operations and reorgs on geth and anvil; SEED=s, CHAINS=geth,amsterdam,anvil
	contracts/install.sh
	$(GO) run ./test/faults/reorg -n $(N) -seed $(SEED) -chains $(CHAINS)
CHAINS ?= geth,anvil

.PHONY: test-origins
test-origins: setup build ## three origins, PostgreSQL and a bucket on machines of their own, which are killed, frozen and cut off under creators and viewers, also behind PgBouncer; a stale copy and a lossy failover; 9 minutes; SEED=7, RUN=Failover
	test/faults/origins/run.sh

.PHONY: test-reorg
test-reorg: ## 600 random operations, and 400 on ten chains at once; a minute
	contracts/install.sh
	$(GO) run ./test/faults/reorg -n 600
	$(GO) run ./test/faults/reorg -n 400 -many

.PHONY: test-reorg-short
test-reorg-short: ## 100 random operations
	contracts/install.sh
	$(GO) run ./test/faults/reorg -n 100

PAYMENTS = $(GO) test -vet=off -count=1 -parallel 4 -timeout 30m ./test/faults/payments

.PHONY: test-payments
test-payments: N = 3
test-payments: setup build ## passes on a chain with blocks, fees and faulty providers; then N=3 random runs of 200 requests, starting with SEED; RUN=Gap
	contracts/install.sh
	$(PAYMENTS) -v -run '$(RUN)' -skip TestCards -seed $(SEED) -runs $(N)

STRIPE_MOCK := github.com/stripe/stripe-mock@v0.203.0

.PHONY: test-cards
test-cards: N = 2
test-cards: setup build ## sales by card amid lost and forged events, a failing Stripe, kill -9 and restores; a year of 100 members; Stripe's schema
	contracts/install.sh
	cd / && GOFLAGS= GOBIN=$(CURDIR)/test/artifacts/bin $(GO) install $(STRIPE_MOCK)
	$(PAYMENTS) -v -run 'TestCards.*$(RUN)' -seed $(SEED) -runs $(N) -stripe-mock $(CURDIR)/test/artifacts/bin/stripe-mock \
		-stripe-spec $$($(GO) env GOMODCACHE)/$(STRIPE_MOCK)/embedded/openapi/spec3.json

.PHONY: test-mail
test-mail: build ## 1,000 claim links through an SMTP server with TLS, refusals and kill -9
	$(GO) test -vet=off -count=1 -timeout 15m -v ./test/faults/mail

.PHONY: test-payments-short
test-payments-short: build ## the same with one random run of 40 requests
	contracts/install.sh
	$(PAYMENTS) -requests 40 -skip 'TestCards(AYear|SurviveAKill|AfterABackup|Requests|AMemberIsRenewed|NobodyPays)'

.PHONY: test-opening-night
test-opening-night: setup build web/node_modules/.installed ## a ticketed show for 300 buyers and three browsers, which loses a provider, an edge and its encoder; 5 minutes
	contracts/install.sh
	test/faults/openingnight/run.sh $(FLAGS)

.PHONY: test-chains
test-chains: ## chain tests on the embedded geth, with and without Amsterdam, and on anvil, then ten chains at once
	contracts/install.sh
	$(GO) test -count=1 -timeout 15m ./chain/...
	AMSTERDAM=yes $(GO) test -count=1 -timeout 15m ./chain/...
	$(GO) run ./test/faults/reorg -n 4000 -seed $(SEED) -many -chains geth,amsterdam,anvil

.PHONY: fuzz
fuzz: ## run every fuzz target for T=60s; ONLY=chain/login/siwe for some of them
	$(GO) run ./test/faults/fuzz -t $(or $(T),60s) -only '$(or $(ONLY),.)'

.PHONY: test-chaos
test-chaos: setup build ## 10 schedules of faults, proof that the checker works, and a lost origin; 3 minutes
	test/faults/chaos/run.sh -n 10 -seed 1 -bite
	test/faults/chaos/run.sh -outage 20s

.PHONY: test-chaos-short
test-chaos-short: setup build ## one schedule, with partitions, killed watchers and a reorg
	test/faults/chaos/run.sh -n 1 -seed 8

.PHONY: regions
regions: build ## a cluster in five regions 20 to 150 ms apart: nearest edge, lost edges, a joining region; 3 minutes
	test/faults/regions/run.sh $(FLAGS)

.PHONY: model
model: ## check the cut-off bound for every order of events; SIZE=small, default or large
	$(GO) run ./test/faults/modelcheck -size $(SIZE) $(MODEL_FLAGS)
SIZE ?= default

.PHONY: test-api-model
test-api-model: setup build ## one random sequence of API calls and restarts, compared with a model; SEED=n for another; 15 seconds
	$(GO) test -vet=off -count=1 -v ./test/faults/apimodel $(if $(filter file,$(origin SEED)),,-seed $(SEED))

.PHONY: api-model
api-model: setup build ## N such sequences of STEPS=1500, starting with SEED; FLAGS=-keep-going
	$(GO) test -vet=off -count=1 -timeout 0 -v -run TestCluster ./test/faults/apimodel -seed $(SEED) -runs $(N) -steps $(STEPS) $(FLAGS)
STEPS ?= 1500

.PHONY: soak
soak: setup build ## VIEWERS=1000 who come and go for T=10m; fails if memory or goroutines grow
	SOAK=$(or $(T),10m) VIEWERS=$(VIEWERS) $(GO) test -count=1 -timeout 0 -v ./test/faults/soak

.PHONY: lint lint-go lint-web
lint: lint-go lint-web ## check formatting, Go vet and staticcheck, TypeScript types and Biome
lint-go:
	@out=$$(gofmt -l $$(git ls-files '*.go')); if [ -n "$$out" ]; then echo "not gofmt-ed:"; echo "$$out"; exit 1; fi
	$(GO) vet $(PKGS)
	$(GO) vet -tags edge .
	$(GO) tool staticcheck $$($(GO) list $(PKGS) | grep -v /contracts/bindings)
lint-web: web/node_modules/.installed
	cd web && npm run --silent check
	web/manual/install.sh
	web/node_modules/.bin/tsc -p web/manual

.PHONY: check-proto
check-proto:
	proto/check.sh

.PHONY: check-generated
check-generated: check-proto ## check that committed generated code is up to date
	contracts/check.sh
	web/check.sh
	web/client/check.sh
	$(GO) test -vet=off ./origin/api ./internal/cli -run TestGenerated

.PHONY: generate
generate: ## renew all generated files; this also resolves their merge conflicts
	proto/generate.sh
	contracts/generate.sh
	web/client/build.sh
	rm -f web/dist/.built
	@$(MAKE) --no-print-directory web dashboards
	$(GO) test -vet=off ./origin/api ./internal/cli -run TestGenerated -rewrite

.PHONY: clean
clean: ## remove build results
	rm -rf $(BIN) dist test/artifacts
