# Prometheus rules for alerts about a cluster, or a program with observed actors.
# Test them with `promtool test rules alerts.test.yml`.

groups:
  - name: arsenal
    rules:
      - alert: ArsenalNodeDown
        expr: up{job="arsenal"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          help: Check whether the process of the node is running. On another node, the page Now shows since when it is down, and what to do.

      - alert: ArsenalTwoAuthorities
        expr: arsenal_cluster_verdict{verdict="split_brain"} == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has detected a split brain: all changes are refused."
          help: An operator has to choose the voters (docs/clustering.md, "Two authorities").

      - alert: ArsenalRefusesChanges
        expr: arsenal_cluster_may_decide == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses changes to the cluster: it does not reach a majority of the voters."
          help: cluster/status lists the missing voters, cluster/connections the reasons.

      - alert: ArsenalAlert
        expr: max by (code, level) (arsenal_alerts) > 0
        labels: {severity: "{{ $labels.level }}"}
        annotations:
          summary: "Arsenal reports {{ $labels.code }}: {{ $value }} alerts."
          help: The page Health shows them, with remedies. The metric arsenal_alert_firing has their instances and types.

      - alert: ArsenalVoterMissing
        expr: |
          arsenal_cluster_voters{state="live"}
            < ignoring(state) arsenal_cluster_voters{state="expected"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A voter has not answered {{ $labels.instance }} for five minutes.
          help: If another voter fails, the cluster may refuse changes.

      - alert: ArsenalActorsFail
        expr: increase(arsenal_actor_failures_total[5m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.type }} on {{ $labels.instance }} failed {{ $value | humanize }} times in five minutes."
          help: The page Now shows the errors.

      - alert: ArsenalMailboxesGrow
        expr: arsenal_mailbox_messages > 1000 and deriv(arsenal_mailbox_messages[10m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} messages wait for {{ $labels.type }} on {{ $labels.instance }}, and the number grows."
          help: cluster/processes?sort=mailbox_depth lists the actors.

      - alert: ArsenalOperationsFail
        expr: |
          sum by (instance, operation) (rate(arsenal_operation_invocations_total{code="internal"}[5m]))
            > 0.05 * sum by (instance, operation) (rate(arsenal_operation_invocations_total[5m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "More than 5 % of the calls to {{ $labels.operation }} on {{ $labels.instance }} end with an internal error."
          help: The log contains the reasons.

      - alert: ArsenalConnectionsShort
        expr: arsenal_http_connections > 0.8 * arsenal_http_connections_max
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} HTTP connections; above the limit, only health checks are answered."
          help: "--http-connections or ARSENAL_HTTP_CONNECTIONS raises the limit."

      - alert: ArsenalFilesShort
        expr: process_open_fds{job="arsenal"} > 0.8 * process_max_fds{job="arsenal"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} open files."
          help: LimitNOFILE or ulimit -n raises the limit.

      - alert: ArsenalCertificateEnds
        expr: arsenal_certificate_expiry_seconds - time() < 7 * 24 * 3600
        labels: {severity: warning}
        annotations:
          summary: "The certificate of --{{ $labels.flag }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          help: Replace the file; nodes read it again within an hour, or immediately on SIGHUP. An observed program needs a restart.

      - alert: ArsenalAuditIncomplete
        expr: arsenal_audit_failing == 1 or increase(arsenal_audit_changes_unwritten_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: The audit of {{ $labels.instance }} cannot be written, or has missed changes in the last ten minutes.
          help: The disk is full, fails or hangs. With --audit strict, the node refuses changes meanwhile.

      - alert: ArsenalLogLost
        expr: increase(arsenal_log_lines_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Log lines of {{ $labels.instance }} were dropped.
          help: The disk is full, or no program reads the log.
