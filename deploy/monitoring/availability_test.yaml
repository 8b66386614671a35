# Tests of the availability figures and their alerts: `promtool test rules availability_test.yaml`.
#
# Availability is compared in millionths and the error budget in percent, to avoid rounding errors.
rule_files: [alerts.yaml]
evaluation_interval: 1m
group_eval_order: [streamgate-availability, streamgate-error-budget]

tests:
  - name: correct refusals are neither good nor bad
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+3000x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="miss"}', values: "0+899x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="unavailable"}', values: "0+1x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="ok"}', values: "0+100x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="right-lost"}', values: "0+500x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="cut"}', values: "0+500x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="left"}', values: "0+500x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="not-found"}', values: "0+500x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="too-many"}', values: "0+500x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="session-expired"}', values: "0+500x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="denied"}', values: "0+500x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="not-found"}', values: "0+500x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="seats-taken"}', values: "0+500x60"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="good"}', values: "0+12x60"}
    promql_expr_test:
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 1h
        exp_samples:
          - {labels: '{sli="requests"}', value: 999750}
          - {labels: '{sli="plays"}', value: 1000000}
      - expr: 'round(100 * sli:streamgate_error_budget_remaining:ratio30d)'
        eval_time: 1h
        exp_samples:
          - {labels: '{sli="requests"}', value: 50}
          - {labels: '{sli="plays"}', value: 100}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetFastBurn|ErrorBudgetSlowBurn|ViewersRejected)", alertstate="firing"}[1h])', eval_time: 1h, exp_samples: []}

  - name: a session that cannot be opened is a bad request
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+900x30"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="ok"}', values: "0+90x30"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="unavailable"}', values: "0+10x30"}
    promql_expr_test:
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 30m
        exp_samples:
          - {labels: '{sli="requests"}', value: 990000}
      - expr: 'round(100 * sli:streamgate_error_budget_remaining:ratio30d)'
        eval_time: 30m
        exp_samples:
          - {labels: '{sli="requests"}', value: -1900}

  - name: busy hours weigh more than quiet ones
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+9x60 1530+990x59"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="failed"}', values: "0+1x60 60x60"}
    promql_expr_test:
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 2h
        exp_samples:
          - {labels: '{sli="requests"}', value: 999000}

  - name: the first failures of a kind count, and a restart loses none
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+1000x10 stale _ 0+1000x10"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="internal"}', values: "_x5 20x5 stale"}
    promql_expr_test:
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 24m
        exp_samples:
          - {labels: '{sli="requests"}', value: 999001}

  - name: an edge that was scaled away still counts
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+3000x30"}
      - {series: 'streamgate_edge_requests_total{instance="edge-2", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+0x2 0+900x10 9000 stale"}
      - {series: 'streamgate_edge_requests_total{instance="edge-2", region="eu", proto="h3", object="segment", outcome="failed"}', values: "0+0x2 0+100x10 1000 stale"}
    promql_expr_test:
      - expr: 'round(1e3 * sli:streamgate_availability:ratio30d)'
        eval_time: 30m
        exp_samples:
          - {labels: '{sli="requests"}', value: 990}

  - name: no traffic gives no figure and no alert
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0x60"}
    promql_expr_test:
      - {expr: '{__name__=~"sli:.+"}', eval_time: 1h, exp_samples: []}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetFastBurn|ErrorBudgetSlowBurn)", alertstate="firing"}[1h])', eval_time: 1h, exp_samples: []}

  - name: a few failures with little traffic raise no alert
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+2x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="unavailable"}', values: "0x30 3x30"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="good"}', values: "0+12x60"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="bad"}', values: "0x2 1x58"}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetFastBurn|ErrorBudgetSlowBurn)", alertstate="firing"}[1h])', eval_time: 1h, exp_samples: []}

  - name: an outage of a minute pages at once, and not after it is over
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+1000x360 360000+1000x60"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="unavailable"}', values: "_x361 1000x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="ok"}', values: "0+10x360 3600+10x60"}
      - {series: 'streamgate_edge_sessions_opened_total{instance="edge-1", region="eu", outcome="unavailable"}', values: "0x360 10x60"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing"}', eval_time: 360m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing"}'
        eval_time: 361m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing", sli="requests", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing"}', eval_time: 366m, exp_samples: []}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetSlowBurn|PlaybackFails|ViewersRejected)", alertstate="firing"}[7h])', eval_time: 7h, exp_samples: []}

  - name: 0.5 % of the requests fail for six hours
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+1000x360 360995+995x359 719200+1000x59"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="failed"}', values: "0x360 5+5x359 1800x59"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateErrorBudgetSlowBurn", alertstate="firing"}', eval_time: 9h, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateErrorBudgetSlowBurn", alertstate="firing"}'
        eval_time: 10h
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateErrorBudgetSlowBurn", alertstate="firing", sli="requests", severity="warning"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateErrorBudgetSlowBurn", alertstate="firing"}', eval_time: 735m, exp_samples: []}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetFastBurn)", alertstate="firing"}[13h])', eval_time: 13h, exp_samples: []}

  - name: 0.2 % of the requests fail
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+998x400"}
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="failed"}', values: "0+2x400"}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(ErrorBudgetFastBurn|ErrorBudgetSlowBurn)", alertstate="firing"}[400m])', eval_time: 400m, exp_samples: []}

  - name: dead edges count no requests, but their trial plays fail
    interval: 1m
    input_series:
      - {series: 'streamgate_edge_requests_total{instance="edge-1", region="eu", proto="h3", object="segment", outcome="hit"}', values: "0+1000x60 stale"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="good"}', values: "0+12x60 720x9 732+12x49"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="bad"}', values: "0x60 12+12x9 120x49"}
    promql_expr_test:
      - expr: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing"}'
        eval_time: 62m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing", sli="plays", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateErrorBudgetFastBurn", alertstate="firing"}', eval_time: 76m, exp_samples: []}
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 2h
        exp_samples:
          - {labels: '{sli="requests"}', value: 1000000}
          - {labels: '{sli="plays"}', value: 916667}

  - name: the only machine is down for a tenth of the time
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="origin-1", role="edge"}', values: "1x49 stale _x9 1x39"}
      - {series: 'up{job="streamgate", instance="origin-1"}', values: "1x49 0x9 1x39"}
      - {series: 'streamgate_trial_plays_total{instance="origin-1", outcome="good"}', values: "0+12x49 stale _x9 0+12x39"}
    promql_expr_test:
      - expr: 'round(1e6 * sli:streamgate_availability:ratio30d)'
        eval_time: 99m
        exp_samples:
          - {labels: '{sli="plays"}', value: 900000}
      - {expr: 'ALERTS{alertname=~"StreamGate(NoEdge|NoOrigin)", alertstate="firing"}', eval_time: 50m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}'
        eval_time: 52m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing", severity="critical"}', value: 1}
      - expr: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing"}'
        eval_time: 52m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertname=~"StreamGate(NoEdge|NoOrigin)", alertstate="firing"}', eval_time: 60m, exp_samples: []}

  - name: all targets vanish from service discovery
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="origin-1", role="edge"}', values: "1x9 stale"}
      - {series: 'up{job="streamgate", instance="origin-1"}', values: "1x9 stale"}
      - {series: 'up{job="streamgate", instance="worker-1"}', values: "1x60"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname=~"StreamGate(NoEdge|NoOrigin)", alertstate="firing"}', eval_time: 9m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}'
        eval_time: 12m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing", severity="critical"}', value: 1}
      - expr: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing"}'
        eval_time: 1h
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing", severity="critical"}', value: 1}

  - name: one edge stops, and then the other
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="origin-1", role="edge"}', values: "2x9 1x9 0x9"}
      - {series: 'streamgate_cluster_nodes{instance="origin-1", role="origin"}', values: "1x30"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-1", state="up"}', values: "1x9 stale"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-2", state="up"}', values: "1x19 stale"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}'
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing", severity="critical"}', value: 1}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(NoOrigin)", alertstate="firing"}[29m])', eval_time: 29m, exp_samples: []}

  - name: edges are running, but none accepts viewers
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="origin-1", role="edge"}', values: "3x30"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-1", state="draining"}', values: "1x30"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-1", state="up"}', values: "0x30"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-2", state="weight-0"}', values: "1x30"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-3", state="recovering"}', values: "1x9 0x9 1x9"}
      - {series: 'streamgate_steering_edge_state{instance="origin-1", edge="edge-3", state="down"}', values: "0x9 1x9 0x9"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}'
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateNoEdge", alertstate="firing"}', eval_time: 20m, exp_samples: []}

  - name: the origin restarts, and later stays down
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="edge-1", role="origin"}', values: "1x4 0 1x3 0x9"}
      - {series: 'streamgate_cluster_nodes{instance="edge-1", role="edge"}', values: "1x20"}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(NoOrigin)", alertstate="firing"}[10m])', eval_time: 10m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing"}'
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing", severity="critical"}', value: 1}
      - {expr: 'max_over_time(ALERTS{alertname=~"StreamGate(NoEdge)", alertstate="firing"}[19m])', eval_time: 19m, exp_samples: []}

  - name: one edge loses the origin, and then all do
    interval: 1m
    input_series:
      - {series: 'streamgate_cluster_nodes{instance="edge-1", role="origin"}', values: "1x30"}
      - {series: 'streamgate_edge_busy_ratio{instance="edge-1"}', values: "0.1x30"}
      - {series: 'streamgate_edge_busy_ratio{instance="edge-2"}', values: "0.1x30"}
      - {series: 'streamgate_node_problem{instance="edge-1", code="no-origin", severity="warning"}', values: "1x30"}
      - {series: 'streamgate_node_problem{instance="edge-2", code="no-origin", severity="warning"}', values: "_x10 1x20"}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="StreamGateEdgeWithoutOrigin", alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateEdgeWithoutOrigin", alertstate="firing"}'
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateEdgeWithoutOrigin", alertstate="firing", instance="edge-1", severity="warning"}', value: 1}
      - {expr: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing"}'
        eval_time: 11m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateNoOrigin", alertstate="firing", severity="critical"}', value: 1}
