apiVersion: v1
kind: Pod
metadata:
  name: {{ printf "%s-test" (include "paxoskv-operator.fullname" .) | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-operator.testLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 120
  automountServiceAccountToken: false
  {{- /* The user of the image is root. OpenShift assigns another one. */}}
  {{- $user := ternary dict (dict "runAsUser" 10001 "runAsGroup" 10001) (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
  securityContext:
    {{- merge (deepCopy .Values.podSecurityContext) $user | toYaml | nindent 4 }}
  {{- with include "paxoskv-operator.pullSecrets" . }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  containers:
    - name: ready
      image: {{ include "paxoskv-operator.mirrored" (dict "root" . "image" .Values.tests.image) | quote }}
      command: [wget, -q, -T, "10", -O, "-", "http://{{ include "paxoskv-operator.fullname" . }}.{{ .Release.Namespace }}.svc:8080/q/health/ready"]
      resources:
        requests: {cpu: 10m, memory: 16Mi}
        limits: {memory: 16Mi}
      securityContext:
        {{- toYaml .Values.securityContext | nindent 8 }}
