{{/*
The labels that tell the members from other pods. The selector of a StatefulSet cannot change, and `helm template` and
Argo CD cannot look it up, so the name label differs from that of installed members, etcd, only where another etcd is likely.
*/}}

{{/* Whether another etcd is likely: a dependency with Bitnami's name label has given up Bitnami's names of objects. */}}
{{- define "paxoskv-etcd.besideEtcd" -}}
{{- $renamed := ne (include "paxoskv-etcd.fullname" .) (include "paxoskv-etcd.defaultFullname" .) -}}
{{- if and (not .Chart.IsRoot) $renamed (eq (include "paxoskv-etcd.name" .) "etcd") }}yes{{ end -}}
{{- end -}}

{{/* The selector of the installed StatefulSet, as JSON. Its claims have a copy, which outlives it. */}}
{{- define "paxoskv-etcd.installedSelector" -}}
{{- $name := include "paxoskv-etcd.fullname" . -}}
{{- $labels := dict -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $labels = dig "spec" "selector" "matchLabels" dict . -}}
{{- else -}}
  {{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) -}}
    {{- $labels = dig "metadata" "labels" dict . -}}
  {{- end -}}
{{- end -}}
{{- hasKey $labels "paxoskv.dev/members" | ternary $labels dict | toJson -}}
{{- end -}}

{{/* The name labels that running members can have, as JSON. New members get the first. */}}
{{- define "paxoskv-etcd.nameLabels" -}}
{{- if or .Values.nameOverride (not (include "paxoskv-etcd.besideEtcd" .)) -}}
  {{- include "paxoskv-etcd.name" . | list | toJson -}}
{{- else -}}
  {{- $installed := get (include "paxoskv-etcd.installedSelector" . | fromJson) "app.kubernetes.io/name" -}}
  {{- empty $installed | ternary (list "paxoskv-etcd" "etcd") (list $installed) | toJson -}}
{{- end -}}
{{- end -}}

{{/* The labels of all objects. */}}
{{- define "paxoskv-etcd.selector" -}}
app.kubernetes.io/name: {{ include "paxoskv-etcd.nameLabels" . | fromJsonArray | first | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* The selector of the budget and the policy. It keeps the running pods if the StatefulSet rejects a change. */}}
{{- define "paxoskv-etcd.podSelector" -}}
matchExpressions:
  - {key: app.kubernetes.io/instance, operator: In, values: [{{ .Release.Name | quote }}]}
  - {key: app.kubernetes.io/name, operator: In, values: {{ include "paxoskv-etcd.nameLabels" . }}}
  - {key: paxoskv.dev/members, operator: Exists}
{{- end -}}

{{/*
A Service can only require equal labels, so it omits a name that is uncertain. The size excludes the pods of other charts,
but a rejected resize would leave the Service without pods, so it is there only if it was verified, or if another etcd
can have this name label. Argo CD gives all charts of an application one release name, so that includes a chart on its own.
*/}}
{{- define "paxoskv-etcd.serviceSelector" -}}
{{- $names := include "paxoskv-etcd.nameLabels" . | fromJsonArray -}}
{{- $selector := dict "app.kubernetes.io/instance" .Release.Name -}}
{{- if eq (len $names) 1 -}}
  {{- $_ := set $selector "app.kubernetes.io/name" (first $names) -}}
{{- end -}}
{{- if or (has "etcd" $names) (include "paxoskv-etcd.installedSelector" . | fromJson) -}}
  {{- $_ := set $selector "paxoskv.dev/members" (toString .Values.replicaCount) -}}
{{- end -}}
{{- toYaml $selector -}}
{{- end -}}
