{{- /* For users: added to the roles view, edit and admin that Kubernetes has. */}}
{{- if and .Values.rbac.create .Values.rbac.aggregate }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-view" (include "paxoskv-operator.fullname" .) | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [paxoskv.dev]
    resources:
      - paxoskvclusters
      - paxoskvclusters/status
      - paxoskvbackups
      - paxoskvbackups/status
      - paxoskvbackupschedules
      - paxoskvbackupschedules/status
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ printf "%s-edit" (include "paxoskv-operator.fullname" .) | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [paxoskv.dev]
    resources: [paxoskvclusters, paxoskvbackups, paxoskvbackupschedules]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [paxoskv.dev]
    resources: [paxoskvclusters/scale]
    verbs: [get, update, patch]
{{- end }}
