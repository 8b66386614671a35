# Recording rules and alerts for Prometheus. Load this file with rule_files (see prometheus.yaml).
#
# severity: critical means that viewers or creators are affected now; warning can wait until
# somebody is at work. The files *_test.yaml test each rule.
groups:
  # docs/availability.md explains these figures. The label sli is "requests" or "plays".
  - name: streamgate-availability
    interval: 30s
    rules:
      - record: cluster:streamgate_objective:ratio
        expr: vector(0.9995)

      # A node's counters restart together, so rate() is valid on their sum. The sum also reveals the
      # first failures of a kind, which rate() misses on a series that begins with them.
      - record: instance:streamgate_sli_events:total
        labels: {sli: requests}
        expr: |
          sum by (instance, region) (
            streamgate_edge_requests_total{outcome!~"left|cut|right-lost|session-expired|seats-taken|forbidden|unauthorized|not-found|invalid|conflict|too-many|too-large|unsupported"}
              or streamgate_edge_sessions_opened_total{outcome=~"ok|internal|unavailable|corrupt|chain-stale|crowded"})
      - record: instance:streamgate_sli_errors:total
        labels: {sli: requests}
        expr: |
          sum by (instance, region) (
            streamgate_edge_requests_total{outcome=~"internal|unavailable|corrupt|chain-stale|failed"}
              or streamgate_edge_sessions_opened_total{outcome=~"internal|unavailable|corrupt|chain-stale|crowded"})
            or 0 * sum by (instance, region) (instance:streamgate_sli_events:total{sli="requests"})
      - record: instance:streamgate_sli_events:total
        labels: {sli: plays}
        expr: sum by (instance, region) (streamgate_trial_plays_total)
      - record: instance:streamgate_sli_errors:total
        labels: {sli: plays}
        expr: |
          sum by (instance, region) (streamgate_trial_plays_total{outcome="bad"})
            or 0 * sum by (instance, region) (streamgate_trial_plays_total)

      # 1 while no member of the cluster reports metrics, whether its targets are down or gone.
      - record: cluster:streamgate_silent:bool
        expr: |
          0 * group(streamgate_cluster_nodes)
            or group(last_over_time(streamgate_cluster_nodes[1d]))
            or 1 - max(up{job="streamgate"})

      # At a burn rate of 1, the error budget lasts exactly 30 days. There is none without traffic.
      - record: sli:streamgate_burn_rate:5m
        expr: |
          sum by (sli) (rate(instance:streamgate_sli_errors:total[5m]))
            / (sum by (sli) (rate(instance:streamgate_sli_events:total[5m])) > 0)
            / (1 - scalar(cluster:streamgate_objective:ratio))
      - record: sli:streamgate_burn_rate:30m
        expr: |
          sum by (sli) (rate(instance:streamgate_sli_errors:total[30m]))
            / (sum by (sli) (rate(instance:streamgate_sli_events:total[30m])) > 0)
            / (1 - scalar(cluster:streamgate_objective:ratio))
      - record: sli:streamgate_burn_rate:1h
        expr: |
          sum by (sli) (rate(instance:streamgate_sli_errors:total[1h]))
            / (sum by (sli) (rate(instance:streamgate_sli_events:total[1h])) > 0)
            / (1 - scalar(cluster:streamgate_objective:ratio))
      - record: sli:streamgate_burn_rate:6h
        expr: |
          sum by (sli) (rate(instance:streamgate_sli_errors:total[6h]))
            / (sum by (sli) (rate(instance:streamgate_sli_events:total[6h])) > 0)
            / (1 - scalar(cluster:streamgate_objective:ratio))

      # The short window ends an alert soon after the fault. The minimum of 10 failures keeps a
      # single one from raising it when there is little traffic.
      - alert: StreamGateErrorBudgetFastBurn
        expr: |
          sli:streamgate_burn_rate:1h > 14.4 and sli:streamgate_burn_rate:5m > 14.4
            and sum by (sli) (increase(instance:streamgate_sli_errors:total[1h])) >= 10
        labels: {severity: critical}
        annotations:
          summary: 'Failed {{ $labels.sli }} burn the error budget at {{ $value | printf "%.0f" }} times the sustainable rate'
          description: At this rate, the budget for 30 days lasts two days at most.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/error-budget.md
      - alert: StreamGateErrorBudgetSlowBurn
        expr: |
          sli:streamgate_burn_rate:6h > 6 and sli:streamgate_burn_rate:30m > 6
            and sum by (sli) (increase(instance:streamgate_sli_errors:total[6h])) >= 10
        labels: {severity: warning}
        annotations:
          summary: 'Failed {{ $labels.sli }} burn the error budget at {{ $value | printf "%.0f" }} times the sustainable rate'
          description: At this rate, the budget for 30 days lasts five days at most.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/error-budget.md

      # These two read the view of the surviving nodes, because dead ones report nothing.
      - alert: StreamGateNoEdge
        expr: |
          max(streamgate_cluster_nodes{role="edge"}) == 0
            or (group(streamgate_steering_edge_state) unless group(streamgate_steering_edge_state{state=~"up|recovering|full"} == 1))
            or max(streamgate_steering_public_up) == 0
            or cluster:streamgate_silent:bool == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No edge accepts viewers
          description: Every edge is down, unreachable, draining, on trial or at weight 0, or Prometheus reaches no node.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/no-edge.md
      - alert: StreamGateNoOrigin
        # The second case is an origin that is still a member but answers no edge.
        expr: |
          max(streamgate_cluster_nodes{role="origin"}) == 0
            or count(streamgate_node_problem{code="no-origin"} == 1) >= count(streamgate_edge_busy_ratio)
            or cluster:streamgate_silent:bool == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No origin responds
          description: Nobody can buy or publish. Cached videos stop playing after edge.origin_grace, 15 minutes by default.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/origin-lost.md

  # These read 30 days of samples, so they run less often.
  - name: streamgate-error-budget
    interval: 2m
    rules:
      - record: sli:streamgate_errors:ratio30d
        expr: |
          sum by (sli) (increase(instance:streamgate_sli_errors:total[30d]))
            / (sum by (sli) (increase(instance:streamgate_sli_events:total[30d])) > 0)
      # While the whole cluster is down, no node counts bad plays, so that time is deducted here.
      - record: sli:streamgate_availability:ratio30d
        expr: |
          (1 - sli:streamgate_errors:ratio30d{sli="plays"}) * (1 - scalar(avg_over_time(cluster:streamgate_silent:bool[30d]) or vector(0)))
            or 1 - sli:streamgate_errors:ratio30d
      - record: sli:streamgate_error_budget_remaining:ratio30d
        expr: 1 - (1 - sli:streamgate_availability:ratio30d) / (1 - scalar(cluster:streamgate_objective:ratio))

  - name: streamgate-rollouts
    rules:
      - alert: StreamGateTrialFailed
        expr: max by (instance) (streamgate_trial_stage{stage="failed"}) == 1
        labels: {severity: warning}
        annotations:
          summary: "The release on {{ $labels.instance }} failed its trial"
          description: The node is out of service until it runs a release that passes.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/rollout-fails.md#a-trial-failed
      - alert: StreamGateRolloutUndone
        # The state stays until the next rollout, so the alert is limited to an hour. A rollout can
        # begin and be undone between two scrapes; then only the counter shows it.
        expr: |
          max(streamgate_rollout_state{state=~"undoing|undone"}) == 1 and (
            group(max_over_time(streamgate_rollout_state{state!="undone"}[1h]) == 1)
              or group(increase(streamgate_rollout_reverts_total[1h]) > 0))
        labels: {severity: warning}
        annotations:
          summary: A rollout was undone
          description: "'streamgate cluster rollout status' names the node and the reason."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/rollout-fails.md#a-rollout-was-undone
      - alert: StreamGateRolloutStuck
        expr: |
          max(streamgate_rollout_state{state=~"running|paused|undoing"}) == 1
            unless (max(streamgate_rollout_state{state="running"}) == 1
              and max(max_over_time(streamgate_rollout_nodes{state="soaking"}[2m])) > 0)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A rollout is stuck
          description: "'streamgate cluster rollout status' says what it is waiting for."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/rollout-fails.md#a-rollout-is-stuck
      - alert: StreamGateRolloutUncommitted
        # max_over_time bridges a restart of the origin.
        expr: max(max_over_time(streamgate_rollout_state{state="done"}[5m])) == 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: A finished rollout has not been committed for a day
          description: New formats and gate rules stay off, and no other rollout can start.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/rollout-fails.md#a-rollout-is-not-committed

  # A condition on the last 2 minutes keeps an alert from starting after a short fault is over.
  - name: streamgate-viewers
    rules:
      - alert: StreamGateViewersRejected
        expr: |
          sum by (region) (rate(streamgate_edge_sessions_opened_total{outcome!~"ok|denied|forbidden|unauthorized|seats-taken|not-found|invalid"}[5m]))
            / sum by (region) (rate(streamgate_edge_sessions_opened_total[5m])) > 0.05
            and sum by (region) (rate(streamgate_edge_sessions_opened_total{outcome!~"ok|denied|forbidden|unauthorized|seats-taken|not-found|invalid"}[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of new viewers in {{ $labels.region }} get no session"
          description: Their gates would admit them, but no edge could open a session.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/viewers-cannot-watch.md
      - alert: StreamGatePlaybackFails
        expr: |
          sum by (region) (rate(streamgate_edge_requests_total{outcome=~"internal|unavailable|corrupt|failed|chain-stale"}[5m]))
            / sum by (region) (rate(streamgate_edge_requests_total[5m])) > 0.01
            and sum by (region) (rate(streamgate_edge_requests_total{outcome=~"internal|unavailable|corrupt|failed|chain-stale"}[2m]))
              / sum by (region) (rate(streamgate_edge_requests_total[2m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the players' requests in {{ $labels.region }} fail"
          description: Viewers who may watch do not get segments, playlists or keys.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/viewers-cannot-watch.md
      - alert: StreamGatePlaybackStalls
        expr: |
          60 * sum by (region) (rate(streamgate_viewer_stalls_total[10m]))
            / (sum by (region) (streamgate_session_open{state="active"}) >= 10) > 0.5
            and sum by (region) (rate(streamgate_viewer_stalls_total[2m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Viewers in {{ $labels.region }} see {{ $value | humanize }} stalls a minute"
          description: Players run out of segments, although the edges answer.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/viewers-cannot-watch.md#playback-stalls
      - alert: StreamGateRegionFull
        expr: min by (region) (streamgate_edge_busy_ratio) > 0.85
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "All edges in {{ $labels.region }} are almost full"
          description: Soon new viewers are sent to other regions, or rejected if those are full too.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/edges-full.md
      - alert: StreamGateSlowCutOff
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(streamgate_session_cut_seconds_bucket[10m]))) > 0.5
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} to stop viewers who lost the right"
          description: Usually this takes a few milliseconds.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/slow-cut-off.md

  - name: streamgate-chains
    rules:
      - alert: StreamGateChainOutOfSight
        expr: max by (chain) (streamgate_ledger_chain_in_sight) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No edge sees the head of chain {{ $labels.chain }}"
          description: Sessions are suspended after the max_staleness of their gates, and continue when a watcher confirms the chain again.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/watcher-lost.md
      - alert: StreamGateLastWatcher
        expr: |
          max(streamgate_cluster_nodes{role="watcher"}) == 1
            and max(max_over_time(streamgate_cluster_nodes{role="watcher"}[1d])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Only one watcher is left
          description: If it fails too, all sessions with a gate are suspended.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/watcher-lost.md
      - alert: StreamGateProviderDown
        expr: min by (chain, provider) (streamgate_chain_provider_state) == 2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The RPC provider {{ $labels.provider }} of chain {{ $labels.chain }} fails"
          description: No watcher uses it at the moment.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/provider-fails.md
      - alert: StreamGateProviderBudget
        expr: max by (chain, provider) (streamgate_chain_provider_budget_used_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of today's calls to {{ $labels.provider }} are used up"
          description: Without calls, watchers of chain {{ $labels.chain }} need another provider.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/provider-fails.md#a-budget-is-used-up
      - alert: StreamGateProvidersDisagree
        expr: sum by (chain, about) (increase(streamgate_chain_disagreements_total[30m])) > 5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Two providers of chain {{ $labels.chain }} disagree ({{ $labels.about }})"
          description: One of them is wrong, or follows another branch of the chain.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/provider-fails.md#two-providers-disagree

  - name: streamgate-nodes
    rules:
      - alert: StreamGateNodeDown
        expr: up{job="streamgate"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not respond"
          description: Prometheus cannot read the metrics of this node.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/node-down.md
      - alert: StreamGateNodeNotReady
        expr: max by (instance, code) (streamgate_node_problem{severity="not-ready", code!~"draining|disk-full"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready: {{ $labels.code }}"
          description: It accepts no new viewers.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/node-not-ready.md
      - alert: StreamGateEdgeUnreachable
        # An edge that knows that it is not ready has an alert of its own.
        expr: |
          (max by (edge) (streamgate_steering_edge_state{state="down"}) == 1 or max by (edge) (streamgate_steering_public_up) == 0)
            unless on (edge) label_replace(streamgate_node_ready == 0, "edge", "$1", "instance", "(.+)")
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.edge }} cannot be reached at its public address"
          description: It is running, but gets no viewers.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/no-edge.md#an-edge-is-unreachable
      - alert: StreamGateEdgeWithoutOrigin
        expr: max by (instance) (streamgate_node_problem{code="no-origin"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} reaches no origin"
          description: Its cached videos stop playing after edge.origin_grace at the latest.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/origin-lost.md
      - alert: StreamGateNodeWarning
        expr: max by (instance, code) (streamgate_node_problem{severity="warning", code!~"busy|gas-dear|disk-low|backups-off|no-origin|payments-.*|replica-.*"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} warns: {{ $labels.code }}"
          description: The node is ready, but may not be for long.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/node-not-ready.md
      - alert: StreamGateDiskFull
        expr: max by (instance, code) (streamgate_node_problem{code=~"disk-low|disk-full"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is {{ if eq $labels.code \"disk-low\" }}almost {{ end }}full"
          description: With less than node.min_free_bytes, the node writes nothing and accepts no new viewers.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/disk-full.md
      - alert: StreamGateCertificateExpires
        expr: min by (instance, certificate) (streamgate_node_certificate_expiry_seconds) - time() < 3 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.certificate }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: Then the node is not ready, and the other nodes or the viewers reject it.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/rotate-certificates.md
      - alert: StreamGateClusterSplit
        expr: max by (role) (streamgate_cluster_nodes) - min by (role) (streamgate_cluster_nodes) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Nodes disagree about who is in the cluster (role {{ $labels.role }})"
          description: Some nodes cannot reach each other.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/node-down.md#nodes-do-not-see-each-other
      - alert: StreamGateTwoReleases
        expr: count(count by (version) (streamgate_build_info)) > 1
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: An upgrade has not been finished
          description: "{{ $value }} releases have been running side by side for a day."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/drain-and-rolling-restart.md#upgrade
      - alert: StreamGatePanic
        # increase() does not see the first panic, because the series begins with it.
        expr: |
          sum by (instance, actor) (increase(streamgate_actors_panics_total[1h])) > 0
            or sum by (instance, actor) (streamgate_actors_panics_total unless streamgate_actors_panics_total offset 1h) > 0
        labels: {severity: warning}
        annotations:
          summary: "A part of {{ $labels.instance }} crashed and was restarted: {{ $labels.actor }}"
          description: This is a bug in StreamGate.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/node-down.md#a-part-of-a-node-crashed

  - name: streamgate-origins
    rules:
      - alert: StreamGateOriginFails
        expr: |
          sum by (instance) (rate(streamgate_origin_requests_total{status=~"5.."}[5m]))
            / sum by (instance) (rate(streamgate_origin_requests_total[5m])) > 0.05
            and sum by (instance) (rate(streamgate_origin_requests_total{status=~"5.."}[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail"
          description: This affects creators, and edges that need segments or keys.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/origin-fails.md
      - alert: StreamGateOriginFull
        # Only origins have the two metrics after "and".
        expr: |
          max by (instance, code) (streamgate_node_problem{code=~"disk-full|bucket-full"}) == 1
            and on (instance) (streamgate_upload_pending_bytes or streamgate_origin_requests_total)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The origin {{ $labels.instance }} is out of space: {{ $labels.code }}"
          description: Uploads fail. With a full disk, logins and edits fail too, and playback stops once the reserve is used up.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/disk-full.md#an-origin-is-full
      - alert: StreamGateTranscodingStuck
        expr: |
          sum by (instance) (streamgate_transcode_jobs{state="waiting"}) > 0
            unless sum by (instance) (increase(streamgate_transcode_run_seconds_count{outcome="done"}[1h])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has not transcoded anything for an hour"
          description: "{{ $value }} chunks wait."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/origin-fails.md#videos-do-not-get-ready
      - alert: StreamGateStoreCorrupt
        expr: |
          sum by (instance) (increase(streamgate_store_reads_total{outcome="corrupt"}[1h])) > 0
            or sum by (instance) (streamgate_store_reads_total{outcome="corrupt"} unless streamgate_store_reads_total{outcome="corrupt"} offset 1h) > 0
        labels: {severity: critical}
        annotations:
          summary: "Stored videos on {{ $labels.instance }} are damaged"
          description: Blocks on its disk do not match their hash, so viewers cannot get them.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/origin-fails.md#stored-blocks-are-corrupt
      - alert: StreamGateBackupTooOld
        expr: |
          time() - streamgate_backup_last_success_timestamp_seconds > 2 * streamgate_backup_interval_seconds + 3600
            and streamgate_backup_interval_seconds > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no recent backup"
          description: Regular backups fail. If its disk is lost, newer videos are lost too.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/restore.md#the-last-backup-is-too-old
      - alert: StreamGateStandbyRegionUnfit
        expr: max by (instance, code) (streamgate_node_problem{code=~"replica-.*"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not fit to take over: {{ $labels.code }}"
          description: Its replicas are behind, or its settings differ from the leader's. A promotion would lose data or features.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/standby-region.md#watch-the-replicas
      - alert: StreamGateBackupsOff
        expr: max by (instance) (streamgate_node_problem{code="backups-off"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has videos, but backups are off"
          description: If its storage is lost, so are its videos and their keys.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/restore.md#turn-backups-on

  # Only origins that pay have these metrics, and of shared origins only the leader. The thresholds are those of the
  # warnings in the studio and in 'streamgate passes payments' (docs/payments.md).
  - name: streamgate-payments
    rules:
      - alert: StreamGatePaymentsAccountEmpty
        # A payment needs its highest possible cost, so payments stop a little above the reserve.
        expr: |
          streamgate_payments_balance_coins
            < streamgate_payments_reserve_coins + 5 * streamgate_payments_pass_cost_coins
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The account that pays for passes on chain {{ $labels.chain }} is empty"
          description: Buyers get no passes. 'streamgate passes payments' prints the address to top up.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#the-account-is-low-or-empty
      - alert: StreamGatePaymentsAccountLow
        expr: |
          streamgate_payments_balance_coins < streamgate_payments_reserve_coins + streamgate_payments_daily_limit_coins
            unless streamgate_payments_balance_coins < streamgate_payments_reserve_coins + 5 * streamgate_payments_pass_cost_coins
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The account that pays for passes on chain {{ $labels.chain }} is low"
          description: It does not cover a day's limit. 'streamgate passes payments' prints the address to top up.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#the-account-is-low-or-empty
      - alert: StreamGatePaymentsBalanceUnknown
        expr: streamgate_payments_balance_age_seconds > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The balance on chain {{ $labels.chain }} has not been read for {{ $value | humanizeDuration }}"
          description: Payments probably fail too, and an empty account would go unnoticed.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#the-balance-is-unknown
      - alert: StreamGatePaymentsBudgetLow
        expr: streamgate_payments_claims_left_coins < 0.2 * streamgate_payments_claims_share_coins
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Today's budget for claims on chain {{ $labels.chain }} is nearly used up"
          description: Once it is gone, buyers wait for their passes until 00:00 UTC.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#the-budget-is-low
      - alert: StreamGatePaymentsBurnWaits
        expr: streamgate_payments_oldest_burn_age_seconds > 300
        labels: {severity: critical}
        annotations:
          summary: "A burn on chain {{ $labels.chain }} has waited for {{ $value | humanizeDuration }}"
          description: A viewer who should have lost their pass can still watch.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#a-step-waits
      - alert: StreamGatePaymentsBuyerWaits
        expr: streamgate_payments_oldest_buyer_age_seconds > 300
        labels: {severity: critical}
        annotations:
          summary: "A buyer on chain {{ $labels.chain }} has waited for {{ $value | humanizeDuration }}"
          description: A claim, move or renewal is not mined. 'streamgate passes payments' says why.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#a-step-waits
      - alert: StreamGateCardsUnfulfilled
        expr: streamgate_cards_unfulfilled_orders > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} orders are paid by card, and have no pass"
          description: "'streamgate cards orders --state unfulfilled' says why. Remove the cause, or refund them."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#an-order-by-card-has-no-pass
      - alert: StreamGateCardsAttention
        expr: streamgate_cards_attention_orders - streamgate_cards_unfulfilled_orders > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} orders by card need attention"
          description: "'streamgate cards orders --attention' says what to do, such as refunding a second payment."
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#an-order-by-card-needs-attention
      - alert: StreamGateCardsProblem
        expr: streamgate_cards_problems > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: Work at Stripe keeps failing
          description: Sales may have stopped, or a former member may still be charged. 'streamgate cards show' says why.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#stripe-cannot-be-read
      - alert: StreamGateCardsLag
        expr: streamgate_cards_lag_seconds > 1800
        labels: {severity: critical}
        annotations:
          summary: "News from Stripe has waited for {{ $value | humanizeDuration }}"
          description: Buyers may be without their passes, and members without their renewals. 'streamgate cards show' says why.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#stripe-cannot-be-read
      - alert: StreamGatePassesNearlyFull
        expr: streamgate_passes_fullest_collection_ratio >= 0.8
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A collection of passes is {{ $value | humanizePercentage }} full"
          description: Once it is full, nobody new can buy its pass. 'streamgate passes list' names it, and says what to do.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#a-collection-is-nearly-full
      - alert: StreamGatePaymentsStepWaits
        # Gifts may wait for the next day's budget, and take a while to be minted after midnight.
        expr: |
          streamgate_payments_oldest_step_age_seconds > 25 * 3600
            or (streamgate_payments_oldest_step_age_seconds > 3600
              unless streamgate_payments_claims_left_coins < 0.2 * streamgate_payments_claims_share_coins)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "A payment on chain {{ $labels.chain }} has waited for {{ $value | humanizeDuration }}"
          description: A gift, a collection or a sale may be stuck. 'streamgate passes payments' says why.
          runbook_url: https://github.com/streamgate/streamgate/blob/main/docs/runbooks/payments.md#a-step-waits
