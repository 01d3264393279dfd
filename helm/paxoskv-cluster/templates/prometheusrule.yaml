{{- if .Values.prometheusRule.enabled }}
{{- $file := .Files.Get "files/cluster-alerts.yaml" | fromYaml }}
{{- $cluster := include "paxoskv-cluster.name" . }}
{{- $these := printf "namespace=%q,paxoskv_dev_cluster=%q" .Release.Namespace $cluster }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ printf "%s-alerts" $cluster | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-cluster.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- range $group := $file.spec.groups }}
    - name: {{ printf "%s-%s-%s" $group.name $.Release.Namespace $cluster | quote }}
      rules:
        {{- range $rule := $group.rules }}
        {{- $expr := $rule.expr | replace "paxoskv_dev_cluster!=\"\"" $these }}
        {{- $runbook := $rule.annotations.runbook_url | splitList "#" | last | printf "%s#%s" $.Values.prometheusRule.runbook }}
        {{- $annotations := mergeOverwrite $rule.annotations (dict "runbook_url" $runbook) }}
        {{- mergeOverwrite $rule (dict "expr" $expr "annotations" $annotations) | list | toYaml | nindent 8 }}
        {{- end }}
    {{- end }}
{{- end }}
