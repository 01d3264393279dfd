# What to do about each alert: src-docs/operations/monitoring.md.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: paxoskv-operator
  labels:
    app.kubernetes.io/name: paxoskv-operator
spec:
  groups:
    - name: paxoskv-operator
      rules:
        - alert: PaxosKVOperatorAbsent
          expr: |-
            absent(paxoskv_operator_is_leader == 1)
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: No PaxosKV operator is active
            description: No operator has been active for 10 minutes. Clusters continue to serve clients, but members are not replaced or upgraded.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvoperatorabsent
        - alert: PaxosKVOperatorFails
          expr: |-
            sum by (controller) (increase(paxoskv_operator_reconciles_total{result="failed"}[15m])) > 3
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Reconciliations of the PaxosKV operator fail
            description: "{{ $value | printf \"%.0f\" }} reconciliations of the controller {{ $labels.controller }} failed within 15 minutes. The log of the operator shows why."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvoperatorfails
        - alert: PaxosKVOperatorRejected
          expr: |-
            sum by (action) (increase(paxoskv_operator_actions_total{result="rejected"}[15m])) > 3
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Changes of the PaxosKV operator are rejected
            description: "{{ $labels.action }} was rejected {{ $value | printf \"%.0f\" }} times within 15 minutes. The events of the clusters show why."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvoperatorrejected
        - alert: PaxosKVClusterDegraded
          # An operator that is no longer active still exports the last values.
          expr: |-
            paxoskv_operator_cluster_condition{condition="Degraded"} == 1
            and on (instance) paxoskv_operator_is_leader == 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.cluster }} is degraded
            description: The condition Degraded of {{ $labels.cluster_namespace }}/{{ $labels.cluster }} has been true for 15 minutes. Its message describes the problem.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvclusterdegraded
        - alert: PaxosKVSpecRejected
          expr: |-
            paxoskv_operator_cluster_condition{condition="SpecAccepted"} == 0
            and on (instance) paxoskv_operator_is_leader == 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The spec of PaxosKV cluster {{ $labels.cluster }} is rejected
            description: The operator rejects the spec of {{ $labels.cluster_namespace }}/{{ $labels.cluster }} and does not change the cluster. The condition SpecAccepted shows why.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvspecrejected
        - alert: PaxosKVChangeStalls
          expr: |-
            paxoskv_operator_cluster_condition{condition="Progressing"} == 1
            and on (instance) paxoskv_operator_is_leader == 1
          for: 2h
          labels:
            severity: warning
          annotations:
            summary: A change of PaxosKV cluster {{ $labels.cluster }} takes too long
            description: The operator has been changing {{ $labels.cluster_namespace }}/{{ $labels.cluster }} for two hours. The condition Progressing shows what it waits for.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvchangestalls
        - alert: PaxosKVClusterPaused
          expr: |-
            paxoskv_operator_cluster_condition{condition="Paused"} == 1
            and on (instance) paxoskv_operator_is_leader == 1
          for: 1d
          labels:
            severity: info
          annotations:
            summary: PaxosKV cluster {{ $labels.cluster }} has been paused for a day
            description: The operator does not change or repair {{ $labels.cluster_namespace }}/{{ $labels.cluster }} while its condition Paused is true.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvclusterpaused
        - alert: PaxosKVBackupFailed
          # The first failure creates the series, so increase() does not count it.
          expr: |-
            increase(paxoskv_operator_backups_total{result="failed"}[1h]) > 0
            or
            (
              paxoskv_operator_backups_total{result="failed"}
              unless
              paxoskv_operator_backups_total{result="failed"} offset 1h
            ) > 0
          labels:
            severity: warning
          annotations:
            summary: A backup of a PaxosKV cluster failed
            description: A backup failed within the last hour. The condition Failed of its PaxosKVBackup shows why.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvbackupfailed
        - alert: PaxosKVBackupTooOld
          # For schedules of at least one backup a day.
          expr: |-
            time() - max by (schedule_namespace, schedule) (
              paxoskv_operator_schedule_last_success_timestamp_seconds
              and on (instance) paxoskv_operator_is_leader == 1
            ) > 48 * 3600
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The latest backup of {{ $labels.schedule_namespace }}/{{ $labels.schedule }} is too old or missing
            description: The schedule {{ $labels.schedule_namespace }}/{{ $labels.schedule }} has made no successful backup for {{ $value | humanizeDuration }}.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvbackuptooold
        - alert: PaxosKVArchiveNotVerified
          expr: |-
            paxoskv_operator_cluster_condition{condition="ArchiveVerified"} == 0
            and on (instance) paxoskv_operator_is_leader == 1
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The verification of the archive of PaxosKV cluster {{ $labels.cluster }} failed
            description: The archive of {{ $labels.cluster_namespace }}/{{ $labels.cluster }} may be damaged. The condition ArchiveVerified shows why.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchivenotverified
        - alert: PaxosKVArchiveTooOld
          # The operator keeps the last value while the archiver is down.
          expr: |-
            time() - max by (cluster_namespace, cluster) (
              paxoskv_operator_archive_latest_restorable_timestamp_seconds
              and on (instance) paxoskv_operator_is_leader == 1
            ) > 300
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The archive of PaxosKV cluster {{ $labels.cluster }} is too old or missing
            description: The archive of {{ $labels.cluster_namespace }}/{{ $labels.cluster }} cannot restore the last {{ $value | humanizeDuration }}. The condition Archived shows why.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchivetooold
