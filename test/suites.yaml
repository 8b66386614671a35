# Everything that test/runner runs. `make NAME` runs an entry, and `make help-all` lists them.
#
#   about      its line in that list. Name the variables that it takes: a change to one of them prevents resuming
#   tier       test, test-all or test-release. Each suite has one, and each tier includes the one before it
#   part_of    an entry that checks all that this one does. A run that has both leaves this one out
#   includes   the members of a group
#   needs      tasks that run first, once, in the order of this file
#   machine    shared: it judges no times (TIMED=no), and runs beside others. In a group, this turns off all time limits
#              idle:   it runs alone while times are judged
#              Without this field, it always runs alone
#   all_cores  it keeps all cores busy, so only one other step runs beside it
#   once       a failure is never retried, because it is certain to recur, or may be a rare finding of a random search
#   each       a command that lists words. The script runs as a step of its own for each, which it gets as $EACH.
#              At most one of them runs for each core
#   run        a bash script. With `go test -json`, only failed tests show their output; -v shows that of all
#
# Steps start in the order of this file, so put long ones first.

groups:
  - name: lint
    about: lint-go and lint-web
    includes: [lint-go, lint-web]

  - name: check
    about: lint, the schemas, and the fast tests of every package and page
    machine: shared
    includes: [lint, check-proto, test-short, test-web]

  - name: test
    about: the first tier, which passes on a busy machine
    machine: shared

  - name: ci
    about: what .ci/run runs, which is the first tier and the riskiest parts of the second
    machine: shared
    includes:
      - test
      - lint
      - check-generated
      - check-client
      - test-go
      - test-race-payments
      - test-payments-short
      - test-browser-risks
      - test-mail
      - test-install
      - test-upgrade

  - name: test-all
    about: the first two tiers, with time limits
    includes: [test, test-go]

  - name: test-release
    about: all three tiers
    includes: [test-all]

  - name: check-generated
    about: check that committed generated code is up to date
    includes: [check-proto, check-builds]

  - name: test-go
    about: test-unit and test-race
    includes: [test-unit, test-race]

  - name: test-browser
    about: all tests of the pages in Chromium; PICTURES=yes saves screenshots in test/artifacts
    includes: [test-browser-untimed, test-browser-timed]

  - name: test-integration
    about: end-to-end tests with one process per node
    includes: [test-integration-untimed, test-integration-timed]

  - name: test-live
    about: "live shows: encoders, players, faults and the recording"
    includes: [test-live-cluster, test-live-players]

  - name: test-upgrade
    about: test-fixtures and test-upgrade-previous
    includes: [test-fixtures, test-upgrade-previous]

  - name: test-accidents
    about: "one server's first year: wrong clocks, damaged files, restores, a twin and new addresses; PGO=off"
    includes: [test-accidents-server, test-accidents-files, test-accidents-passes, test-accidents-deletions]

