global:
  imageRegistry: mirror.example
  defaultStorageClass: standard
ignoredValues: [prefix, auth.tls]
prefix: /shop
replicaCount: 3
commonLabels: {team: shop}
commonAnnotations: {owner: shop}
image:
  variant: Native
  pullSecrets: [mirror]
auth:
  tls: {sni: etcd}
  rbac:
    create: true
    rootPassword: "pä ss: #1"
    allowNoneAuthentication: false
  client:
    secureTransport: true
    existingSecret: "{{ .Release.Name }}-tls"
    enableAuthentication: true
  peer:
    secureTransport: true
    existingSecret: peers
    certFilename: tls.crt
    certKeyFilename: tls.key
persistence:
  enabled: true
  storageClass: fast
  size: 20Gi
  annotations: {backup: daily}
  selector: {matchLabels: {disk: ssd}}
service:
  ports:
    client: 12379
networkPolicy:
  allowExternal: false
  extraIngress: [{ports: [{port: 9000}]}]
metrics: {enabled: true}
autoCompactionMode: revision
autoCompactionRetention: 1000000
extraEnvVars: [{name: ETCD_MAX_TXN_OPS, value: "1024"}]
podLabels: {tier: data}
podAntiAffinityPreset: hard
nodeSelector: {pool: data}
tolerations: [{key: data, operator: Exists}]
priorityClassName: high
