{{/* The name of the objects. */}}
{{- define "paxoskv-operator.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains .Chart.Name .Release.Name -}}
{{- .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name .Chart.Name | trunc 52 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "paxoskv-operator.serviceAccount" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "paxoskv-operator.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- default "default" .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{/* It cannot change. The network policies of the clusters select the operator by the first label. */}}
{{- define "paxoskv-operator.deploymentSelector" -}}
app.kubernetes.io/name: paxoskv-operator
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* A dependency shares its release with other pods, such as those of a second copy of this chart. */}}
{{- define "paxoskv-operator.selector" -}}
{{ include "paxoskv-operator.deploymentSelector" . }}
{{- if not .Chart.IsRoot }}
paxoskv.dev/operator: {{ include "paxoskv-operator.fullname" . | quote }}
{{- end }}
{{- end -}}

{{- define "paxoskv-operator.labels" -}}
{{ include "paxoskv-operator.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* An image, from global.imageRegistry if it is set. */}}
{{- define "paxoskv-operator.mirrored" -}}
{{- $registry := dig "imageRegistry" "" .root.Values.global -}}
{{- if $registry -}}
{{- printf "%s/%s" (trimSuffix "/" $registry) (regexReplaceAll "^[^/]*[.:][^/]*/" .image "") -}}
{{- else -}}
{{- .image -}}
{{- end -}}
{{- end -}}

{{- define "paxoskv-operator.image" -}}
{{- $repository := include "paxoskv-operator.mirrored" (dict "root" . "image" .Values.image.repository) -}}
{{- if .Values.image.digest -}}
{{- printf "%s@%s" $repository .Values.image.digest -}}
{{- else -}}
{{- printf "%s:%s" $repository (default .Chart.AppVersion .Values.image.tag) -}}
{{- end -}}
{{- end -}}

{{/* The global list can also have plain names. */}}
{{- define "paxoskv-operator.pullSecrets" -}}
{{- with concat .Values.imagePullSecrets (default list (dig "imagePullSecrets" list .Values.global)) -}}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "string" . }}{{ quote . }}{{ else }}{{ quote .name }}{{ end }}
  {{- end }}
{{- end -}}
{{- end -}}

{{/* A file with alert rules, with the configured address of the runbook. */}}
{{- define "paxoskv-operator.rules" -}}
{{- $rule := .root.Files.Get .file | fromYaml -}}
{{- $standard := "https://github.com/paxoskv/paxoskv/blob/main/src-docs/operations/monitoring.md" -}}
{{- toYaml $rule.spec.groups | replace $standard .root.Values.prometheusRule.runbook -}}
{{- end -}}

{{/* These labels differ from the selector, so that it does not select the test pod. */}}
{{- define "paxoskv-operator.testLabels" -}}
app.kubernetes.io/name: paxoskv-operator-test
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}
