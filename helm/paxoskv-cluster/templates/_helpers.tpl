{{/* The name of the cluster. */}}
{{- define "paxoskv-cluster.name" -}}
{{- $name := default .Release.Name .Values.name -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$" $name) -}}
{{- fail (printf "%q cannot be the name of a PaxosKV cluster: up to 40 lower-case letters, digits and dashes, the first a letter; set name" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/*
The operator names a Service and a service account after the cluster. A parent from `helm create` gives its own the name of
the release, if that contains the parent's name. Another default would be another, empty cluster for a release that cannot
be looked up, so the user must choose.
*/}}
{{- define "paxoskv-cluster.checkName" -}}
{{- $name := .Release.Name -}}
{{- range $parent := splitList "/charts/" .Template.BasePath | initial -}}
  {{- if and (not $.Values.name) (contains $parent $name) (not (include "paxoskv-cluster.exists" $)) -}}
    {{- $advice := printf "Set the value name of %s: to %s to keep an existing cluster, or to a free name such as %s-kv for a new one" $.Chart.Name $name $name -}}
    {{- /* An empty block runs the parent's template, if there is one. Should that fail, Helm prints the comment. */ -}}
    {{- $probe := printf "{{/* %s */}}{{ block %q . }}{{ end }}" $advice (print $parent ".fullname") -}}
    {{- $context := dict "Chart" (dict "Name" $parent) "Values" (pick $.Values "global") -}}
    {{- range $key := list "Release" "Template" "Capabilities" }}{{ $_ := set $context $key (index $ $key) }}{{ end -}}
    {{- if eq (tpl $probe $context | trim) $name -}}
      {{- fail (printf "the cluster and the objects of the chart %s would both be named %s, unless its values rename them, which this chart cannot see. %s" $parent $name $advice) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Whether the cluster or its retained data exists. lookup finds nothing in `helm template` and Argo CD. */}}
{{- define "paxoskv-cluster.exists" -}}
{{- $name := include "paxoskv-cluster.name" . -}}
{{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) -}}
  {{- dig "metadata" "labels" "paxoskv.dev/cluster" "" . -}}
{{- end -}}
{{- if .Capabilities.APIVersions.Has "paxoskv.dev/v1alpha1" -}}
  {{- if lookup "paxoskv.dev/v1alpha1" "PaxosKVCluster" .Release.Namespace $name }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{- define "paxoskv-cluster.version" -}}
{{- default .Chart.AppVersion .Values.spec.version -}}
{{- end -}}

{{- define "paxoskv-cluster.labels" -}}
app.kubernetes.io/name: paxoskv-cluster
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ include "paxoskv-cluster.version" . | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- with .Values.labels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* The repository of the members' image, from global.imageRegistry if it is set. */}}
{{- define "paxoskv-cluster.repository" -}}
{{- $repository := dig "image" "repository" "ghcr.io/paxoskv/paxoskv" .Values.spec -}}
{{- $registry := dig "imageRegistry" "" .Values.global -}}
{{- if $registry -}}
{{- printf "%s/%s" (trimSuffix "/" $registry) (regexReplaceAll "^[^/]*[.:][^/]*/" $repository "") -}}
{{- else -}}
{{- $repository -}}
{{- end -}}
{{- end -}}

{{/* The names of the pull secrets, as JSON. */}}
{{- define "paxoskv-cluster.pullSecrets" -}}
{{- $names := dig "image" "pullSecrets" list .Values.spec -}}
{{- range concat .Values.imagePullSecrets (default list (dig "imagePullSecrets" list .Values.global)) -}}
{{- if kindIs "string" . }}{{ $names = append $names . }}{{ else }}{{ $names = append $names .name }}{{ end -}}
{{- end -}}
{{- toJson (uniq $names) -}}
{{- end -}}

{{/* Whether the members use TLS. */}}
{{- define "paxoskv-cluster.tls" -}}
{{- if ne (dig "tls" "mode" "" .Values.spec) "Disabled" }}yes{{ end -}}
{{- end -}}

{{/* Whether clients of a new cluster log in. */}}
{{- define "paxoskv-cluster.login" -}}
{{- if and (include "paxoskv-cluster.tls" .) (dig "auth" "enabled" true .Values.spec) }}yes{{ end -}}
{{- end -}}

{{/* The image of the members. The operator selects it in the same way. */}}
{{- define "paxoskv-cluster.image" -}}
{{- $image := default dict .Values.spec.image -}}
{{- $repository := include "paxoskv-cluster.repository" . -}}
{{- if $image.digest -}}
{{- printf "%s@%s" $repository $image.digest -}}
{{- else -}}
{{- printf "%s:%s%s" $repository (include "paxoskv-cluster.version" .) (eq (default "" $image.variant) "Native" | ternary "-native" "") -}}
{{- end -}}
{{- end -}}

{{/* A container of the test pod. The image has no shell, so each command needs its own container. */}}
{{- define "paxoskv-cluster.command" -}}
- name: {{ .name | quote }}
  image: {{ include "paxoskv-cluster.image" .root | quote }}
  {{- with (default dict .root.Values.spec.image).pullPolicy }}
  imagePullPolicy: {{ . | quote }}
  {{- end }}
  args:
    {{- toYaml .args | nindent 4 }}
    - --endpoints
    - {{ .tls | ternary "https" "http" }}://{{ include "paxoskv-cluster.name" .root }}.{{ .root.Release.Namespace }}.svc:4000
    {{- if .tls }}
    - --cacert
    - /etc/paxoskv/tls/ca.crt
    - --cert
    - /etc/paxoskv/tls/tls.crt
    - --key
    - /etc/paxoskv/tls/tls.key
    {{- end }}
  resources:
    requests: {cpu: 100m, memory: 256Mi}
    limits: {memory: 512Mi}
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  volumeMounts:
    - name: tmp
      mountPath: /tmp
    {{- if .tls }}
    - name: tls
      mountPath: /etc/paxoskv/tls
      readOnly: true
    {{- end }}
{{- end -}}
