# What to do about each alert: src-docs/operations/monitoring.md. The chart paxoskv-cluster puts the name of one cluster where
# this file has paxoskv_dev_cluster!="", so each expression must select its series with that.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: paxoskv-clusters
  labels:
    app.kubernetes.io/name: paxoskv
spec:
  groups:
    - name: paxoskv-clusters
      rules:
        - alert: PaxosKVNoQuorum
          # A member that cannot be scraped reports no paxoskv_ready.
          expr: |-
            (
              max by (namespace, paxoskv_dev_cluster) (paxoskv_ready{paxoskv_dev_cluster!=""})
              or
              max by (namespace, paxoskv_dev_cluster) (up{paxoskv_dev_cluster!=""})
            ) == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} has no quorum
            description: No member of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has served linearizable requests for a minute. A majority of the members is down, or the members cannot reach each other.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvnoquorum
        - alert: PaxosKVNoLeader
          # Prometheus may not reach the leader. But a member is ready only while it hears from one.
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_is_leader{paxoskv_dev_cluster!=""}) == 0
            unless on (namespace, paxoskv_dev_cluster)
            max by (namespace, paxoskv_dev_cluster) (paxoskv_ready{paxoskv_dev_cluster!=""}) == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} has no leader
            description: "{{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has had no leader for a minute. Writes and linearizable reads fail."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvnoleader
        - alert: PaxosKVSeveralLeaders
          expr: |-
            sum by (namespace, paxoskv_dev_cluster) (paxoskv_is_leader{paxoskv_dev_cluster!=""}) > 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Several members of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} believe that they are the leader
            description: "{{ $value }} members of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} report that they are the leader. The data is safe, because only one of them has a quorum. Requests to the other ones fail."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvseveralleaders
        - alert: PaxosKVMemberDown
          expr: |-
            up{paxoskv_dev_cluster!=""} == 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} is down
            description: Prometheus could not scrape {{ $labels.namespace }}/{{ $labels.pod }} for five minutes. Another failure may break quorum.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmemberdown
        - alert: PaxosKVMemberNotReady
          expr: |-
            paxoskv_ready{paxoskv_dev_cluster!=""} == 0
            and on (namespace, paxoskv_dev_cluster)
            max by (namespace, paxoskv_dev_cluster) (paxoskv_ready{paxoskv_dev_cluster!=""}) == 1
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} is not ready
            description: "{{ $labels.namespace }}/{{ $labels.pod }} is running, but has not served linearizable requests for ten minutes. Other members of the cluster do."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmembernotready
        - alert: PaxosKVMemberImpaired
          expr: |-
            paxoskv_impaired{paxoskv_dev_cluster!=""} > 0
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} is impaired
            description: "{{ $labels.namespace }}/{{ $labels.pod }} has had the fault {{ $labels.cause }} for two minutes. Clients may not notice it, but the cluster tolerates fewer further faults."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmemberimpaired
        - alert: PaxosKVMemberLags
          # Compares times, not numbers of entries: at a high write rate, many entries take little time.
          expr: |-
            paxoskv_applied_index{paxoskv_dev_cluster!=""}
            < on (namespace, paxoskv_dev_cluster) group_left ()
            max by (namespace, paxoskv_dev_cluster) (paxoskv_commit_index{paxoskv_dev_cluster!=""} offset 2m)
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} is lagging
            description: "{{ $labels.namespace }}/{{ $labels.pod }} has been lagging by more than two minutes for the last five minutes. It cannot replace a member that fails."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmemberlags
        - alert: PaxosKVLeaderChangesOften
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (increase(paxoskv_leader_changes_total{paxoskv_dev_cluster!=""}[15m])) > 5
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} changes its leader often
            description: The leader of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} changed {{ $value | printf "%.0f" }} times in 15 minutes. Requests wait during each change.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvleaderchangesoften
        - alert: PaxosKVNoSpace
          expr: |-
            paxoskv_space_full{paxoskv_dev_cluster!=""} == 1
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: PaxosKV member {{ $labels.pod }} has no space for more data
            description: The data of {{ $labels.namespace }}/{{ $labels.pod }} has reached its quota or its memory limit, or fills its volume. If no quorum of the members has space, the cluster rejects writes that add data.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvnospace
        - alert: PaxosKVMemoryAlmostFull
          expr: |-
            (paxoskv_memory_index_bytes{paxoskv_dev_cluster!=""} + paxoskv_memory_leases_bytes{paxoskv_dev_cluster!=""})
            / paxoskv_memory_limit_bytes{paxoskv_dev_cluster!=""} > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} has little memory for more keys and leases
            description: The index and the leases of {{ $labels.namespace }}/{{ $labels.pod }} use {{ $value | humanizePercentage }} of their memory limit. At the limit, the cluster rejects writes that add data.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmemoryalmostfull
        - alert: PaxosKVManyLeases
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_leases{paxoskv_dev_cluster!=""} / paxoskv_leases_limit{paxoskv_dev_cluster!=""}) > 0.8
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is near its limit of leases
            description: "{{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has {{ $value | humanizePercentage }} of the maximum number of leases. At the limit, it rejects new ones."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmanyleases
        - alert: PaxosKVVolumeAlmostFull
          expr: |-
            paxoskv_space_free_bytes{paxoskv_dev_cluster!=""} / (paxoskv_space_volume_bytes{paxoskv_dev_cluster!=""} > 0) < 0.1
            or
            (paxoskv_space_quota_bytes{paxoskv_dev_cluster!=""} - paxoskv_space_used_bytes{paxoskv_dev_cluster!=""})
            / (paxoskv_space_quota_bytes{paxoskv_dev_cluster!=""} > 0) < 0.1
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: The volume of PaxosKV member {{ $labels.pod }} is almost full
            description: Less than 10% of the space of {{ $labels.namespace }}/{{ $labels.pod }} is free. If the volumes of a majority are full, the cluster rejects writes that add data.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvvolumealmostfull
        - alert: PaxosKVVolumeFillsUp
          expr: |-
            (paxoskv_space_quota_bytes{paxoskv_dev_cluster!=""} - paxoskv_space_used_bytes{paxoskv_dev_cluster!=""})
            / (paxoskv_space_quota_bytes{paxoskv_dev_cluster!=""} > 0) < 0.4
            and predict_linear(paxoskv_space_used_bytes{paxoskv_dev_cluster!=""}[6h], 3 * 24 * 3600) > paxoskv_space_quota_bytes{paxoskv_dev_cluster!=""}
            or
            paxoskv_space_free_bytes{paxoskv_dev_cluster!=""} / (paxoskv_space_volume_bytes{paxoskv_dev_cluster!=""} > 0) < 0.4
            and predict_linear(paxoskv_space_free_bytes{paxoskv_dev_cluster!=""}[6h], 3 * 24 * 3600) < 0
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: The volume of PaxosKV member {{ $labels.pod }} will be full soon
            description: At the rate of the last six hours, {{ $labels.namespace }}/{{ $labels.pod }} will be full within three days.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvvolumefillsup
        - alert: PaxosKVCommitsSlow
          expr: |-
            histogram_quantile(0.9, sum by (namespace, paxoskv_dev_cluster, le) (rate(paxoskv_request_duration_seconds_bucket{paxoskv_dev_cluster!="",operation=~"put|write|txn|delete|delete_range"}[5m]))) > 0.5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: Writes to PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} are slow
            description: 10 % of the writes to {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} take {{ $value | humanizeDuration }} or longer.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvcommitsslow
        - alert: PaxosKVDiskSlow
          expr: |-
            histogram_quantile(0.99, sum by (namespace, paxoskv_dev_cluster, pod, le) (rate(paxoskv_journal_sync_seconds_bucket{paxoskv_dev_cluster!=""}[5m]))) > 0.25
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The disk of PaxosKV member {{ $labels.pod }} is slow
            description: 1 % of the disk syncs of {{ $labels.namespace }}/{{ $labels.pod }} take {{ $value | humanizeDuration }} or longer. Writes wait for the disks of a quorum.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvdiskslow
        - alert: PaxosKVOverloaded
          expr: |-
            sum by (namespace, paxoskv_dev_cluster, limit) (rate(paxoskv_rejections_total{paxoskv_dev_cluster!="",limit!="class"}[5m])) > 1
            or on (namespace, paxoskv_dev_cluster)
            sum by (namespace, paxoskv_dev_cluster) (rate(paxoskv_requests_overloaded_total{paxoskv_dev_cluster!=""}[5m])) > 1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is overloaded
            description: "{{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} rejects {{ $value | printf \"%.0f\" }} requests per second{{ with $labels.limit }} at the limit {{ . }}{{ end }}."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvoverloaded
        - alert: PaxosKVClassRejected
          expr: |-
            sum by (namespace, paxoskv_dev_cluster, class) (rate(paxoskv_fairness_rejected_total{paxoskv_dev_cluster!="",class!="default"}[5m])) > 0
          for: 10m
          labels:
            severity: info
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} rejects requests of the class {{ $labels.class }}
            description: The class {{ $labels.class }} of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} exceeds its limit or its share.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvclassrejected
        - alert: PaxosKVRequestsNotServed
          expr: |-
            sum by (namespace, paxoskv_dev_cluster) (rate(paxoskv_requests_total{paxoskv_dev_cluster!="",outcome=~"unavailable|unknown"}[5m]))
            /
            sum by (namespace, paxoskv_dev_cluster) (rate(paxoskv_requests_total{paxoskv_dev_cluster!=""}[5m]))
            > 0.05
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: Requests to PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} fail
            description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} failed or have an unknown outcome."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvrequestsnotserved
        - alert: PaxosKVRequestsFail
          expr: |-
            sum by (namespace, paxoskv_dev_cluster, pod) (increase(paxoskv_requests_total{paxoskv_dev_cluster!="",outcome="failed"}[10m])) > 0
          labels:
            severity: warning
          annotations:
            summary: Internal errors in PaxosKV member {{ $labels.pod }}
            description: "{{ $value | printf \"%.0f\" }} requests to {{ $labels.namespace }}/{{ $labels.pod }} failed with an internal error in ten minutes. The log of the member has the reason."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvrequestsfail
        - alert: PaxosKVCertificateExpires
          expr: |-
            min by (namespace, paxoskv_dev_cluster, file) (paxoskv_tls_expiry_timestamp_seconds{paxoskv_dev_cluster!="", file="certificate"}) - time() < 7 * 86400
            or
            min by (namespace, paxoskv_dev_cluster, file) (paxoskv_tls_expiry_timestamp_seconds{paxoskv_dev_cluster!="", file="crl"}) - time() < 86400
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: A TLS file of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} expires soon
            description: The {{ $labels.file }} of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} expires in {{ $value | humanizeDuration }}. Members and clients reject an expired certificate. For a certificate, this may be the end of its CA, after which most clients reject it.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvcertificateexpires
        - alert: PaxosKVLogDamaged
          # The series starts at 1, so increase() would miss the first damaged entry.
          expr: |-
            paxoskv_log_damaged_total{paxoskv_dev_cluster!=""} > 0
          labels:
            severity: warning
          annotations:
            summary: Possible disk corruption of PaxosKV member {{ $labels.pod }}
            description: "{{ $labels.namespace }}/{{ $labels.pod }} could not read {{ $value | printf \"%.0f\" }} entries of its log, and fetched them from other members."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvlogdamaged
        - alert: PaxosKVDataDamaged
          expr: |-
            paxoskv_file_damaged_total{paxoskv_dev_cluster!=""} > 0
            or
            paxoskv_state_damaged_total{paxoskv_dev_cluster!=""} > 0
          labels:
            severity: warning
          annotations:
            summary: Damaged data on the disk of PaxosKV member {{ $labels.pod }}
            description: "{{ $labels.namespace }}/{{ $labels.pod }} found damage in its stored data. It may not start again."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvdatadamaged
        - alert: PaxosKVStateDiverged
          expr: |-
            paxoskv_state_diverged_total{paxoskv_dev_cluster!=""} > 0
          labels:
            severity: critical
          annotations:
            summary: Members of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} have different data
            description: The data of {{ $labels.namespace }}/{{ $labels.pod }} differs from that of the member {{ $labels.peer }}. Keep the volumes of both.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvstatediverged
        - alert: PaxosKVMemberExcluded
          expr: |-
            paxoskv_excluded{paxoskv_dev_cluster!="", reason!~"not_added|removed"} > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV member {{ $labels.pod }} is out of service
            description: "{{ $labels.namespace }}/{{ $labels.pod }} serves no clients, for the cause {{ $labels.reason }}. Its log names the remedy."
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvmemberexcluded
        - alert: PaxosKVNoRecentBackup
          # The member that sent the last snapshot may be down. A cluster that has never sent one gets two days too.
          expr: |-
            time() - (
              max by (namespace, paxoskv_dev_cluster) (max_over_time(paxoskv_snapshot_sent_timestamp_seconds{paxoskv_dev_cluster!=""}[2d])) > 0
              or
              max by (namespace, paxoskv_dev_cluster) (paxoskv_snapshot_sent_timestamp_seconds{paxoskv_dev_cluster!=""} offset 2d)
            ) > 48 * 3600
            unless
            max by (namespace, paxoskv_dev_cluster) (paxoskv_archiver_report_timestamp_seconds{paxoskv_dev_cluster!=""}) > time() - 300
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} has no recent backup
            description: No member of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has sent a snapshot for two days, and no archiver runs.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvnorecentbackup
        - alert: PaxosKVArchiverSilent
          expr: |-
            time() - (max by (namespace, paxoskv_dev_cluster) (paxoskv_archiver_report_timestamp_seconds{paxoskv_dev_cluster!=""}) > 0) > 300
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The archiver of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} has stopped
            description: No archiver has reported to {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} for {{ $value | humanizeDuration }}. If you have stopped it for good, run paxoskv archive retire.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchiversilent
        - alert: PaxosKVArchiverBehind
          # The value is 0 before the first restorable point. An archiver that has stopped counts for an hour.
          expr: |-
            time() - max by (namespace, paxoskv_dev_cluster) (
              max_over_time(paxoskv_archive_latest_restorable_timestamp_seconds{paxoskv_dev_cluster!=""}[1h])
            ) > 300
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The archiver of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is behind
            description: The latest restorable point of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} is more than 5 minutes old, or there is none. The log of the archiver shows why.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchiverbehind
        - alert: PaxosKVArchiverFailing
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (avg_over_time(paxoskv_archive_failing{paxoskv_dev_cluster!=""}[10m])) > 0.5
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: The archiver of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} keeps failing
            description: The archiver of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} cannot write or delete files, or has found a damaged one. Its log and paxoskv diagnose show the error.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchiverfailing
        - alert: PaxosKVArchiveGap
          expr: |-
            time() - max by (namespace, paxoskv_dev_cluster) (paxoskv_archive_latest_gap_timestamp_seconds{paxoskv_dev_cluster!=""}) < 3600
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: The archive of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} has a new gap
            description: A recent period of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} cannot be restored. paxoskv archive status shows it.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchivegap
        - alert: PaxosKVArchiveSnapshotOverdue
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_archive_snapshot_overdue_seconds{paxoskv_dev_cluster!=""}) > 3600
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The archive of PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} gets no snapshots
            description: A snapshot of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has been due for {{ $value | humanizeDuration }}. The archive grows, and restores take longer.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvarchivesnapshotoverdue
        - alert: PaxosKVLearnerLags
          expr: |-
            max by (namespace, paxoskv_dev_cluster, learner) (paxoskv_learner_lag_seconds{paxoskv_dev_cluster!=""}) > 30
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV learner {{ $labels.learner }} lags
            description: A learner of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} is more than 30 seconds behind. A recovery from it would lose the newer writes.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvlearnerlags
        - alert: PaxosKVFollowerBehind
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_active{paxoskv_dev_cluster!=""}) > 0
            and (
              time() - max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_report_timestamp_seconds{paxoskv_dev_cluster!=""}) > 60
              or max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_lag_seconds{paxoskv_dev_cluster!=""}) > 30
            )
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} falls behind its etcd
            description: The follower of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} is silent or slow. If etcd compacts the missing revisions, the copy needs a new restore.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvfollowerbehind
        - alert: PaxosKVFollowFailed
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_failed{paxoskv_dev_cluster!=""}) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is no longer a copy of its etcd
            description: The follower of {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has found a difference or a gap. paxoskv follow status shows it.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvfollowfailed
        - alert: PaxosKVCutoverStalls
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_sealed{paxoskv_dev_cluster!=""}) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: The cut-over to PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is not finished
            description: The cluster {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} is sealed, and its etcd may reject writes too. Repeat the cut-over, or abort it.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvcutoverstalls
        - alert: PaxosKVCutoverIncomplete
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_follow_incomplete{paxoskv_dev_cluster!=""}) > 0
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: Copied leases do not expire in PaxosKV cluster {{ $labels.paxoskv_dev_cluster }}
            description: The cluster {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }} has no proof that its etcd has stopped. Stop etcd, and run paxoskv follow complete.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvcutoverincomplete
        - alert: PaxosKVFenced
          expr: |-
            max by (namespace, paxoskv_dev_cluster) (paxoskv_fenced{paxoskv_dev_cluster!=""}) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: PaxosKV cluster {{ $labels.paxoskv_dev_cluster }} is fenced
            description: An administrator has set the alarm CORRUPT in {{ $labels.namespace }}/{{ $labels.paxoskv_dev_cluster }}, so it accepts no writes and renews no leases.
            runbook_url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md#paxoskvfenced
