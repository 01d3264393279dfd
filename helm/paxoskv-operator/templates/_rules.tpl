{{/* The permissions of the operator in each namespace with clusters, as in deploy/rbac/clusters-role.yaml. */}}
{{- define "paxoskv-operator.clusterRules" -}}
{{- /* The value is missing after an upgrade with --reuse-values. */ -}}
{{- $toAdopt := ternary ", delete" "" (dig "deleteToAdopt" true .Values.rbac) -}}
# The operator removes invalid recovery requests from the spec.
- apiGroups: [paxoskv.dev]
  resources: [paxoskvclusters]
  verbs: [get, list, watch, patch]
- apiGroups: [paxoskv.dev]
  resources: [paxoskvclusters/status, paxoskvbackups/status, paxoskvbackupschedules/status]
  verbs: [get, patch]
# Schedules create backups and delete old ones. The operator patches the finalizers of backups.
- apiGroups: [paxoskv.dev]
  resources: [paxoskvbackups]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [paxoskv.dev]
  resources: [paxoskvbackupschedules]
  verbs: [get, list, watch]
# Needed to set owner references if the API server checks permissions for blockOwnerDeletion.
- apiGroups: [paxoskv.dev]
  resources: [paxoskvclusters/finalizers, paxoskvbackups/finalizers]
  verbs: [update]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
# Only used for the archivers of clusters. The operator reads them by name.
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, create, patch, delete]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
# The operator deletes no service account, ConfigMap, Secret or Certificate. But to adopt a restored one, it needs that
# permission if the API server checks owner references, as that of OpenShift does.
- apiGroups: [""]
  resources: [serviceaccounts]
  verbs: [get, list, watch, create, patch{{ $toAdopt }}]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch, delete]
# Only used with the Prometheus operator.
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors]
  verbs: [get, create, patch, delete]
# How the cluster was formed, and the certificate authorities for clients. The operator reads both by name.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, create, patch{{ $toAdopt }}]
# Certificates of the members. The operator reads Secrets by name, and does not watch them.
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, create, update{{ $toAdopt }}]
# Only used with cert-manager.
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [get, create, patch{{ $toAdopt }}]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
# Jobs write backups, restore them, and recover the volume of a surviving member after quorum loss.
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, create, patch, delete]
# Only used to verify archives.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, create, patch, delete]
# Only events say why a StatefulSet or a job creates no pod.
- apiGroups: [""]
  resources: [events]
  verbs: [list, create]
{{- end -}}
