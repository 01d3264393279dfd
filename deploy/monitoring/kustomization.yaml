# For the Prometheus operator and the sidecar of Grafana: kubectl apply -k deploy/monitoring
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: paxoskv-system
resources:
  - nodes-podmonitor.yaml
  - archivers-podmonitor.yaml
  - operator-podmonitor.yaml
  - cluster-alerts.yaml
  - operator-alerts.yaml
configMapGenerator:
  - name: paxoskv-dashboards
    files:
      - dashboards/paxoskv-cluster.json
      - dashboards/paxoskv-operator.json
    options:
      disableNameSuffixHash: true
      labels:
        grafana_dashboard: "1"
