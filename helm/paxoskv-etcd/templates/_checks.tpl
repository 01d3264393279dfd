{{/* The rules that the schema cannot express or explain. */}}
{{- define "paxoskv-etcd.check" -}}
{{- include "paxoskv-etcd.checkNames" . -}}
{{- include "paxoskv-etcd.checkProgram" . -}}
{{- include "paxoskv-etcd.checkSize" . -}}
{{- include "paxoskv-etcd.checkOtherSets" . -}}
{{- include "paxoskv-etcd.checkCopies" . -}}
{{- include "paxoskv-etcd.checkTls" . -}}
{{- include "paxoskv-etcd.checkLogin" . -}}
{{- end -}}

{{- define "paxoskv-etcd.checkNames" -}}
{{- $unknown := omit .Values "global" "enabled" "ignoredValues" "nameOverride" "fullnameOverride" "clusterDomain"
      "commonLabels" "commonAnnotations" "replicaCount" "image" "auth" "persistence" "service" "networkPolicy" "pdb" "metrics"
      "autoCompactionMode" "autoCompactionRetention" "logLevel" "extraEnvVars" "resources" "podLabels" "podAnnotations"
      "podAntiAffinityPreset" "affinity" "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName"
      "podSecurityContext" "containerSecurityContext" | keys -}}
{{- range omit .Values.auth "rbac" "client" "peer" | keys }}{{ $unknown = append $unknown (print "auth." .) }}{{ end -}}
{{- range omit .Values.service "type" "ports" "annotations" | keys }}{{ $unknown = append $unknown (print "service." .) }}{{ end -}}
{{- range .Values.ignoredValues }}{{ $unknown = without $unknown . }}{{ end -}}
{{- if $unknown -}}
  {{- fail (printf "unsupported values: %s. Remove them, or list those that only the parent chart reads in ignoredValues. See %s#bitnamis-values" (sortAlpha $unknown | join ", ") (include "paxoskv-etcd.manual" .)) -}}
{{- end -}}
{{- $name := include "paxoskv-etcd.fullname" . -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" $name) -}}
  {{- fail (printf "%q cannot name a StatefulSet: up to 52 lower-case letters, digits and dashes, the first a letter; set fullnameOverride" $name) -}}
{{- end -}}
{{- end -}}

{{- define "paxoskv-etcd.checkProgram" -}}
{{- $image := include "paxoskv-etcd.image" . -}}
{{- if regexMatch "bitnami[a-z]*/etcd[:@]|-debian-[0-9]+-r[0-9]+$" $image -}}
  {{- fail (printf "%s is not an image of PaxosKV: remove image.registry, image.repository and image.tag" $image) -}}
{{- end -}}
{{- range .Values.extraEnvVars -}}
  {{- if regexMatch "^(ALLOW_NONE_AUTHENTICATION|ETCD_(ROOT_PASSWORD.*|START_FROM_SNAPSHOT|INIT_SNAPSHOT.*|DISASTER_RECOVERY|CFG_.*|CONF(IG)?_FILE|DATA_DIR))$" .name -}}
    {{- fail (printf "extraEnvVars cannot have %s: the chart configures the members, and has none of Bitnami's scripts. See %s#bitnamis-values" .name (include "paxoskv-etcd.manual" $)) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* lookup finds nothing in `helm template` and Argo CD. There, the API server rejects a change: see size.yaml. */}}
{{- define "paxoskv-etcd.checkSize" -}}
{{- $name := include "paxoskv-etcd.fullname" . -}}
{{- $size := toString .Values.replicaCount -}}
{{- $manual := include "paxoskv-etcd.manual" . -}}
{{- if and (ne $size "1") (not .Values.persistence.enabled) -}}
  {{- fail "persistence.enabled=false needs replicaCount=1: a member that restarts without its data cannot vote again" -}}
{{- end -}}
{{- $found := dict -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $members := dig "spec" "selector" "matchLabels" "paxoskv.dev/members" "" . -}}
  {{- if not $members -}}
    {{- fail (printf "the StatefulSet %s is of another chart, and PaxosKV cannot use etcd's volumes. See %s#move-from-bitnamis-chart" $name $manual) -}}
  {{- end -}}
  {{- $label := include "paxoskv-etcd.nameLabels" $ | fromJsonArray | first -}}
  {{- $installed := dig "spec" "selector" "matchLabels" "app.kubernetes.io/name" $label . -}}
  {{- if ne $installed $label -}}
    {{- fail (printf "the name label of the StatefulSet %s cannot change to %s: set nameOverride to %s. See %s#labels" $name $label $installed $manual) -}}
  {{- end -}}
  {{- $_ := set $found (print "StatefulSet " $name) $members -}}
{{- end -}}
{{- range until 5 -}}
  {{- with lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name .) -}}
    {{- $_ := set $found (print "claim " .metadata.name) (dig "metadata" "labels" "paxoskv.dev/members" $size .) -}}
  {{- end -}}
{{- end -}}
{{- range $object, $members := $found -}}
  {{- if ne $members $size -}}
    {{- fail (printf "replicaCount cannot change from %s to %s: the %s belongs to a cluster of a fixed size. The PaxosKV operator can resize clusters. See %s#the-size-is-fixed" $members $size $object $manual) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* New members must not get the labels of a running store, whose Service would send them a part of its writes. */}}
{{- define "paxoskv-etcd.checkOtherSets" -}}
{{- if not (include "paxoskv-etcd.installedSelector" . | fromJson) -}}
  {{- $ours := include "paxoskv-etcd.selector" . | fromYaml -}}
  {{- $sets := lookup "apps/v1" "StatefulSet" .Release.Namespace "" -}}
  {{- range $sets.items -}}
    {{- $theirs := pick (dig "spec" "selector" "matchLabels" dict .) "app.kubernetes.io/name" "app.kubernetes.io/instance" -}}
    {{- if deepEqual $theirs $ours -}}
      {{- fail (printf "the members would have the labels of the StatefulSet %s, and get its clients: set nameOverride to another name. See %s#labels" .metadata.name (include "paxoskv-etcd.manual" $)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* The copies of this chart in a release must not select each other's pods. They meet in .Release, which Helm shares. */}}
{{- define "paxoskv-etcd.checkCopies" -}}
{{- $names := include "paxoskv-etcd.nameLabels" . | fromJsonArray -}}
{{- $this := dict "fullname" (include "paxoskv-etcd.fullname" .) "names" $names "size" (toString .Values.replicaCount) -}}
{{- $copies := default list .Release.paxoskvEtcdCopies -}}
{{- $manual := include "paxoskv-etcd.manual" . -}}
{{- range $other := $copies -}}
  {{- $both := concat $names $other.names -}}
  {{- $overlap := ne (len $both) (len (uniq $both)) -}}
  {{- range $copy := list $this $other -}}
    {{- if and (gt (len $copy.names) 1) (or $overlap (eq $this.size $other.size)) -}}
      {{- fail (printf "%s and %s could select each other's pods: set nameOverride of %s to etcd if its pods already have that name label, or else to paxoskv-etcd. See %s#labels" $this.fullname $other.fullname $copy.fullname $manual) -}}
    {{- end -}}
  {{- end -}}
  {{- if $overlap -}}
    {{- fail (printf "%s and %s select each other's pods: give one of them another nameOverride. See %s#labels" $this.fullname $other.fullname $manual) -}}
  {{- end -}}
{{- end -}}
{{- $_ := set .Release "paxoskvEtcdCopies" (append $copies $this) -}}
{{- end -}}

{{- define "paxoskv-etcd.checkTls" -}}
{{- range $side, $tls := pick .Values.auth "client" "peer" -}}
  {{- $verifies := or $tls.enableAuthentication $tls.caFilename -}}
  {{- if not $tls.secureTransport -}}
    {{- if or $tls.useAutoTLS $tls.existingSecret $verifies -}}
      {{- fail (printf "auth.%s has values for TLS, which need auth.%s.secureTransport=true" $side $side) -}}
    {{- end -}}
  {{- else if $tls.useAutoTLS -}}
    {{- if or $tls.existingSecret $verifies -}}
      {{- fail (printf "auth.%s.useAutoTLS verifies nobody, so it excludes existingSecret, enableAuthentication and caFilename" $side) -}}
    {{- end -}}
  {{- else if not $tls.existingSecret -}}
    {{- fail (printf "auth.%s.secureTransport needs existingSecret or useAutoTLS" $side) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "paxoskv-etcd.checkLogin" -}}
{{- $rbac := .Values.auth.rbac -}}
{{- $password := or $rbac.rootPassword $rbac.existingSecret -}}
{{- if and $rbac.create (not $password) -}}
  {{- fail "set auth.rbac.rootPassword or auth.rbac.existingSecret, or auth.rbac.create=false for a cluster without a login" -}}
{{- else if and $rbac.rootPassword $rbac.existingSecret -}}
  {{- fail "set only one of auth.rbac.rootPassword and auth.rbac.existingSecret" -}}
{{- else if regexMatch "^\\s+$|[\r\n]" (default "" $rbac.rootPassword) -}}
  {{- fail "auth.rbac.rootPassword must be one line of text, without a line end" -}}
{{- else if and $password (not $rbac.create) -}}
  {{- fail "the password of root protects nothing without auth.rbac.create=true" -}}
{{- else if not (or $rbac.create $rbac.allowNoneAuthentication .Values.auth.client.enableAuthentication) -}}
  {{- fail "auth.rbac.allowNoneAuthentication=false needs auth.rbac.create or auth.client.enableAuthentication" -}}
{{- end -}}
{{- end -}}
