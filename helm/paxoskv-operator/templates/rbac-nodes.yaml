{{- /* Reads the zones of nodes, the reclaim policy of volumes, and whether the node of a local volume still exists. */}}
{{- if and .Values.rbac.create .Values.rbac.nodes }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-nodes" (include "paxoskv-operator.fullname" .) | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ printf "%s-nodes" (include "paxoskv-operator.fullname" .) | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ printf "%s-nodes" (include "paxoskv-operator.fullname" .) | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "paxoskv-operator.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
