{{- include "paxoskv-cluster.checkName" . -}}
apiVersion: paxoskv.dev/v1alpha1
kind: PaxosKVCluster
metadata:
  name: {{ include "paxoskv-cluster.name" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-cluster.labels" . | nindent 4 }}
  {{- with .Values.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- $spec := mergeOverwrite (dict "replicas" .Values.replicaCount) (deepCopy .Values.spec) (dict "version" (include "paxoskv-cluster.version" .)) }}
  {{- $image := default dict $spec.image }}
  {{- if dig "imageRegistry" "" .Values.global }}
  {{- $_ := set $image "repository" (include "paxoskv-cluster.repository" .) }}
  {{- end }}
  {{- with include "paxoskv-cluster.pullSecrets" . | fromJsonArray }}
  {{- $_ := set $image "pullSecrets" . }}
  {{- end }}
  {{- if $image }}
  {{- $_ := set $spec "image" $image }}
  {{- end }}
  {{- if .Values.ingress.http.enabled }}
  {{- /* The members reject requests for host names that they do not know. */}}
  {{- $config := default dict $spec.config }}
  {{- $hosts := splitList "," (dig "allowed-hosts" "" $config) | compact }}
  {{- if not (has "*" $hosts) }}
  {{- range .Values.ingress.http.hosts }}{{ $hosts = append $hosts .host }}{{ end }}
  {{- end }}
  {{- $_ := set $spec "config" (mergeOverwrite $config (dict "allowed-hosts" (join "," (uniq $hosts)))) }}
  {{- end }}
  {{- toYaml $spec | nindent 2 }}
