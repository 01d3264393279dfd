{{- /* A role for all namespaces, or one in each of those listed. */}}
{{- if .Values.rbac.create }}
{{- $prefix := ternary "" "Cluster" (gt (len .Values.watchNamespaces) 0) }}
{{- range $namespace := default (list "") .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $prefix }}Role
metadata:
  name: {{ printf "%s-clusters" (include "paxoskv-operator.fullname" $) | quote }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels:
    {{- include "paxoskv-operator.labels" $ | nindent 4 }}
rules:
  {{- include "paxoskv-operator.clusterRules" $ | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $prefix }}RoleBinding
metadata:
  name: {{ printf "%s-clusters" (include "paxoskv-operator.fullname" $) | quote }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels:
    {{- include "paxoskv-operator.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $prefix }}Role
  name: {{ printf "%s-clusters" (include "paxoskv-operator.fullname" $) | quote }}
subjects:
  - kind: ServiceAccount
    name: {{ include "paxoskv-operator.serviceAccount" $ | quote }}
    namespace: {{ $.Release.Namespace | quote }}
{{- end }}
{{- end }}
