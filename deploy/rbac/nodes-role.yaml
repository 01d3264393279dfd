# The operator reads the zones of nodes, the reclaim policy of volumes, and whether the node of a local volume still exists.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxoskv-operator-nodes
  labels:
    app.kubernetes.io/name: paxoskv-operator
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: paxoskv-operator-nodes
  labels:
    app.kubernetes.io/name: paxoskv-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: paxoskv-operator-nodes
subjects:
  - kind: ServiceAccount
    name: paxoskv-operator
    namespace: paxoskv-system
