# Prometheus for the PaxosKV cluster CLUSTER, as `paxoskv setup cluster` writes it. The paths are relative to this file.
# If your Prometheus has a configuration already, add the rule file and the two jobs to it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["localhost:9093"]

rule_files:
  - paxoskv-alerts.yaml

scrape_configs:
  - job_name: paxoskv-CLUSTER
    scheme: https
    metrics_path: /q/metrics
    tls_config:
      ca_file: paxoskv-CLUSTER-ca.pem
    # One file for each member, with its address and the labels paxoskv_dev_cluster, namespace and pod.
    file_sd_configs:
      - files: ["paxoskv-CLUSTER.*.yml"]

  - job_name: paxoskv-CLUSTER-archiver
    static_configs:
      # If you run an archiver, name its --metrics-addr: ["localhost:4090"]
      - targets: []
        labels:
          namespace: servers
    # The target itself must not have the label of the cluster, or the alerts would count it as a member.
    metric_relabel_configs:
      - source_labels: [__name__]
        regex: paxoskv_archive_.*
        target_label: paxoskv_dev_cluster
        replacement: "CLUSTER"
