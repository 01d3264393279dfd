{{- if .Values.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "paxoskv-operator.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
    {{- with .Values.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  groups:
    {{- range $file, $_ := .Files.Glob "files/alerts/*.yaml" }}
    {{- include "paxoskv-operator.rules" (dict "root" $ "file" $file) | nindent 4 }}
    {{- end }}
{{- end }}
