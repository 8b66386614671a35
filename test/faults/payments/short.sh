#!/usr/bin/env bash
# Runs these tests with a short random run, and without the longest scenarios. RUN selects tests.
# A distant provider makes each scenario several times as long, so only those that ask for one get it here.
set -euo pipefail
cd "$(dirname "$0")"
longest='TestCards(AYear|SurviveAKill|AfterABackup|Requests|AMemberIsRenewed|NobodyPays)|TestBurnsAreFound|DuringARest'
longest+='|TestRestoreAdopts(WhatOur|ByTransaction|Little)|TestBackupToAnotherDisk'
exec go test -vet=off -json -count=1 -parallel 4 -timeout 30m . -requests 40 -round-trip 0 -run "${RUN:-}" -skip "$longest"
