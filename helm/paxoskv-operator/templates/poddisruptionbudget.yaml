{{- if and .Values.podDisruptionBudget.enabled (gt (int (include "paxoskv-operator.replicas" .)) 1) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "paxoskv-operator.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "paxoskv-operator.selector" . | nindent 6 }}
{{- end }}
