# Scrapes the members of all clusters. For single clusters, set spec.monitoring.serviceMonitor instead.
# One PodMonitor finds the members in all namespaces. ServiceMonitors stay, because many installations select
# only those.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: paxoskv-nodes
  labels:
    app.kubernetes.io/name: paxoskv
spec:
  namespaceSelector:
    any: true
  selector:
    matchLabels:
      app.kubernetes.io/name: paxoskv
      app.kubernetes.io/component: node
  # Becomes the label paxoskv_dev_cluster, by which alerts and dashboards tell clusters apart.
  podTargetLabels:
    - paxoskv.dev/cluster
  podMetricsEndpoints:
    - port: http
      path: /q/metrics
      interval: 30s
      # Members with TLS have this annotation. Their certificates come from different authorities, so they are not verified.
      relabelings:
        - sourceLabels: [__meta_kubernetes_pod_annotationpresent_paxoskv_dev_tls]
          regex: "true"
          targetLabel: __scheme__
          replacement: https
      tlsConfig:
        insecureSkipVerify: true
