# The client and the bucket of the scenarios. They run on a node of the control plane, which no scenario disturbs.
apiVersion: v1
kind: Pod
metadata: {name: tools, labels: {app: tools}}
spec:
  nodeSelector: {node-role.kubernetes.io/control-plane: ""}
  tolerations: [{operator: Exists}]
  automountServiceAccountToken: false
  enableServiceLinks: false # weed would read S3_PORT
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: docker.io/library/python:3-slim
      command: [python3, -c, "import signal; signal.pause()"]
      resources: {requests: {cpu: 200m}}
    - name: s3
      image: docker.io/chrislusf/seaweedfs:latest
      imagePullPolicy: IfNotPresent
      command: [weed, server, -dir=/tmp, -ip=127.0.0.1, -s3, -s3.ip.bind=0.0.0.0, -master.volumeSizeLimitMB=256,
                -volume.max=32, -master.telemetry=false]
      env: [{name: AWS_ACCESS_KEY_ID, value: e2e}, {name: AWS_SECRET_ACCESS_KEY, value: e2e}]
      resources: {requests: {cpu: 100m}}
      readinessProbe: {tcpSocket: {port: 8333}, periodSeconds: 3}
---
apiVersion: v1
kind: Service
metadata: {name: s3}
spec:
  selector: {app: tools}
  ports: [{port: 8333}]
