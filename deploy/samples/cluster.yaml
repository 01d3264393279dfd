# Three members on 10 GiB each, behind the Service demo: HTTP on port 4000, gRPC on 5000. Clients log in with the Secret
# demo-app.
apiVersion: paxoskv.dev/v1alpha1
kind: PaxosKVCluster
metadata:
  name: demo
spec:
  replicas: 3
  version: 0.5.0
  storage:
    size: 10Gi
