- {values: "replicaCount: 2", error: "one of 1, 3, 5"}
- {values: "{replicaCount: 3, persistence: {enabled: false}}", error: needs replicaCount=1}
- {values: "fullnameOverride: Etcd", error: cannot name a StatefulSet}
- {values: "image: {repository: bitnamilegacy/etcd}", error: not an image of PaxosKV}
# Ignoring one of these would open the cluster.
- {values: "{}", error: set auth.rbac.rootPassword}
- {values: "auth: {rbac: {create: null}}", error: "missing property 'create'"}
- {values: "auth: {rbac: {create: false, enabled: true}}", error: "'enabled' not allowed"}
- {values: "auth: {rbac: {create: false, rootPassword: a}}", error: protects nothing}
- {values: "auth: {rbac: {create: false, allowNoneAuthentication: false}}", error: allowNoneAuthentication=false needs}
- {values: "auth: {rbac: {rootPassword: a, existingSecret: b}}", error: only one of}
- {values: "auth: {rbac: {rootPassword: 0123}}", error: want string}
- {values: 'auth: {rbac: {rootPassword: "a\n"}}', error: one line}
- {values: "auth: {client: {enableAuthentication: true}}", error: need auth.client.secureTransport}
- {values: "auth: {client: {secureTransport: true}}", error: needs existingSecret}
- {values: "auth: {peer: {secureTransport: true, useAutoTLS: true, enableAuthentication: true}}", error: verifies nobody}
- {values: "extraEnvVars: [{name: ETCD_ROOT_PASSWORD, value: a}]", error: cannot have ETCD_ROOT_PASSWORD}
- values: "{auth: {token: {type: jwt}}, service: {loadBalancerSourceRanges: [10.0.0.0/8]}}"
  error: "unsupported values: auth.token, service.loadBalancerSourceRanges."
- values: "{auth: {rbac: {create: false}}, networkPolicy: {enabled: false, allowExternal: false}}"
  error: needs networkPolicy.enabled
# Ignoring one of these would lose data.
- {values: "persistence: {enabled: null}", error: "missing property 'enabled'"}
- values: "{startFromSnapshot: {enabled: true}, disasterRecovery: {enabled: true}, prefix: a, ignoredValues: [prefix]}"
  error: "unsupported values: disasterRecovery, startFromSnapshot."
