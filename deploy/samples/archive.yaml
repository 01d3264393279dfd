# A cluster that archives each write on a volume, and can be restored to any time of the last week.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: archive
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 50Gi
---
apiVersion: paxoskv.dev/v1alpha1
kind: PaxosKVCluster
metadata:
  name: orders
spec:
  replicas: 3
  version: 0.5.0
  storage:
    size: 10Gi
  archive:
    destination:
      claimName: archive
    retention: 7d
