{{- /* Reads the zones of nodes, and whether the node of a local volume still exists. */}}
{{- if and .Values.rbac.create .Values.rbac.nodes }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "paxoskv-operator.fullname" . }}-nodes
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
  name: {{ include "paxoskv-operator.fullname" . }}-nodes
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "paxoskv-operator.fullname" . }}-nodes
subjects:
  - kind: ServiceAccount
    name: {{ include "paxoskv-operator.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
