{{- if .Values.tests.enabled }}
{{- $key := printf "helm-test/%s/%s" .Release.Namespace .Release.Name }}
{{- $clients := (default dict (default dict .Values.spec.networkPolicy).clients).matchLabels }}
{{- $template := default dict .Values.spec.podTemplate }}
{{- $common := default dict .Values.spec.commonMetadata }}
{{- $tls := ne (include "paxoskv-cluster.tls" .) "" }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ printf "%s-test" (include "paxoskv-cluster.name" .) | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- mergeOverwrite (dict "app.kubernetes.io/name" "paxoskv-cluster-test" "app.kubernetes.io/instance" .Release.Name) (deepCopy (default dict $common.labels)) (deepCopy (default dict $clients)) (deepCopy .Values.tests.labels) | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    {{- with $common.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  # The cluster may not be ready yet.
  restartPolicy: OnFailure
  activeDeadlineSeconds: 300
  # The pod can have the labels of an application. It never becomes ready, so that application's Service ignores it.
  readinessGates: [{conditionType: paxoskv.dev/never}]
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    seccompProfile:
      type: RuntimeDefault
  {{- with include "paxoskv-cluster.pullSecrets" . | fromJsonArray }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ . | quote }}
    {{- end }}
  {{- end }}
  {{- with pick $template "tolerations" "nodeSelector" "priorityClassName" }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- with (default dict $template.affinity).nodeAffinity }}
  affinity:
    nodeAffinity:
      {{- toYaml . | nindent 6 }}
  {{- end }}
  initContainers:
    {{- include "paxoskv-cluster.command" (dict "root" . "tls" $tls "name" "put" "args" (list "put" $key "written by helm test")) | nindent 4 }}
    {{- include "paxoskv-cluster.command" (dict "root" . "tls" $tls "name" "get" "args" (list "get" $key)) | nindent 4 }}
  containers:
    {{- include "paxoskv-cluster.command" (dict "root" . "tls" $tls "name" "del" "args" (list "del" $key)) | nindent 4 }}
  volumes:
    - name: tmp
      emptyDir: {}
    {{- if $tls }}
    - name: tls
      secret:
        secretName: {{ printf "%s-root-tls" (include "paxoskv-cluster.name" .) | quote }}
    {{- end }}
{{- end }}
