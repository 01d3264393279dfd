global:
  # Pulls the image from this registry instead of its own, for example from a mirror.
  imageRegistry: ""
  # Added to imagePullSecrets: names, or objects with a name.
  imagePullSecrets: []

# For the condition of a parent chart, which then includes or omits this chart. This chart does not read it.
enabled: true

# The name of the cluster, and the start of the names of its pods and Services. "" is the name of the release.
# Set it in a dependency, because the parent chart may use that name. Another name is another, empty cluster.
name: ""
# Added to every object.
labels: {}
# Added to the resource of the cluster.
annotations: {}

# The number of members: 1, 3, 5, 7 or 9. If spec.replicas is set, it is used instead.
replicaCount: 3
# Secrets with the credentials of the registry, for example [{name: registry}].
imagePullSecrets: []

# The spec of the resource PaxosKVCluster. The reference of the resources describes all fields.
spec:
  storage:
    size: 10Gi
    # Retain or Delete: whether the volumes outlive the cluster.
    deletionPolicy: Retain
  # The default version is the appVersion of the chart. Then an upgrade of the chart upgrades the members.
  # version: 0.5.0
  #
  # image: {variant: Native}               # the native executable instead of the JVM
  # storage: {storageClassName: fast}
  # spread: Hosts                          # or Zones: never two members together
  # leaderZones: [eu-central-1a]           # where the leader should run
  # resources:
  #   requests: {cpu: "1", memory: 2Gi}
  #   limits: {memory: 2Gi}
  # monitoring: {serviceMonitor: true}
  # auth: {enabled: false}                 # clients do not log in
  # classes:                               # weights and rate limits of requests
  #   - {name: batch, prefixes: [jobs/], weight: 1, maxBytesPerSecond: 10Mi}
  # networkPolicy:
  #   clients: {matchLabels: {app: shop}}
  #   egress: {rules: [{ports: [{port: 443}]}]}    # DNS and the members, and these destinations
  # commonMetadata: {labels: {team: shop}} # of all pods, jobs, claims and other objects
  # archive:                               # archives each write
  #   destination: {s3: {bucket: backups, region: eu-central-1, credentialsSecret: s3}, directory: archive}
  #   retention: 7d
  #   verification: {schedule: "0 3 * * 0"}
  # bootstrap:                             # a new cluster starts from a time in an archive
  #   archive: {source: {claimName: archive}, time: "2026-01-31T10:41:00Z"}

# Scheduled backups. spec is the spec of the resource PaxosKVBackupSchedule; the chart sets the name of the cluster. Set
# the destination, which must exist, for example:
#   template: {destination: {claimName: backups}}
#   template: {destination: {s3: {bucket: backups, region: eu-central-1, credentialsSecret: s3}}}
backupSchedule:
  enabled: false
  spec:
    schedule: "0 2 * * *"
    retention:
      count: 7
    template:
      # Delete or Retain: whether the files of expired backups are deleted.
      deletionPolicy: Delete

# Alerts about this cluster. Do not enable them if the chart of the operator has enabled the alerts about all clusters. They
# need the resource definitions of the Prometheus operator.
prometheusRule:
  enabled: false
  # The labels that Prometheus uses to select them.
  labels: {}
  # The page that describes the alerts. Each alert has a heading on it.
  runbook: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md

# Access from outside. Clients of new clusters log in, unless spec.auth.enabled is false. The HTTP port also serves the
# administration of the members, so only the listed paths are routed.
#
# The members use TLS, unless spec.tls.mode is Disabled. Most controllers need an annotation for this, for example
# nginx.ingress.kubernetes.io/backend-protocol: HTTPS
ingress:
  http:
    enabled: false
    className: ""
    annotations: {}
    pathType: Prefix
    # Without paths, a host serves only /api/v1/kv. Require a login before you add /ui and /api/v1 for the console.
    # - host: kv.example.org
    #   paths: [/api/v1/kv]
    hosts: []
    # - secretName: kv-tls
    #   hosts: [kv.example.org]
    tls: []
  grpc:
    enabled: false
    className: ""
    # For example nginx.ingress.kubernetes.io/backend-protocol: GRPCS
    annotations: {}
    # Use ImplementationSpecific if ingress-nginx rejects the dots in the paths.
    pathType: Prefix
    # Without paths, a host serves keys, watches, leases, locks, elections and the login, but no administration.
    # - host: etcd.example.org
    #   paths: [/etcdserverpb.KV/]
    hosts: []
    tls: []

# `helm test` puts a key, gets it and deletes it, through the Service of the cluster.
tests:
  enabled: true
  # Labels of the test pod, for network policies. It always has the labels in spec.networkPolicy.clients.matchLabels.
  labels: {}
