{{- /* A namespace deletes the operator's Role before the finalizers of its backups are removed. This role outlasts it. */}}
{{- if and .Values.rbac.create .Values.rbac.releaseBackups .Values.watchNamespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-backups" (include "paxoskv-operator.fullname" .) | quote }}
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
  name: {{ printf "%s-backups" (include "paxoskv-operator.fullname" .) | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ printf "%s-backups" (include "paxoskv-operator.fullname" .) | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "paxoskv-operator.serviceAccount" . | quote }}
    namespace: {{ .Release.Namespace | quote }}
{{- end }}
