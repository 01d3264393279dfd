# Scrapes the archivers of all clusters. For single clusters, set spec.monitoring.serviceMonitor instead.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: paxoskv-archivers
  labels:
    app.kubernetes.io/name: paxoskv
spec:
  namespaceSelector:
    any: true
  selector:
    matchLabels:
      app.kubernetes.io/name: paxoskv
      app.kubernetes.io/component: archiver
  podTargetLabels:
    - paxoskv.dev/client-of
  podMetricsEndpoints:
    - port: metrics
      path: /metrics
      interval: 30s
      # Only the metrics of the archive get the label of the cluster. Alerts take each series "up" with it for a member.
      metricRelabelings:
        - sourceLabels: [__name__, paxoskv_dev_client_of]
          regex: paxoskv_archive_.*;(.+)
          targetLabel: paxoskv_dev_cluster
