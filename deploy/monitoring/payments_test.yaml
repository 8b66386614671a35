# Tests of the alerts about payments: `promtool test rules payments_test.yaml`, or `make test-monitoring`.
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: an account runs low, stops just above its reserve, and is topped up
    interval: 1m
    input_series:
      - {series: 'streamgate_payments_balance_coins{instance="origin-1", chain="1"}', values: "20x9 0.05x29 0.0102x9 20x10"}
      - {series: 'streamgate_payments_reserve_coins{instance="origin-1", chain="1"}', values: "0.01x60"}
      - {series: 'streamgate_payments_pass_cost_coins{instance="origin-1", chain="1"}', values: "0.0001x60"}
      - {series: 'streamgate_payments_daily_limit_coins{instance="origin-1", chain="1"}', values: "0.1x60"}
      - {series: 'streamgate_payments_balance_coins{instance="origin-1", chain="8453"}', values: "0.05x60"}
      - {series: 'streamgate_payments_reserve_coins{instance="origin-1", chain="8453"}', values: "0.0001x60"}
      - {series: 'streamgate_payments_pass_cost_coins{instance="origin-1", chain="8453"}', values: "0.000001x60"}
      - {series: 'streamgate_payments_daily_limit_coins{instance="origin-1", chain="8453"}', values: "0.01x60"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 24m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 26m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsAccountLow", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 43m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsAccountEmpty", alertstate="firing", instance="origin-1", chain="1", severity="critical"}', value: 1}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 51m
        exp_samples: []

  - name: a balance that is never read is unknown, not empty
    interval: 1m
    input_series:
      - {series: 'streamgate_payments_balance_age_seconds{instance="origin-1", chain="1"}', values: "0+60x30"}
      - {series: 'streamgate_payments_daily_limit_coins{instance="origin-1", chain="1"}', values: "0.1x30"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 15m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 17m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBalanceUnknown", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}

  - name: gifts that wait for tomorrow's budget are no emergency
    interval: 1m
    input_series:
      - {series: 'streamgate_payments_claims_share_coins{instance="origin-1", chain="1"}', values: "0.075x1600"}
      - {series: 'streamgate_payments_claims_left_coins{instance="origin-1", chain="1"}', values: "0.075x9 0.001x1590"}
      - {series: 'streamgate_payments_oldest_step_age_seconds{instance="origin-1", chain="1"}', values: "0+60x1600"}
      - {series: 'streamgate_payments_oldest_buyer_age_seconds{instance="origin-1", chain="1"}', values: "0x1600"}
      - {series: 'streamgate_payments_oldest_burn_age_seconds{instance="origin-1", chain="1"}', values: "0x1600"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 14m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10h
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBudgetLow", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 26h
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBudgetLow", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="StreamGatePaymentsStepWaits", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}

  - name: a step waits although there is a budget
    interval: 1m
    input_series:
      - {series: 'streamgate_payments_claims_share_coins{instance="origin-1", chain="1"}', values: "0.075x100"}
      - {series: 'streamgate_payments_claims_left_coins{instance="origin-1", chain="1"}', values: "0.075x100"}
      - {series: 'streamgate_payments_oldest_step_age_seconds{instance="origin-1", chain="1"}', values: "0+60x100"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 90m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 92m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsStepWaits", alertstate="firing", instance="origin-1", chain="1", severity="warning"}', value: 1}

  - name: an order by card has no pass, and Stripe cannot be read
    interval: 1m
    input_series:
      - {series: 'streamgate_cards_unfulfilled_orders{instance="origin-1"}', values: "0x9 1x30"}
      - {series: 'streamgate_cards_lag_seconds{instance="origin-1"}', values: "0+60x40"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 31m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateCardsUnfulfilled", alertstate="firing", instance="origin-1", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="StreamGateCardsLag", alertstate="firing", instance="origin-1", severity="critical"}', value: 1}

  - name: a collection fills up
    interval: 1m
    input_series:
      - {series: 'streamgate_passes_fullest_collection_ratio{instance="origin-1"}', values: "0.79x19 0.8x20"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 30m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 36m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePassesNearlyFull", alertstate="firing", instance="origin-1", severity="warning"}', value: 1}

  - name: a buyer has paid twice, and Stripe refuses checkouts
    interval: 1m
    input_series:
      - {series: 'streamgate_cards_unfulfilled_orders{instance="origin-1"}', values: "0x20"}
      - {series: 'streamgate_cards_attention_orders{instance="origin-1"}', values: "0x14 1x5"}
      - {series: 'streamgate_cards_problems{instance="origin-1"}', values: "1x20"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 14m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 16m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGateCardsAttention", alertstate="firing", instance="origin-1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="StreamGateCardsProblem", alertstate="firing", instance="origin-1", severity="critical"}', value: 1}

  - name: a buyer and a burn wait
    interval: 1m
    input_series:
      - {series: 'streamgate_payments_oldest_buyer_age_seconds{instance="origin-1", chain="1"}', values: "0+60x10"}
      - {series: 'streamgate_payments_oldest_burn_age_seconds{instance="origin-1", chain="1"}', values: "0x2 60+60x7"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: []
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBuyerWaits", alertstate="firing", instance="origin-1", chain="1", severity="critical"}', value: 1}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples:
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBuyerWaits", alertstate="firing", instance="origin-1", chain="1", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="StreamGatePaymentsBurnWaits", alertstate="firing", instance="origin-1", chain="1", severity="critical"}', value: 1}

  - name: the warnings of /readyz raise no second alert
    interval: 1m
    input_series:
      - {series: 'streamgate_node_problem{instance="origin-1", code="payments-account-low", severity="warning"}', values: "1x90"}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 90m
        exp_samples: []
