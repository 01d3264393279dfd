name: orders
labels: {team: shop}
annotations: {note: "1"}
spec:
  replicas: 5
  version: 0.5.0
  image:
    repository: mirror.example.org/paxoskv
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullPolicy: IfNotPresent
    pullSecrets: [mirror]
  storage: {size: 100Gi, storageClassName: fast, deletionPolicy: Delete}
  updateStrategy: {type: LeaderLast, readyTimeout: 5m}
  restartedAt: "2026-01-01T00:00:00Z"
  replacement: {policy: Auto, after: 1h}
  resources: {requests: {cpu: 2, memory: 4Gi}, limits: {memory: 4Gi}}
  jvmOptions: [-Xmx2g]
  config: {request-timeout: 10s}
  service: {type: LoadBalancer, annotations: {a: b}}
  podDisruptionBudget: {enabled: true}
  networkPolicy: {enabled: true, clients: {matchLabels: {app: shop}}}
  monitoring: {serviceMonitor: true, interval: 15s, labels: {release: prometheus}}
  hibernate: false
  spread: Hosts
  leaderZones: [east, west]
  archive: {destination: {s3: {bucket: backups, credentialsSecret: s3}, directory: archive}, retention: 30d}
  bootstrap: {archive: {source: {claimName: archive}, clusterId: 00000000000000c1, revision: 12000000}}
  tls: {mode: SelfManaged, allowPlaintext: true}
  podTemplate:
    labels: {team: a}
    tolerations: [{key: dedicated, operator: Exists}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}]
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: {matchLabels: {paxoskv.dev/cluster: orders}}
    priorityClassName: high
    env: [{name: TZ, value: UTC}]
    volumes: [{name: certs, mountPath: /etc/certs, secret: certs}]
backupSchedule:
  enabled: true
  spec:
    schedule: "30 3 * * *"
    timeZone: Europe/Berlin
    suspend: false
    startingDeadline: 2h
    failedHistory: 1
    retention: {count: 14, age: 30d}
    template:
      destination: {claimName: backups, directory: orders}
      deletionPolicy: Retain
      timeout: 2h
      resources: {requests: {memory: 256Mi}}
prometheusRule: {enabled: true, labels: {release: prometheus}, runbook: "https://wiki.example.org/paxoskv"}
ingress:
  http:
    enabled: true
    className: nginx
    annotations: {a: b}
    hosts: [{host: kv.example.org}, {host: "*.kv.example.org", paths: [/api/v1/kv, /kvstore]}]
    tls: [{secretName: kv-tls, hosts: [kv.example.org]}]
  grpc:
    enabled: true
    hosts: [{host: etcd.example.org}]
tests: {labels: {audit: "no"}}
