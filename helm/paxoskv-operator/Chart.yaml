apiVersion: v2
name: paxoskv-operator
description: Runs PaxosKV clusters, replicated and linearizable key-value stores that are compatible with etcd.
type: application
version: 0.5.0
appVersion: 0.5.0
# The rules of the resource definitions compare quantities. API servers support this since 1.29.
kubeVersion: ">=1.29.0-0"
keywords:
  - database
  - etcd
  - key-value
  - operator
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
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
  artifacthub.io/images: |
    - name: operator
      image: ghcr.io/paxoskv/paxoskv-operator:0.5.0
    - name: node
      image: ghcr.io/paxoskv/paxoskv:0.5.0
  artifacthub.io/crds: |
    - kind: PaxosKVCluster
      version: v1alpha1
      name: paxoskvclusters.paxoskv.dev
      displayName: PaxosKV cluster
      description: A replicated key-value store
    - kind: PaxosKVBackup
      version: v1alpha1
      name: paxoskvbackups.paxoskv.dev
      displayName: PaxosKV backup
      description: A backup on a volume or in an S3 bucket
    - kind: PaxosKVBackupSchedule
      version: v1alpha1
      name: paxoskvbackupschedules.paxoskv.dev
      displayName: PaxosKV backup schedule
      description: Scheduled backups with retention
  artifacthub.io/links: |
    - name: Documentation
      url: https://github.com/paxoskv/paxoskv/tree/main/src-docs
    - name: Support
      url: https://github.com/paxoskv/paxoskv/blob/main/src-docs/support.md
