{{- $grpc := list "/etcdserverpb.KV/" "/etcdserverpb.Watch/" "/etcdserverpb.Lease/" "/etcdserverpb.Auth/Authenticate" "/v3lockpb.Lock/" "/v3electionpb.Election/" }}
{{- range $port, $defaultPaths := dict "http" (list "/api/v1/kv") "grpc" $grpc }}
{{- $ingress := index $.Values.ingress $port }}
{{- if $ingress.enabled }}
{{- if not $ingress.hosts }}
{{- fail (printf "ingress.%s is enabled and has no hosts: name at least one" $port) }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ printf "%s-%s" (include "paxoskv-cluster.name" $) $port | quote }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-cluster.labels" $ | nindent 4 }}
  {{- with $ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with $ingress.tls }}
  tls:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $host := $ingress.hosts }}
    - host: {{ $host.host | quote }}
      http:
        paths:
          {{- range default $defaultPaths $host.paths }}
          - path: {{ . | quote }}
            pathType: {{ default "Prefix" $ingress.pathType | quote }}
            backend:
              service:
                name: {{ include "paxoskv-cluster.name" $ | quote }}
                port:
                  name: {{ $port | quote }}
          {{- end }}
    {{- end }}
{{- end }}
{{- end }}
