apiVersion: v2
name: paxoskv-cluster
description: One PaxosKV cluster, a replicated and linearizable key-value store that is compatible with etcd.
type: application
version: 0.5.0
# The version that the members run, unless spec.version is set.
appVersion: 0.5.0
kubeVersion: ">=1.29.0-0"
keywords:
  - database
  - etcd
  - key-value
  - paxos
home: https://github.com/paxoskv/paxoskv
icon: https://raw.githubusercontent.com/paxoskv/paxoskv/main/helm/icon.svg
sources:
  - https://github.com/paxoskv/paxoskv
maintainers:
  - name: PaxosKV
    url: https://github.com/paxoskv
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: MIT
  artifacthub.io/images: |
    - name: node
      image: ghcr.io/paxoskv/paxoskv:0.5.0
  artifacthub.io/links: |
    - name: Documentation
      url: https://github.com/paxoskv/paxoskv/tree/main/src-docs
    - name: Operator
      url: https://github.com/paxoskv/paxoskv/tree/main/helm/paxoskv-operator
