# Three members that run the native executable, behind the Service native. It needs the image whose tag ends with -native.
apiVersion: paxoskv.dev/v1alpha1
kind: PaxosKVCluster
metadata:
  name: native
spec:
  replicas: 3
  version: 0.5.0
  image:
    variant: Native
  storage:
    size: 10Gi
