{{- with .Values.auth.rbac.rootPassword }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "paxoskv-etcd.metadata" (dict "root" $) | nindent 2 }}
data:
  {{ include "paxoskv-etcd.secretPasswordKey" $ | quote }}: {{ b64enc . | quote }}
{{- end }}
