{{- /* A namespace deletes the operator's Role before the finalizers of its backups are removed. This role outlasts it. */}}
{{- if and .Values.rbac.create .Values.rbac.releaseBackups .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "paxoskv-operator.fullname" . }}-backups
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
rules:
  - apiGroups: [paxoskv.dev]
    resources: [paxoskvbackups]
    verbs: [get, list, watch, patch]
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: {{ toJson .Values.watchNamespaces }}
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "paxoskv-operator.fullname" . }}-backups
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "paxoskv-operator.fullname" . }}-backups
subjects:
  - kind: ServiceAccount
    name: {{ include "paxoskv-operator.serviceAccount" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
