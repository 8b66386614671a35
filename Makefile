# StreamGate. `make help` lists the everyday targets. Suites and benchmarks are in test/suites.yaml.
SHELL       := bash
.SHELLFLAGS := -euo pipefail -c
MAKEFLAGS   += --no-builtin-rules --no-print-directory
.NOTPARALLEL: # the runner decides what runs together

GO      := go
BIN     := bin
LDFLAGS  = -s -w -X main.version=$(or $(VERSION),$(shell deploy/release.sh version))
RUNNER  := test/artifacts/bin/runner

# Everything is compiled as the packages are. So tests check their code for signatures, which differs with cgo, and all
# clones share Go's build cache.
export CGO_ENABLED ?= 0
override GOFLAGS := $(filter-out -trimpath,$(or $(GOFLAGS),$(shell $(GO) env GOFLAGS))) -trimpath
export GOFLAGS

# In this workspace, quic-go has the hook for our congestion controller. Other modules need GOWORK=off.
export GOWORK := $(shell deploy/quic/workspace.sh --path)

# Property tests draw the same cases on every run, and save no failures. Go's test cache would not notice another
# seed, so only test/runner/properties.sh sets one.
override export RAPID_SEED := 1
override export RAPID_NOFAILFILE := true

# Packages whose tests run whole clusters. They have suites of their own.
export CLUSTER_TESTS := /test/(e2e|release|interop/(monitoring|proxy|cdn)|faults/(accidents|apimodel|mail|networks|openingnight|payments))

.PHONY: demo dev-web build install quick check test test-all test-release lint generate web docs-site package setup clean
.PHONY: help help-all workspace forget-failures setup-demo build-edge $(BIN)/streamgate $(BIN)/streamgate-devchain $(RUNNER)

help: ## list the everyday targets
	@awk -F':.*## ' '/^[a-z-]+:.*## / {printf "  %-14s %s\n", $$1, $$2}' Makefile

help-all: help $(RUNNER) ## also list all suites, benchmarks and tasks
	@$(RUNNER) --list

demo: setup-demo build ## run a whole cluster on this machine; FILES="a.mp4 b.mkv" DEMO_FLAGS=--json
	@exec $(BIN)/streamgate demo $(DEMO_FLAGS) $(FILES)

dev-web: setup-demo web/node_modules/.installed ## the watch page and the studio with hot reload, against a demo; FILES, DEMO_FLAGS="--ports 5200"
	@[ -x $(BIN)/streamgate ] || $(MAKE) build
	@exec node web/dev/main.ts $(DEMO_FLAGS) $(FILES)

setup: ## install the Debian packages for building and testing
	@deploy/setup.sh
setup-demo:
	@deploy/setup.sh demo

# Go decides whether the programs are up to date: it knows the embedded files, and ignores tests.
build: $(BIN)/streamgate $(BIN)/streamgate-devchain ## build streamgate and the separate dev chain into bin/
$(BIN)/streamgate: web workspace
	$(GO) build -ldflags '$(LDFLAGS)' -o $@ .
$(BIN)/streamgate-devchain: workspace
	$(GO) build -ldflags '$(LDFLAGS)' -o $@ ./chain/devchain/cmd

install: web workspace ## install streamgate into ~/go/bin, or GOBIN
	$(GO) install -ldflags '$(LDFLAGS)' .

workspace:
	@deploy/quic/workspace.sh >/dev/null

build-edge: web workspace ## build bin/streamgate-edge, which has only the edge role
	$(GO) build -tags edge -ldflags '$(LDFLAGS)' -o $(BIN)/streamgate-edge .

web: ## rebuild the pages if their sources have changed; web/dist is committed
	@web/build.sh
web/node_modules/.installed: web/package-lock.json
	@web/install.sh

quick: workspace forget-failures ## format, vet and test what has changed since BASE=HEAD; run it before each commit
	@TIMED=no test/quick/run.sh

lint: ## check formatting, Go vet and staticcheck, TypeScript types and Biome
check: ## lint, and the fast tests of every package and page
test: ## all packages, pages and contracts, and the main job end to end and in a browser
test-all: ## also the slow suites, with time limits; needs an idle machine
test-release: ## also packages, deployments and drills: every suite there is
lint check test test-all test-release: $(RUNNER)
	@exec $(RUNNER) $@

generate: workspace ## renew all generated files; this also resolves their merge conflicts
	proto/generate.sh
	contracts/generate.sh
	web/client/build.sh
	rm -f web/dist/.built
	@$(MAKE) web dashboards
	$(GO) test -vet=off ./origin/api ./internal/cli -run TestGenerated -rewrite

docs-site: ## render docs/ as a static site with search into dist/docs-site; BASE=/manual/ for a path on your server
	@web/manual/build.sh

package: web ## build packages, tarballs and container images into dist/; ARCH=amd64, VERSION, ONLY=deb,rpm,tar,edge,origin
	deploy/package/build.sh

clean: ## remove build results
	rm -rf $(BIN) dist test/artifacts

# A plain `go test` saves the failures of property tests, and rapid has no setting that ignores them.
forget-failures:
	@rm -rf $(addsuffix testdata/rapid,$(sort $(dir $(shell git grep -l pgregory.net/rapid -- '*_test.go'))))

$(RUNNER): workspace forget-failures
	@$(GO) build -o $@ ./test/runner

# Any other name is the runner's. The empty rule keeps make from asking it for source files.
%: $(RUNNER)
	@exec $(RUNNER) $@
Makefile web/package-lock.json: ;