suites:
  # What CI runs.

  - name: test-unit
    about: unit and property tests, except the concurrent packages of test-race; PKGS=./edge/... for any others, RUN=Name
    tier: test-all
    needs: [setup, setup-contracts, setup-proto, build-pages]
    machine: idle
    all_cores: true
    run: |
      PATH=$(proto/tools.sh):$PATH
      if [ -z "$CI" ] || [ -n "$PKGS" ]; then exec test/runner/unit.sh not-concurrent; fi
      # The slow transcoding tests would take CI beyond its 45 minutes.
      test/runner/unit.sh neither || failed=yes
      test/runner/unit.sh transcoding -short
      [ -z "$failed" ]

  - name: test-unit-main
    about: the tests of every package, but only the fast ones of those that transcode most
    tier: test
    part_of: test-go
    needs: [setup, setup-contracts, build-pages]
    machine: shared
    all_cores: true
    run: |
      test/runner/unit.sh not-transcoding || failed=yes
      test/runner/unit.sh transcoding -short
      [ -z "$failed" ]

  - name: test-short
    about: the fast tests of every package; PKGS, RUN
    tier: test-all
    part_of: test-go
    needs: [setup, build-pages]
    machine: shared
    all_cores: true
    run: test/runner/unit.sh all -short -timeout 5m

  - name: test-race
    about: concurrent packages, selling and the payer with the race detector; RACE=./... for all, RUN
    tier: test-all
    needs: [setup, setup-contracts]
    machine: idle
    all_cores: true
    run: PKGS=${RACE:-$PKGS} CGO_ENABLED=1 test/runner/unit.sh race -race

  - name: lint-go
    about: gofmt, vet and staticcheck
    tier: test-all
    machine: shared
    all_cores: true
    once: true
    run: |
      unformatted=$(gofmt -l $(git ls-files '*.go'))
      [ -z "$unformatted" ] || { printf 'not gofmt-ed:\n%s\n' "$unformatted"; exit 1; }
      go vet ${PKGS:-./...}
      go vet -tags edge .
      go tool staticcheck $(go list ${PKGS:-./...} | grep -v /contracts/bindings)

  - name: test-race-payments
    about: the crowded scenarios of test-payments-short against an origin with the race detector; RUN=. for all
    tier: test-all
    needs: [setup, setup-contracts, build-pages]
    machine: shared
    all_cores: true
    once: true
    run: |
      crowded='AmidFaults|RandomFaults|RushOfClaims|CannotPayTwice|IsPaidOnce|AMemberWho|ClaimsQueue'
      RUN=${RUN:-$crowded} test/runner/race.sh test/faults/payments/short.sh

  - name: test-payments-short
    about: each fault of payments on 200 ms blocks, most scenarios with cards, and one random run of 40 requests; RUN
    tier: test-all
    part_of: test-all
    needs: [setup, setup-contracts, build]
    machine: shared
    all_cores: true
    once: true
    run: test/faults/payments/short.sh

  - name: test-upgrade-previous
    about: upgrade a cluster of the previous release under viewers, node by node and by a rollout that is undone
    tier: test-all
    needs: [setup, build]
    machine: idle
    all_cores: true
    run: go test -vet=off -json -parallel 4 -timeout 30m -count=1 -skip TestMigration ./test/release/upgrade

  - name: test-fixtures
    about: the saved data of every release opens whole from its folder, its backup and PostgreSQL; RUN=/0.4
    tier: test-all
    needs: [setup, build-pages]
    machine: shared
    all_cores: true
    run: test/release/fixtures/run.sh -json -run "$RUN"

  - name: test-main
    about: "the main job end to end: upload, play, revoke, restore, fail over; also on 200 ms blocks"
    tier: test
    part_of: test-all
    needs: [setup, setup-contracts, build]
    machine: shared
    run: go test -vet=off -json -short -timeout 10m -count=1 ./test/e2e ./test/e2e/live

  - name: test-contracts
    about: fuzz and invariant tests of the contracts with forge, and their gas usage
    tier: test
    needs: [setup-contracts]
    machine: shared
    once: true
    run: |
      contracts/test.sh
      go test -vet=off -count=1 -v -run TestGasOfEachStep ./chain/operator

  - name: test-web
    about: unit tests and size budgets of the pages
    tier: test
    needs: [setup-web, build-pages]
    machine: shared
    run: cd web && npm test --silent

  - name: test-browser-risks
    about: a course's storefront, a purchase by card with its refund, cancelling, earnings, and a show with a sale and faults, in Chromium
    tier: test-all
    part_of: test-browser-untimed
    needs: &browser [setup, setup-web, setup-browser, build]
    machine: shared
    each: echo live bycard showstart course cancel overview
    run: MAIN=yes PICTURES=${PICTURES:-no} test/browser/run.sh $EACH.test.mjs

  - name: test-browser-main
    about: the main job in Chromium
    tier: test
    part_of: test-browser-untimed
    needs: *browser
    machine: shared
    run: MAIN=yes PICTURES=${PICTURES:-no} test/browser/run.sh

  - name: test-install
    about: install the last commit with `go install`, and run its demo in an empty directory
    tier: test-all
    needs: [setup]
    machine: shared
    all_cores: true
    run: go test -vet=off -timeout 20m -count=1 -v ./test/release/install

  - name: check-builds
    about: the committed contracts, pages, client and reference pages are up to date
    tier: test-all
    needs: [setup-web, setup-contracts, check-pages]
    machine: shared
    once: true
    run: |
      contracts/check.sh
      web/check.sh
      web/client/check.sh
      go test -vet=off ./origin/api ./internal/cli -run TestGenerated

  - name: check-client
    about: compare the types of the TypeScript client with those of the previous release
    tier: test-all
    needs: [setup-web]
    machine: shared
    once: true
    run: node --test web/client/compat/released.test.mjs

  - name: lint-web
    about: TypeScript's types, and Biome
    tier: test-all
    needs: [setup-web, setup-manual]
    machine: shared
    once: true
    run: |
      (cd web && npm run --silent check)
      web/node_modules/.bin/tsc -p web/manual

  - name: test-mail
    about: 1,000 claim links through a refused sender and throttling, and others through kill -9
    tier: test-all
    needs: [setup, build]
    machine: shared
    once: true
    run: go test -vet=off -count=1 -timeout 15m -v ./test/faults/mail

  - name: test-chaos-short
    about: one schedule of faults, with a partition, killed watchers, dropped logs and reorgs
    tier: test
    part_of: test-chaos
    needs: [setup, build]
    machine: shared
    once: true
    run: test/faults/chaos/run.sh -n 1 -seed 74

  - name: test-api-model
    about: one random sequence of API calls and restarts, compared with a model; SEED=n for another
    tier: test
    needs: [setup, build]
    machine: shared
    once: true
    run: go test -vet=off -count=1 -v ./test/faults/apimodel ${SEED:+-seed $SEED}

  - name: test-reorg-short
    about: 100 random operations and reorgs
    tier: test
    part_of: test-reorg
    needs: [setup-contracts]
    machine: shared
    once: true
    run: go run ./test/faults/reorg -n 100

  - name: check-proto
    about: the schemas are compatible with the last release, and their generated code is up to date
    tier: test-all
    needs: [setup-proto]
    machine: shared
    once: true
    run: proto/check.sh

  # The rest of test-all. The first two mostly wait for blocks, so they run beside the browsers.

  - name: test-cards
    about: sales by card amid all that an owner can do at Stripe, lost and forged events, a failing Stripe, kill -9 and restores; a year of 100 members; Stripe's schema; N=2, SEED, RUN
    tier: test-all
    needs: [setup, setup-contracts, build]
    machine: shared
    once: true
    run: |
      mock=github.com/stripe/stripe-mock@v0.203.0
      GOBIN=$PWD/test/artifacts/bin GOFLAGS=-trimpath go -C / install $mock
      go test -vet=off -count=1 ./origin/shop -v -run "Test.*$RUN"
      go test -vet=off -count=1 -parallel 4 -timeout 60m ./test/faults/payments -v -run "TestCards.*$RUN" -seed ${SEED:-1} -runs ${N:-2} \
        -stripe-mock "$PWD/test/artifacts/bin/stripe-mock" -stripe-spec "$(go env GOMODCACHE)/$mock/embedded/openapi/spec3.json"

  - name: test-payments
    about: passes on a chain with blocks, fees and faulty providers; then N=3 random runs of 200 requests, starting with SEED; RUN=Gap
    tier: test-all
    needs: [setup, setup-contracts, build]
    machine: shared
    once: true
    run: go test -vet=off -count=1 -parallel 4 -timeout 60m ./test/faults/payments -v -run "$RUN" -skip TestCards -seed ${SEED:-1} -runs ${N:-3}

  - name: test-browser-untimed
    about: the files of test-browser that judge no times
    tier: test-all
    needs: *browser
    machine: shared
    each: test/browser/list.sh untimed
    run: &browser-file PICTURES=${PICTURES:-no} test/browser/run.sh $EACH.test.mjs

  - name: test-browser-timed
    about: the files of test-browser that judge times or stalls
    tier: test-all
    needs: *browser
    machine: idle
    each: test/browser/list.sh timed
    run: *browser-file

  - name: test-browser-quick
    about: test-browser without time limits, and without the files that take minutes
    tier: test-all
    part_of: test-browser-untimed
    needs: *browser
    machine: shared
    each: test/browser/list.sh quick
    run: *browser-file

  - name: test-integration-untimed
    about: the packages of test-integration that judge no times
    tier: test-all
    needs: [setup, setup-contracts, build]
    machine: shared
    each: test/e2e/list.sh untimed
    run: &e2e-package go test -vet=off -json -timeout 20m -count=1 ./$EACH

  - name: test-integration-timed
    about: the packages of test-integration that judge times
    tier: test-all
    needs: [setup, setup-contracts, build]
    machine: idle
    each: test/e2e/list.sh timed
    run: *e2e-package

  - name: test-live-cluster
    about: the shows of test-integration and test-browser
    tier: test-all
    part_of: test-all
    needs: *browser
    machine: idle
    run: |
      go test -vet=off -json -timeout 30m -count=1 ./test/e2e/live
      test/browser/run.sh live.test.mjs tracks.test.mjs waiting.test.mjs

  - name: test-networks
    about: films, shows and a worker behind a long, lossy or narrow link, with and without BBR; 12 minutes; RUN=Show, SEED, AGAINST=previous
    tier: test-all
    needs: [setup, build]
    run: test/faults/networks/run.sh

  - name: test-shop-model
    about: N=2000 random histories of two years of sales by card, starting with SEED, against an independent ledger; thirteen planted faults
    tier: test-all
    needs: [setup]
    machine: shared
    all_cores: true
    once: true
    run: |
      set -o pipefail
      GOGC=400 go test -vet=off -count=1 -timeout 60m ./origin/shop -v -run 'TestModel$|TestPlantedFaults' -plant -seed ${SEED:-1} -histories ${N:-2000} |
        grep -Ev '^=== |--- (PASS|SKIP): TestModel/|enough histories'

  - name: test-plans
    about: N=600 random changes to the gates, series, prices and videos of a site, whose plans must agree with the chain; SEED
    tier: test-all
    needs: [setup, build]
    machine: shared
    once: true
    run: N=${N:-600} SEED=${SEED:-$RANDOM} go test -vet=off -count=1 -timeout 30m ./test/e2e/plans -v

  - name: test-payments-timed
    about: the scenario of test-payments that judges a time
    tier: test-all
    needs: [setup, setup-contracts, build]
    machine: idle
    run: go test -vet=off -count=1 ./test/faults/payments -v -run TestNewWorkIsSentWithoutWaitingForABlock

  - name: test-browsers
    about: the main paths in Firefox, WebKit and Chromium, with their own autoplay rules; ENGINES=webkit
    tier: test-all
    needs: [setup, setup-web, setup-engines, build]
    machine: shared
    each: tr , ' ' <<<"${ENGINES:-firefox,webkit,chromium}"
    run: ENGINES=$EACH test/browser/engines/run.sh

  - name: test-opening-night
    about: a ticketed show for 300 buyers and three browsers, which loses a provider, an edge and its encoder; 5 minutes
    tier: test-all
    needs: [setup, setup-web, setup-contracts, build]
    once: true
    run: test/faults/openingnight/run.sh $FLAGS

  - name: test-course
    about: "follow docs/course.md: cards, email accounts, USDC and a leak, with viewers in Firefox; 4 minutes"
    tier: test-all
    needs: [setup, setup-web, setup-engines, build]
    machine: shared
    run: test/release/course/run.sh

  - name: test-chaos
    about: 10 schedules of faults, proof that the checker works, and a lost origin; 3 minutes
    tier: test-all
    needs: [setup, build]
    machine: idle
    once: true
    run: |
      test/faults/chaos/run.sh -n 10 -seed 1 -bite
      test/faults/chaos/run.sh -outage 20s

  - name: test-accidents-passes
    about: a restored origin adopts its own collections and no stranger's; a backup from a full disk
    tier: test-release
    part_of: test-payments
    needs: [setup, setup-contracts, build]
    machine: idle
    once: true
    run: go test -vet=off -count=1 -parallel 4 -timeout 20m -v ./test/faults/payments -run 'TestRestoreAdopts|TestBackupToAnotherDisk'

  - name: test-accidents-files
    about: each kind of stored file is emptied, truncated and removed, after a stop and after kill -9; a restore gives no access back; SEED=n
    tier: test-release
    needs: [setup, build]
    machine: idle
    once: true
    run: go test -vet=off -count=1 -timeout 20m -v ./test/faults/accidents -run 'TestDamagedFiles|TestRestore' -seed "${SEED:-1}"

  - name: test-accidents-deletions
    about: a deleted video is restored, and a full disk recovers after one is deleted for good
    tier: test-release
    needs: [setup, build]
    machine: shared
    once: true
    run: go test -vet=off -count=1 -timeout 20m -v ./test/faults/accidents ./test/e2e/editing -run 'AFullDisk|ADeletedVideo|ARestoredVideo'

  - name: test-reorg
    about: 600 random operations, 400 on ten chains at once, and 120 on 200 ms blocks with providers that lag by 10 s; two minutes
    tier: test-all
    needs: [setup-contracts]
    machine: idle
    once: true
    run: |
      go run ./test/faults/reorg -n 600
      go run ./test/faults/reorg -n 400 -many
      go run ./test/faults/reorg -n 120 -chains fast,fast,fast

  - name: test-docs-site
    about: "the rendered manual in Chromium: its sidebar, its search, and its size on a phone"
    tier: test-all
    needs: [setup, setup-manual, setup-browser]
    machine: shared
    run: |
      make docs-site
      node --test --test-reporter=spec test/browser/manual/site.test.mjs

  - name: test-sandbox-quick
    about: hostile input and a whole cluster in containers with this machine's ffmpeg; a minute
    tier: test-all
    needs: [setup, build]
    once: true
    run: QUICK=yes ROOTS=/ test/media/sandbox/run.sh

  - name: test-files-short
    about: the most telling recordings; a minute
    tier: test-all
    needs: [setup]
    machine: shared
    all_cores: true
    once: true
    run: go run ./test/media/files -short

  - name: test-proxy
    about: a cluster behind nginx, Caddy and HAProxy, configured as in docs/proxies.md
    tier: test-all
    needs: [setup-proxies, build]
    machine: shared
    run: go test -vet=off -parallel 8 -count=1 -v ./test/interop/proxy

  - name: test-cdn
    about: play a gated video through nginx as a CDN
    tier: test-all
    needs: [setup-proxies, build]
    machine: shared
    run: go test -vet=off -parallel 8 -count=1 -v ./test/interop/cdn

  - name: test-captions
    about: real speech, recognised by pocketsphinx, becomes captions in which a viewer finds a word; a minute
    tier: test-all
    needs: *browser
    machine: shared
    run: test/browser/speech/run.sh

  - name: test-sso
    about: the team signs in through npm's oidc-provider, in Chromium and Firefox; ENGINES=chromium
    tier: test-all
    needs: [setup, setup-web, setup-engines, build]
    machine: shared
    run: test/browser/sso/run.sh

  - name: test-tus
    about: test the upload server with tus-js-client
    tier: test-all
    machine: shared
    run: test/interop/tus/run.sh

  - name: test-client
    about: install the TypeScript client in an empty project and run old and new programs with a real origin; a minute
    tier: test-all
    needs: [setup-web, build]
    machine: shared
    run: test/interop/client/run.sh

  - name: test-monitoring-quick
    about: test alerts and dashboards without a cluster
    tier: test-all
    part_of: test-monitoring
    machine: shared
    once: true
    run: QUICK=yes test/interop/monitoring/run.sh

  - name: test-units
    about: check the systemd service; a second
    tier: test-all
    machine: shared
    once: true
    run: deploy/systemd/check.sh

  - name: test-api
    about: "the API: every route and role, answers against the schema, REST against gRPC, earlier clients; 3 minutes"
    tier: test-all
    part_of: test-all
    needs: [setup, build]
    machine: idle
    run: |
      PATH="$(proto/tools.sh):$PATH" go test -vet=off -parallel 8 -count=1 ./origin/api ./origin/api/rpc ./origin/api/schema ./test/interop/clients
      go test -vet=off -parallel 8 -count=1 -timeout 10m -v -run 'TestEarlierClients|TestAnswersOfARunningCluster' ./test/e2e

  - name: test-webhooks
    about: send events to a receiver that is down for a simulated day; seconds
    tier: test-all
    part_of: test-go
    machine: idle
    run: go test -count=1 -v -run 'TestReceiver|TestRefused|TestPrivate|TestRedirects|TestDatabase' ./origin/events/webhook

  # The rest of test-release.

  - name: test-migrate
    about: "`streamgate migrate` into PostgreSQL and a real S3 server under load, also killed at every step"
    tier: test-release
    needs: [setup, build]
    once: true
    run: |
      S3_SERVER=$(test/harness/s3test/install.sh)
      export S3_SERVER
      go test -vet=off -timeout 30m -count=1 -v -run TestMigration ./test/release/upgrade

  - name: test-packages
    about: install, start, upgrade and remove every package and image of this machine's architecture; FLAGS
    tier: test-release
    needs: [build-pages]
    run: test/release/packages/run.sh $FLAGS

  - name: test-deploy
    about: "follow docs/deploy.md word for word, also to upgrade a cluster of the previous release; RUN=hand or rollout, PGO=off or REUSE=yes"
    tier: test-release
    run: test/release/deploy/run.sh $RUN

  # Its scenarios mostly wait. Their only time limit is the two minutes in which a failing check must show.
  - name: test-setup
    about: a site on a fresh server, from its setup to sales, faults and a second region; RUN=guide, PGO=off or REUSE=yes
    tier: test-release
    needs: &server [setup, setup-web, setup-browser, setup-engines, build, build-server]
    machine: shared
    each: echo ${RUN:-$(basename --suffix .test.mjs test/release/setup/*.test.mjs)}
    run: test/release/setup/run.sh $EACH

  - name: test-accidents-server
    about: a site on one server through a year without power, wrong clocks, restores, a twin and new addresses; RUN=year, twin or moved; PGO=off
    tier: test-release
    needs: *server
    machine: shared
    each: echo ${RUN:-year twin moved}
    run: test/release/setup/run.sh $EACH

  - name: test-rollouts
    about: good and bad releases by canary and blue-green, under browsers and ffmpeg; needs an idle machine; RUN=Bad
    tier: test-release
    needs: [setup, setup-web, setup-browser, build]
    run: go test -vet=off -count=1 -timeout 60m -v -run "$RUN" ./test/release/rollouts

  - name: test-kubernetes
    about: upgrade, roll back and scale the Helm chart with Kubernetes' real control plane; needs root and micromamba
    tier: test-release
    run: test/release/kubernetes/run.sh

  - name: test-compose
    about: validate the Compose file, and run its commands in the images' root file systems
    tier: test-release
    needs: [build-pages]
    run: test/release/compose/run.sh

  - name: test-origins
    about: three origins, PostgreSQL and a bucket on machines of their own, which are killed, frozen and cut off under creators and viewers, also behind PgBouncer; a stale copy and a lossy failover; 9 minutes; SEED=7, RUN=Failover
    tier: test-release
    needs: [setup, build]
    once: true
    run: test/faults/origins/run.sh

  - name: test-chains
    about: chain tests on the embedded geth, with and without Amsterdam, and on anvil, then ten chains at once
    tier: test-release
    needs: [setup-contracts]
    once: true
    run: |
      go test -count=1 -timeout 15m ./chain/...
      AMSTERDAM=yes go test -count=1 -timeout 15m ./chain/...
      go run ./test/faults/reorg -n 4000 -seed ${SEED:-1} -many -chains geth,amsterdam,anvil

  - name: test-race-cluster
    about: end-to-end tests with a cluster built with the race detector
    tier: test-release
    needs: [setup, build]
    run: test/runner/race.sh go test -vet=off -json -count=1 -timeout 60m ./test/e2e

  - name: test-players
    about: play a gated video in VLC, GStreamer, ffmpeg, mpv, hls.js, Shaka and video.js; ONLY=vlc,shaka, TRACE=yes
    tier: test-release
    needs: [setup, build]
    run: test/interop/players/run.sh

  - name: test-live-players
    about: shows from OBS and GStreamer to Shaka and VLC
    tier: test-release
    needs: [setup, setup-web, build]
    run: test/interop/players/run.sh live

  - name: test-sandbox
    about: hostile input to ffmpeg, with user namespaces and in containers, with three releases of ffmpeg
    tier: test-release
    needs: [setup, build]
    once: true
    run: test/media/sandbox/run.sh

  - name: test-files
    about: transcode recordings of all kinds and measure the result; FILES="a.mov b.ts" for your own, SUITE=sid for another ffmpeg
    tier: test-release
    needs: [setup]
    once: true
    run: |
      if [ -n "$SUITE" ]; then
        test/media/files/release.sh "$SUITE" $FLAGS $FILES
      else
        go run ./test/media/files $FLAGS $FILES
      fi

  - name: test-acme
    about: public certificates from Pebble for a cluster of real processes; 5 minutes
    tier: test-release
    needs: [setup, build]
    run: test/interop/acme/run.sh

  - name: test-objects
    about: test objects and backups with a real S3 server; its first run builds that in 5 minutes
    tier: test-release
    run: S3_SERVER="$(test/harness/s3test/install.sh)" go test -count=1 -v ./internal/storage/objects ./origin/transfer/backup

  - name: test-monitoring
    about: test alerts and dashboards, and follow a trace through a running cluster; 2 minutes
    tier: test-release
    needs: [setup, build]
    run: test/interop/monitoring/run.sh

  - name: test-dns
    about: check the DNS server with dig, delv and a validating unbound
    tier: test-release
    run: test/interop/dns/run.sh -v

  - name: test-gateway
    about: conformance tests of the IPFS project for our gateway; GATEWAY_SUITE=a checkout of github.com/ipfs/gateway-conformance
    tier: test-release
    once: true
    run: SUITE=${GATEWAY_SUITE:-$SUITE} test/interop/gateway/run.sh

  - name: chaos
    about: N random schedules of faults, starting with SEED, on six nodes; FLAGS=-live for a show. Without these, also five minutes without an origin
    tier: test-release
    needs: [setup, build]
    once: true
    run: |
      test/faults/chaos/run.sh -n ${N:-10} -seed ${SEED:-1} $FLAGS
      [ -n "${N}${SEED}${FLAGS}" ] || test/faults/chaos/run.sh -outage 5m

  - name: reorg
    about: N=10000 random operations and reorgs on geth and anvil; SEED=s, CHAINS=geth,amsterdam,anvil,fast
    tier: test-release
    needs: [setup-contracts]
    once: true
    run: go run ./test/faults/reorg -n ${N:-10000} -seed ${SEED:-1} -chains ${CHAINS:-geth,anvil}

  - name: api-model
    about: N=10 sequences like that of test-api-model, of STEPS=1500, starting with SEED; FLAGS=-keep-going
    tier: test-release
    needs: [setup, build]
    once: true
    run: go test -vet=off -count=1 -timeout 0 -v -run TestCluster ./test/faults/apimodel -seed ${SEED:-1} -runs ${N:-10} -steps ${STEPS:-1500} $FLAGS

  - name: model
    about: check the cut-off bound for every order of events; SIZE=small, default or large
    tier: test-release
    once: true
    run: go run ./test/faults/modelcheck -size ${SIZE:-default} $MODEL_FLAGS

  - name: regions
    about: "a cluster in five regions 20 to 150 ms apart, with 0.5 % loss: nearest edge, lost edges, a joining region; 3 minutes"
    tier: test-release
    needs: [build]
    run: test/faults/regions/run.sh $FLAGS

  - name: test-region-loss
    about: "three regions with geo-DNS: the origin's is cut off under viewers with wallets and passkeys in Chromium, then a standby region takes over by the runbook; 13 minutes; ONLY=outage or ONLY=takeover"
    tier: test-release
    needs: *browser
    run: test/faults/regions/region_loss.sh

  - name: soak
    about: VIEWERS=1000 who come and go for T=10m; fails if memory or goroutines grow
    tier: test-release
    needs: [setup, build]
    once: true
    run: SOAK=${T:-10m} go test -count=1 -timeout 0 -v ./test/faults/soak

  - name: properties
    about: the property tests with new seeds, N=1000 cases each; SEED=n repeats a run
    tier: test-release
    needs: [setup, setup-contracts]
    once: true
    run: test/runner/properties.sh

  - name: fuzz
    about: run every fuzz target for T=60s, which takes two hours; ONLY=chain/login/siwe for some of them
    tier: test-release
    once: true
    each: go run ./test/faults/fuzz -list -only "${ONLY:-.}"
    run: go run ./test/faults/fuzz -t ${T:-60s} -only "${ONLY:-.}" $EACH

benchmarks:
  - name: bench-cutoff
    about: "time from a sale to the cut-off, at real distances; FLAGS=-page: to the last frame; FLAGS=\"-admit 40\": how fast viewers are let in"
    needs: [setup, build]
    run: test/bench/cutoff/run.sh $FLAGS

  - name: bench-networks
    about: a cold edge and the cut-off behind a lossy link, and goodput and fairness on viewers' connections; 20 minutes; FLAGS="-only cold,cutoff"
    needs: [setup, build]
    run: |
      test/browser/install.sh
      nginx=$(test/bench/edge/nginx.sh)
      test/bench/run.sh networks -nginx "$nginx" $FLAGS

  - name: bench-fanout
    about: loss of rights at 20 edges with 10,000 sessions, with and without packet loss; FLAGS
    needs: [setup, build]
    run: test/bench/run.sh fanout $FLAGS

  - name: bench-recheck
    about: cost of rechecking 10,000 rights every 30 s, and its effect on the cut-off; FLAGS
    needs: [setup, build]
    run: test/bench/run.sh recheck $FLAGS

  - name: bench-cache
    about: cost of a gate for the segment cache, and 1,000 viewers missing together; FLAGS
    needs: [setup, build]
    run: test/bench/run.sh cache $FLAGS

  - name: bench-playback
    about: start, stalls, skips, a tunnel and a show in Chromium on viewers' connections, beside nginx; 27 minutes; FLAGS="-only show"
    needs: [setup, setup-web, build]
    run: |
      test/browser/install.sh
      nginx=$(test/bench/edge/nginx.sh)
      test/bench/run.sh playback -nginx "$nginx" $FLAGS

  - name: bench-startup
    about: time to the first frame in Chromium, compared with nginx; FLAGS
    needs: [setup, setup-web, build]
    run: test/bench/startup/run.sh $FLAGS

  - name: bench-live
    about: a show from camera to screen beside mediamtx, its cut-off and its cost; 15 minutes; FLAGS="-only delay -length 1m"
    needs: [setup, build]
    run: test/bench/live/run.sh $FLAGS

  - name: bench-premiere
    about: how fast 500 viewers start at one edge, after waiting and unannounced, and what waiting costs; FLAGS="-viewers 100"
    needs: [setup, build]
    run: test/bench/run.sh premiere $FLAGS

  - name: bench-home
    about: time until the home page says which of 100 videos on ten chains a wallet opens; FLAGS
    needs: [setup, setup-web, setup-browser, build]
    run: test/bench/run.sh home $FLAGS

  - name: bench-edge
    about: "CPU time per byte, compared with the previous release, nginx, Caddy and bare quic-go; quick: PLAIN=yes FLAGS=\"-only gated,nginx -lines 1m:200 -conns 200 -rounds 1\""
    needs: [setup, build]
    run: AGAINST=${AGAINST-previous} test/bench/edge/run.sh $FLAGS

  - name: bench-edge-previous
    about: the same against the previous release alone, in 3 minutes; AGAINST=COMMIT, FLAGS
    needs: [setup, build]
    run: |
      AGAINST=${AGAINST:-previous} ALONE=yes PLAIN=yes test/bench/edge/run.sh \
        -lines= -conns 200 -sizes 1m,200k,2k -rounds 30 -each 600ms $FLAGS

  - name: bench-viewers
    about: cost of as many viewers as one edge admits, up to N=10000, at edge, origin and watcher; FLAGS="-bitrate 3M" for real segments, FLAGS=-public for viewers without a login
    needs: [setup, build]
    run: test/bench/run.sh viewers -n ${N:-10000} $FLAGS

  - name: bench-scale
    about: cost of 100 simulated edges with 100,000 sessions at one origin and one watcher, embedded and with PostgreSQL; FLAGS="-edges 10 -sessions 10000", FLAGS=-premiere, FLAGS=-show, FLAGS="-closed 3000000"
    needs: [setup, build]
    run: test/bench/run.sh scale $FLAGS

  - name: bench-dns
    about: CPU time of a DNS query, compared with gdnsd and Knot; FLAGS="-rounds 2"
    run: test/bench/dns/run.sh $FLAGS

  - name: bench-transcode
    about: time and CPU time of a lecture of three hours and a minute of 1080p, compared with one ffmpeg run, and the speed of several workers; FLAGS="-lecture 30m", "-only workers"
    needs: [setup, build]
    run: test/bench/run.sh transcode $FLAGS

  - name: bench-captions
    about: an origin's memory while it generates the captions of 18 minutes and of three hours; FLAGS="-long 1h"
    needs: [setup, build]
    run: test/bench/run.sh captions $FLAGS

  - name: bench-setup
    about: peak memory of a site on one server that transcodes 1080p while 50 viewers watch; 8 minutes; PGO=off or REUSE=yes
    needs: *server
    run: |
      test/bench/transcode/footage.sh test/artifacts/footage
      test/release/setup/run.sh memory

  - name: bench-download
    about: time and memory of downloading a video, and one that is ten times as long; FLAGS="-short 18m"
    needs: [setup, build]
    run: test/bench/run.sh download $FLAGS

  - name: bench-bytes
    about: bytes, quality, CPU time and memory of x264's presets, AV1 and tracing on real footage; FLAGS="-settings av1"
    needs: [setup]
    run: |
      test/bench/transcode/footage.sh test/artifacts/footage
      test/bench/run.sh transcode -footage test/artifacts/footage $FLAGS

  - name: bench-trace
    about: ordinary copies of a traced film among 100,000 viewers, and memory for a long copy; RUN=Copies, Copies/Slides or Memory
    needs: [setup, setup-browser, build]
    run: |
      test/bench/transcode/footage.sh test/artifacts/footage
      go test -vet=off -count=1 -timeout 90m -run '^$' -bench "${RUN:-.}" -benchtime 1x ./test/bench/trace $FLAGS

  - name: bench-readers
    about: time and memory for ten times the captions or wallets
    run: go test ./test/bench/readers -bench . -benchtime 15x

  - name: bench-chain
    about: speed of backfill, large blocks, entitlements, logins and owner changes; FLAGS
    needs: [setup, build]
    run: |
      go run ./test/bench/chain $FLAGS
      go test ./test/e2e -run '^$' -bench Login -benchtime 200x -timeout 10m
      go test ./test/e2e -run '^$' -bench Owner -benchtime 30x -timeout 10m
      go test ./test/e2e -run '^$' -bench ProviderCalls -benchtime 1x -timeout 20m

  - name: bench-claims
    about: 1,000 claims at once at a limited provider, with 2 s and 12 s blocks, and the cut-off meanwhile; RUN=/^2s, FLAGS="-over 10m", "-no-budget"
    needs: [setup, setup-contracts, build]
    run: go test -vet=off -count=1 -parallel 4 -timeout 30m ./test/faults/payments -run '^$' -bench "Claims$RUN" -benchtime 1x $FLAGS

  - name: bench-idle
    about: what a quiet site costs at its provider, against its projection, and the first viewer's wait; 39 minutes; FLAGS="-idle 5m"
    needs: [setup, setup-contracts, build]
    run: go test -vet=off -count=1 -timeout 90m ./test/faults/payments -run '^$' -bench Idle -benchtime 1x $FLAGS

  - name: bench-restore
    about: how soon 1,000 members watch after a restore, with a year of Base's blocks on a free plan; 3 minutes; FLAGS="-members 100"
    needs: [setup, setup-contracts, build]
    run: go test -vet=off -count=1 -timeout 20m ./test/faults/payments -run '^$' -bench Restore -benchtime 1x $FLAGS

  - name: bench-members
    about: a checkout and a renewal with 50,000 members against 5,000, their memory, and the start; FLAGS="-members 10000"
    run: go test -vet=off ./origin/shop -run '^$' -bench Members -benchtime 1x -timeout 20m -args $FLAGS

  - name: bench-catalog
    about: lists, search, publishing and keys with 100,000 videos, in the origin's own database and in PostgreSQL; a takeover and a sweep; FLAGS="-videos 10000"
    needs: [setup, build]
    run: go test ./test/bench/catalog -run '^$' -bench Catalog -benchtime 1x -timeout 20m -args $FLAGS

  - name: bench-studio
    about: time of each page of the studio with 10,000 videos and a million events, of 10,000 customers, and of counting who would pass a gate; FLAGS
    needs: [setup, setup-web, setup-browser, build]
    run: go run ./test/bench/studio $FLAGS

  - name: bench-events
    about: only the pages of bench-studio
    needs: [setup, setup-web, setup-browser, build]
    run: go run ./test/bench/studio $FLAGS -only pages

tasks:
  - name: setup
    about: install the Debian packages
    run: deploy/setup.sh

  - name: setup-proxies
    about: also install nginx, HAProxy and Caddy
    run: deploy/setup.sh proxies

  - name: setup-web
    about: install the npm packages of the pages
    run: web/install.sh

  - name: setup-manual
    about: install the generator of the manual's site
    run: web/manual/install.sh

  - name: setup-browser
    about: install Playwright and axe
    run: test/browser/install.sh

  - name: setup-engines
    about: install Firefox, WebKit and their drivers
    run: cd test/browser/engines && source install.sh

  - name: setup-contracts
    about: install solc, forge and anvil
    run: contracts/install.sh

  - name: setup-proto
    about: install buf
    run: proto/tools.sh >/dev/null

  - name: check-pages
    about: check the checksum of web/dist before a build can renew it
    run: |
      web/checksum.sh | cmp -s - web/dist/.built ||
        { echo "web/dist is out of date: run 'make web' and commit it" >&2; exit 1; }

  - name: build-pages
    about: the same as `make web`
    run: web/build.sh

  - name: build
    about: build the pages and the programs
    run: make --silent build

  - name: build-server
    about: build a Debian system and the package for test-setup; PGO=off or REUSE=yes
    run: test/release/setup/build.sh

  - name: client
    about: rebuild the TypeScript client and pack it into dist/; web/client/package is committed
    needs: [setup-web]
    run: |
      web/client/build.sh
      mkdir -p dist
      npm pack --silent --pack-destination dist ./web/client/package

  - name: dashboards
    about: write the Grafana dashboards from deploy/monitoring/panels.yaml
    run: cd test/interop/monitoring/queries && GOWORK=off go run .

  - name: docs-screenshots
    about: follow the creators' guides in browsers, and renew their pictures in docs/images
    needs: [setup, setup-web, build]
    run: |
      SCREENSHOTS=$PWD/docs/images test/browser/run.sh {guides,trailer,storefront,accessibility}.test.mjs
      SCREENSHOTS=$PWD/docs/images test/release/course/run.sh

  - name: profile
    about: record the CPU profile with which packages are optimized; 2 minutes
    needs: [setup, build]
    run: deploy/package/profile/run.sh

  - name: coverage-contracts
    about: test coverage of the contracts
    run: contracts/coverage.sh
