{{- if .Values.backupSchedule.enabled }}
{{- $name := include "paxoskv-cluster.name" . }}
{{- $spec := deepCopy .Values.backupSchedule.spec }}
{{- if not (dig "template" "destination" dict $spec) }}
{{- fail "backupSchedule is enabled without a destination: set backupSchedule.spec.template.destination.claimName or .s3" }}
{{- end }}
{{- if gt (len $name) 39 }}
{{- fail (printf "%q is too long for a backup schedule, whose name has up to 39 characters: set a shorter name" $name) }}
{{- end }}
apiVersion: paxoskv.dev/v1alpha1
kind: PaxosKVBackupSchedule
metadata:
  name: {{ $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-cluster.labels" . | nindent 4 }}
spec:
  {{- mergeOverwrite $spec (dict "template" (dict "clusterName" $name)) | toYaml | nindent 2 }}
{{- end }}
