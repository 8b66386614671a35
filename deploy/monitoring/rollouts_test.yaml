# Tests of the alerts for trials and rollouts: `promtool test rules rollouts_test.yaml`.
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: a good rollout with a long soak raises no alert
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="running"}', values: "1x59 0x60"}
      - {series: 'streamgate_rollout_state{instance="origin-1", state="done"}', values: "0x59 1x29 0x30"}
      - {series: 'streamgate_rollout_state{instance="origin-1", state="committed"}', values: "0x89 1x30"}
      - {series: 'streamgate_rollout_state{instance="origin-1", state="undone"}', values: "0x120"}
      - {series: 'streamgate_rollout_nodes{instance="origin-1", state="soaking"}', values: "1x55 0x64"}
      - {series: 'streamgate_rollout_reverts_total{instance="origin-1"}', values: "0x120"}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(RolloutUndone|RolloutStuck|RolloutUncommitted|TrialFailed)", alertstate="firing"}[2h])', eval_time: 2h, exp_samples: []}

  - name: one release fails its trial, another passes
    interval: 1m
    input_series:
      - {series: 'streamgate_trial_stage{instance="edge-1", stage="failed"}', values: "0x4 1x9"}
      - {series: 'streamgate_trial_stage{instance="edge-2", stage="failed"}', values: "0x14"}
      - {series: 'streamgate_trial_stage{instance="edge-2", stage="passed"}', values: "1x14"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateTrialFailed", alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateTrialFailed", alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateTrialFailed", alertstate="firing", instance="edge-1", severity="warning"}', value: 1}

  - name: an undone rollout is reported for an hour
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="running"}', values: "1x4 0x120"}
      - {series: 'streamgate_rollout_state{instance="origin-1", state="undone"}', values: "0x4 1x120"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing", severity="warning"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing"}', eval_time: 70m, exp_samples: []}

  - name: the next rollout is undone between two scrapes
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="undone"}', values: "1x120"}
      - {series: 'streamgate_rollout_reverts_total{instance="origin-1"}', values: "1x89 2x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing"}', eval_time: 89m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing"}'
        eval_time: 90m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateRolloutUndone", alertstate="firing", severity="warning"}', value: 1}

  - name: a rollout stays paused
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="running"}', values: "1x1 0x30"}
      - {series: 'streamgate_rollout_state{instance="origin-1", state="paused"}', values: "0x1 1x30"}
      - {series: 'streamgate_rollout_nodes{instance="origin-1", state="soaking"}', values: "1x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing"}', eval_time: 16m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing"}'
        eval_time: 18m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing", severity="warning"}', value: 1}

  - name: a rollout runs without getting a node into service
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="running"}', values: "1x30"}
      - {series: 'streamgate_rollout_nodes{instance="origin-1", state="soaking"}', values: "0x30"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing"}', eval_time: 14m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing"}'
        eval_time: 16m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateRolloutStuck", alertstate="firing", severity="warning"}', value: 1}

  - name: a rollout is not committed, and the origin restarts meanwhile
    interval: 1m
    input_series:
      - {series: 'streamgate_rollout_state{instance="origin-1", state="done"}', values: "1x700 stale 1x800"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateRolloutUncommitted", alertstate="firing"}', eval_time: 23h, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateRolloutUncommitted", alertstate="firing"}'
        eval_time: 1441m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateRolloutUncommitted", alertstate="firing", severity="warning"}', value: 1}
