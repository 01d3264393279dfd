{{/* The flags are the same for an installation and an upgrade: a member finds out by itself whether its cluster exists. */}}
{{- define "paxoskv-etcd.flags" -}}
{{- $name := include "paxoskv-etcd.fullname" . -}}
{{- $domain := include "paxoskv-etcd.domain" . -}}
{{- $client := include "paxoskv-etcd.scheme" .Values.auth.client -}}
{{- $peer := include "paxoskv-etcd.scheme" .Values.auth.peer -}}
{{- $members := list -}}
{{- range until (int .Values.replicaCount) -}}
{{- $members = append $members (printf "%s-%d=%s://%s-%d.%s:2380" $name . $peer $name . $domain) -}}
{{- end -}}
- --name=$(POD_NAME)
{{- /* Bitnami's volumes have etcd's files in data/. A member stops when it finds them, instead of serving an empty store. */}}
- --data-dir=/var/lib/paxoskv/data
- --listen-client-urls={{ $client }}://0.0.0.0:2379
{{- /* The password does not protect the peer port, and a single member has no peers. */}}
- --listen-peer-urls={{ $peer }}://{{ eq (len $members) 1 | ternary "127.0.0.1" "0.0.0.0" }}:2380
- --listen-metrics-urls=http://0.0.0.0:2381
- --advertise-client-urls={{ $client }}://$(POD_NAME).{{ $domain }}:2379
- --initial-advertise-peer-urls={{ $peer }}://$(POD_NAME).{{ $domain }}:2380
- --initial-cluster={{ join "," $members }}
{{- if ne .Values.logLevel "info" }}
- --log-level={{ .Values.logLevel }}
{{- end }}
{{- with .Values.autoCompactionMode }}
- --auto-compaction-mode={{ . }}
{{- end }}
{{- with .Values.autoCompactionRetention }}
- --auto-compaction-retention={{ kindIs "string" . | ternary . (int64 .) }}
{{- end }}
{{- if .Values.auth.rbac.create }}
- --paxoskv-root-password-file=/etc/paxoskv/root/password
{{- end }}
{{- range $side, $tls := pick .Values.auth "client" "peer" }}
{{- $flag := eq $side "peer" | ternary "--peer-" "--" }}
{{- if $tls.useAutoTLS }}
- {{ $flag }}auto-tls
{{- else if $tls.secureTransport }}
- {{ $flag }}cert-file=/etc/paxoskv/{{ $side }}/{{ $tls.certFilename }}
- {{ $flag }}key-file=/etc/paxoskv/{{ $side }}/{{ $tls.certKeyFilename }}
{{- if or (eq $side "peer") $tls.enableAuthentication $tls.caFilename }}
- {{ $flag }}trusted-ca-file=/etc/paxoskv/{{ $side }}/{{ default "ca.crt" $tls.caFilename }}
{{- end }}
{{- if $tls.enableAuthentication }}
- {{ $flag }}client-cert-auth
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "paxoskv-etcd.env" -}}
{{- $tls := .Values.auth.client -}}
- name: POD_NAME
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
{{- /* A pod with a new volume must keep running until an administrator adds it. */}}
- {name: PAXOSKV_CLUSTER_EXIT_WHEN_EXCLUDED, value: "false"}
{{- /* Without TLS and a login, REST answers only to known host names. */}}
{{- $listed := regexMatch "ALLOWED_HOSTS|HOST_WHITELIST" (toJson .Values.extraEnvVars) }}
{{- if not (or $tls.secureTransport .Values.auth.rbac.create $listed) }}
{{- $service := printf "%s.%s" (include "paxoskv-etcd.fullname" .) .Release.Namespace }}
- name: PAXOSKV_REST_ALLOWED_HOSTS
  value: {{ printf "%s,%s.svc.%s" $service $service .Values.clusterDomain | quote }}
{{- end }}
{{- /* The others are for `kubectl exec POD -- paxoskv`. */}}
- name: PAXOSKV_ENDPOINTS
  value: {{ include "paxoskv-etcd.scheme" $tls }}://$(POD_NAME).{{ include "paxoskv-etcd.domain" . }}:2379
{{- if .Values.auth.rbac.create }}
- {name: PAXOSKV_USER, value: root}
- {name: PAXOSKV_PASSWORD_FILE, value: /etc/paxoskv/root/password}
{{- end }}
{{- if $tls.existingSecret }}
- {name: PAXOSKV_CACERT, value: /etc/paxoskv/client/{{ default "ca.crt" $tls.caFilename }}}
{{- end }}
{{- if or $tls.enableAuthentication $tls.caFilename }}
- {name: PAXOSKV_CERT, value: /etc/paxoskv/client/{{ $tls.certFilename }}}
- {name: PAXOSKV_KEY, value: /etc/paxoskv/client/{{ $tls.certKeyFilename }}}
{{- end }}
{{- with .Values.extraEnvVars }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* The Secrets by their directory in /etc/paxoskv. Members reload them, so a change restarts no pod. */}}
{{- define "paxoskv-etcd.secrets" -}}
{{- if .Values.auth.rbac.create }}
root:
  secretName: {{ include "paxoskv-etcd.secretName" . | quote }}
  items: [{key: {{ include "paxoskv-etcd.secretPasswordKey" . | quote }}, path: password}]
{{- end }}
{{- range $side, $tls := pick .Values.auth "client" "peer" }}
{{- with $tls.existingSecret }}
{{ $side }}:
  secretName: {{ tpl . $ | quote }}
{{- end }}
{{- end }}
{{- end -}}
