global:
  # Pulls all images from this registry instead of their own, for example from a mirror.
  imageRegistry: ""
  # Added to imagePullSecrets: names, or objects with a name.
  imagePullSecrets: []

# For the condition of a parent chart, which then includes or omits this chart. This chart does not read it.
enabled: true

# The name of the objects. "" derives it from the name of the release.
fullnameOverride: ""

# The number of operator pods. One is active. If it fails, another one becomes active.
replicaCount: 1

image:
  repository: ghcr.io/paxoskv/paxoskv-operator
  # "" is the version that the chart was made for.
  tag: ""
  # sha256:...; selects the image by its digest, and ignores the tag.
  digest: ""
  pullPolicy: IfNotPresent
# Secrets with the credentials of the registry, for example [{name: registry}].
imagePullSecrets: []

# The repository of the members' image, for clusters without one in their spec.
nodeImage:
  repository: ghcr.io/paxoskv/paxoskv

# The namespaces of the clusters that the operator manages; empty for all. With a list, the operator has a Role in each of
# these namespaces, which must exist. Then rbac.nodes is its only cluster-wide permission.
watchNamespaces: []

crds:
  # Installs and upgrades the resource definitions. Only one release in a Kubernetes cluster may do this.
  enabled: true
  # Keeps them when the release is uninstalled. If they are deleted, Kubernetes deletes all PaxosKV clusters.
  keep: true

rbac:
  # Creates roles and bindings. With false, create those in deploy/rbac yourself.
  create: true
  # Lets the operator see nodes and persistent volumes, for zones, spec.replacement.policy Auto and changes of the storage class.
  nodes: true
  # Adds the resources to the roles view, edit and admin that Kubernetes has.
  aggregate: true
  # With watchNamespaces: keeps the finalizers of backups from blocking the deletion of such a namespace.
  # It lets the operator read and patch PaxosKVBackups in all namespaces.
  releaseBackups: false
  # Grants delete on Secrets, ConfigMaps, service accounts and Certificates. The operator deletes none of them, but needs this
  # to adopt restored ones if the API server checks owner references, as that of OpenShift does.
  deleteToAdopt: true

serviceAccount:
  create: true
  # "" is the name of the other objects.
  name: ""
  annotations: {}

# TRACE, DEBUG, INFO, WARN or ERROR.
logLevel: INFO
# Options of the Java virtual machine.
jvmOptions: []
# Further environment variables, as in a container.
extraEnv: []

resources:
  requests:
    cpu: 100m
    memory: 300Mi
  limits:
    memory: 300Mi

# The security context of the pods. The image sets the user, except on OpenShift, which assigns one.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile:
    type: RuntimeDefault
# The security context of the containers.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# Added to the pods.
podLabels: {}
podAnnotations: {}
# Added to every object.
commonLabels: {}

nodeSelector: {}
tolerations: []
# By default, the operator pods prefer different nodes.
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
terminationGracePeriodSeconds: 30

# Only for more than one replica.
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1

networkPolicy:
  # Allows connections only to the port for metrics and health.
  enabled: true
  # The allowed clients of this port, as in "from" of a NetworkPolicy. The default is all pods.
  from: []
  # Rules as in "egress" of a NetworkPolicy; [{}] allows all. The operator needs DNS, the API server, and the ports 4000 and
  # 9090 of the pods of clusters.
  egress: []

# The ServiceMonitor and the alerts need the resource definitions of the Prometheus operator.
serviceMonitor:
  enabled: false
  interval: 30s
  scrapeTimeout: 10s
  # The labels that Prometheus uses to select it.
  labels: {}
prometheusRule:
  # Alerts about the operator and about all clusters.
  enabled: false
  labels: {}
  # The page that describes the alerts. Each alert has a heading on it.
  runbook: https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md
dashboards:
  # Creates ConfigMaps for the sidecar of Grafana.
  enabled: false
  labels:
    grafana_dashboard: "1"
  annotations: {}

# The image for `helm test`. It must contain wget.
tests:
  image: docker.io/library/busybox:1.37
