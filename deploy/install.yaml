# The operator for the clusters of all namespaces: what deploy/overlays/cluster-wide consists of.
---
apiVersion: v1
kind: Namespace
metadata:
  name: paxoskv-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxoskvbackups.paxoskv.dev
spec:
  group: paxoskv.dev
  names:
    kind: PaxosKVBackup
    plural: paxoskvbackups
    shortNames:
      - pkvb
    singular: paxoskvbackup
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - description: "The PaxosKVCluster to back up, in the same namespace."
          jsonPath: .spec.clusterName
          name: Cluster
          priority: 0
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Complete\")].reason"
          name: Result
          priority: 0
          type: string
        - description: The uncompressed size in bytes.
          jsonPath: .status.sizeBytes
          name: Size
          priority: 0
          type: integer
        - description: The revision of the store in the file.
          jsonPath: .status.revision
          name: Revision
          priority: 0
          type: string
        - jsonPath: .status.completedAt
          name: Completed
          priority: 0
          type: date
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                clusterName:
                  description: "The PaxosKVCluster to back up, in the same namespace."
                  maxLength: 40
                  pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                  type: string
                deletionPolicy:
                  description: "What happens to the file when this resource is deleted: Retain (the default) keeps it, Delete deletes it."
                  enum:
                    - Delete
                    - Retain
                  type: string
                destination:
                  description: Where the backup is stored.
                  properties:
                    claimName:
                      description: "The claim of the volume for backups, in the same namespace. It must exist. The operator never creates or deletes it."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    directory:
                      description: The directory on the volume or in the bucket. It is created if it does not exist. The default is the top.
                      maxLength: 512
                      pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$"
                      type: string
                    encryptionSecret:
                      description: A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot keygen. The data is encrypted with it. The default is no encryption.
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    s3:
                      description: The bucket for backups.
                      properties:
                        bucket:
                          description: The name of the bucket. It must exist.
                          maxLength: 63
                          pattern: "^[a-z0-9][a-z0-9.-]*[a-z0-9]$"
                          type: string
                        caSecret:
                          description: "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        credentialsSecret:
                          description: "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed with a workload identity."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        endpoint:
                          description: "The URL of the service if it is not Amazon's, for example https://minio.storage:9000."
                          maxLength: 253
                          pattern: "^https?://[^/]+$"
                          type: string
                        region:
                          description: "The region of the bucket, for example eu-central-1."
                          maxLength: 63
                          type: string
                        serviceAccountName:
                          description: "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles for service accounts."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      required:
                        - bucket
                      type: object
                  type: object
                  x-kubernetes-validations:
                    - message: set either claimName or s3
                      rule: has(self.claimName) != has(self.s3)
                resources:
                  description: CPU and memory of the pod that writes the file. The default is a tenth of a CPU and 256 MiB.
                  properties:
                    claims:
                      items:
                        properties:
                          name:
                            type: string
                          request:
                            type: string
                        type: object
                      type: array
                    limits:
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                      type: object
                    requests:
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                      type: object
                  type: object
                timeout:
                  description: "How long the backup may take, including waiting. The default is 1h."
                  pattern: "^[1-9][0-9]{0,4}[smhd]$"
                  type: string
              required:
                - clusterName
                - destination
              type: object
            status:
              default:
                observedGeneration: -1
              properties:
                clusterId:
                  description: "The id of the cluster that was backed up, 16 hex digits."
                  type: string
                completedAt:
                  description: When the file was complete.
                  type: string
                conditions:
                  description: "Complete and Failed; Deleting, while the file is being deleted."
                  items:
                    properties:
                      lastTransitionTime:
                        type: string
                      message:
                        type: string
                      observedGeneration:
                        type: integer
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    type: object
                  type: array
                file:
                  description: The path of the file in the destination. Use it as bootstrap.restore.path to restore the backup.
                  type: string
                image:
                  description: The image that wrote the file. It also deletes it.
                  type: string
                job:
                  description: The job that writes the file. It is deleted ten minutes after it has finished.
                  type: string
                keys:
                  description: The number of keys in the file.
                  type: string
                observedGeneration:
                  description: The generation of the spec that this status refers to.
                  type: integer
                pods:
                  description: "Settings of the cluster that the job needs to delete the file, even if the cluster no longer exists."
                  properties:
                    annotations:
                      additionalProperties:
                        type: string
                      description: The common annotations of the cluster.
                      type: object
                    labels:
                      additionalProperties:
                        type: string
                      description: The common labels of the cluster.
                      type: object
                    nodeAffinity:
                      description: The node affinity of the pods.
                      properties:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          items:
                            properties:
                              preference:
                                properties:
                                  matchExpressions:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    type: array
                                  matchFields:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    type: array
                                type: object
                              weight:
                                type: integer
                            type: object
                          type: array
                        requiredDuringSchedulingIgnoredDuringExecution:
                          properties:
                            nodeSelectorTerms:
                              items:
                                properties:
                                  matchExpressions:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    type: array
                                  matchFields:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    type: array
                                type: object
                              type: array
                          type: object
                      type: object
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: Labels that a Kubernetes node needs to run the pods.
                      type: object
                    pullPolicy:
                      description: When a node pulls the image.
                      enum:
                        - Always
                        - IfNotPresent
                        - Never
                      type: string
                    pullSecrets:
                      description: Names of Secrets with the credentials of the registry.
                      items:
                        type: string
                      type: array
                    tolerations:
                      description: The taints that the pods tolerate.
                      items:
                        properties:
                          effect:
                            type: string
                          key:
                            type: string
                          operator:
                            type: string
                          tolerationSeconds:
                            type: integer
                          value:
                            type: string
                        type: object
                      type: array
                  type: object
                revision:
                  description: The revision of the store in the file.
                  type: string
                sha256:
                  description: "The SHA-256 checksum inside the snapshot, in hex."
                  type: string
                sizeBytes:
                  description: The uncompressed size in bytes.
                  type: integer
                startedAt:
                  description: When the job started.
                  type: string
              type: object
          required:
            - spec
          type: object
          x-kubernetes-validations:
            - message: "the name must have at most 52 characters: it is part of the names of jobs"
              rule: size(self.metadata.name) <= 52
            - message: "the name must have only lower-case letters, digits and '-'"
              rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
            - message: "clusterName and destination cannot be changed: create another backup instead"
              rule: self.spec.clusterName == oldSelf.spec.clusterName && self.spec.destination == oldSelf.spec.destination
      served: true
      storage: true
      subresources:
        status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxoskvbackupschedules.paxoskv.dev
spec:
  group: paxoskv.dev
  names:
    kind: PaxosKVBackupSchedule
    plural: paxoskvbackupschedules
    shortNames:
      - pkvbs
    singular: paxoskvbackupschedule
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - description: "The PaxosKVCluster to back up, in the same namespace."
          jsonPath: .spec.template.clusterName
          name: Cluster
          priority: 0
          type: string
        - description: "The schedule in cron format: minute, hour, day of the month, month, day of the week. For example, 0 2 * * * means every night at two. A backup does not start while another one runs. Of several missed backups, only the latest is made."
          jsonPath: .spec.schedule
          name: Schedule
          priority: 0
          type: string
        - description: Stops the schedule. Old backups are still deleted.
          jsonPath: .spec.suspend
          name: Suspended
          priority: 0
          type: boolean
        - jsonPath: ".status.conditions[?(@.type==\"Healthy\")].status"
          name: Healthy
          priority: 0
          type: string
        - jsonPath: .status.lastSuccessfulTime
          name: Succeeded
          priority: 0
          type: date
        - jsonPath: .status.nextScheduleTime
          name: Next
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                failedHistory:
                  description: How many failed backups are kept. The default is 3.
                  maximum: 100.0
                  minimum: 0.0
                  type: integer
                retention:
                  description: Which backups are kept. The default is all.
                  properties:
                    age:
                      description: "How long successful backups are kept, for example 30d."
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                    count:
                      description: How many successful backups are kept.
                      maximum: 1000.0
                      minimum: 1.0
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: "retention needs a count, an age, or both"
                      rule: has(self.count) || has(self.age)
                schedule:
                  description: "The schedule in cron format: minute, hour, day of the month, month, day of the week. For example, 0 2 * * * means every night at two. A backup does not start while another one runs. Of several missed backups, only the latest is made."
                  maxLength: 100
                  pattern: "^[^\\s]+( +[^\\s]+){4}$"
                  type: string
                startingDeadline:
                  description: "How late a backup may start, for example 2h. Later ones are skipped. By default, a missed backup starts as soon as possible."
                  pattern: "^[1-9][0-9]{0,4}[smhd]$"
                  type: string
                suspend:
                  default: false
                  description: Stops the schedule. Old backups are still deleted.
                  type: boolean
                template:
                  description: The template of the backups.
                  properties:
                    clusterName:
                      description: "The PaxosKVCluster to back up, in the same namespace."
                      maxLength: 40
                      pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                      type: string
                    deletionPolicy:
                      description: "What happens to the file when this resource is deleted: Retain (the default) keeps it, Delete deletes it."
                      enum:
                        - Delete
                        - Retain
                      type: string
                    destination:
                      description: Where the backup is stored.
                      properties:
                        claimName:
                          description: "The claim of the volume for backups, in the same namespace. It must exist. The operator never creates or deletes it."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        directory:
                          description: The directory on the volume or in the bucket. It is created if it does not exist. The default is the top.
                          maxLength: 512
                          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$"
                          type: string
                        encryptionSecret:
                          description: A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot keygen. The data is encrypted with it. The default is no encryption.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        s3:
                          description: The bucket for backups.
                          properties:
                            bucket:
                              description: The name of the bucket. It must exist.
                              maxLength: 63
                              pattern: "^[a-z0-9][a-z0-9.-]*[a-z0-9]$"
                              type: string
                            caSecret:
                              description: "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            credentialsSecret:
                              description: "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed with a workload identity."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            endpoint:
                              description: "The URL of the service if it is not Amazon's, for example https://minio.storage:9000."
                              maxLength: 253
                              pattern: "^https?://[^/]+$"
                              type: string
                            region:
                              description: "The region of the bucket, for example eu-central-1."
                              maxLength: 63
                              type: string
                            serviceAccountName:
                              description: "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles for service accounts."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - bucket
                          type: object
                      type: object
                      x-kubernetes-validations:
                        - message: set either claimName or s3
                          rule: has(self.claimName) != has(self.s3)
                    resources:
                      description: CPU and memory of the pod that writes the file. The default is a tenth of a CPU and 256 MiB.
                      properties:
                        claims:
                          items:
                            properties:
                              name:
                                type: string
                              request:
                                type: string
                            type: object
                          type: array
                        limits:
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    timeout:
                      description: "How long the backup may take, including waiting. The default is 1h."
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                  required:
                    - clusterName
                    - destination
                  type: object
                timeZone:
                  description: "The time zone of the schedule, for example Europe/Berlin. The default is UTC. When clocks change, a skipped hour has no backup, and a repeated hour may have two."
                  maxLength: 64
                  minLength: 1
                  type: string
              required:
                - schedule
                - template
              type: object
              x-kubernetes-validations:
                - message: "with retention, template.deletionPolicy is required: Delete or Retain"
                  rule: '!has(self.retention) || has(self.template.deletionPolicy)'
            status:
              default:
                observedGeneration: -1
              properties:
                active:
                  description: The backup that is running.
                  type: string
                conditions:
                  description: Scheduled and Healthy.
                  items:
                    properties:
                      lastTransitionTime:
                        type: string
                      message:
                        type: string
                      observedGeneration:
                        type: integer
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    type: object
                  type: array
                kept:
                  description: The number of successful backups.
                  type: integer
                lastScheduleTime:
                  description: The latest scheduled time that was handled.
                  type: string
                lastSuccessfulBackup:
                  description: The latest successful backup.
                  type: string
                lastSuccessfulTime:
                  description: When the latest successful backup finished.
                  type: string
                nextScheduleTime:
                  description: When the next backup is due.
                  type: string
                observedGeneration:
                  description: The generation of the spec that this status refers to.
                  type: integer
              type: object
          required:
            - spec
          type: object
          x-kubernetes-validations:
            - message: "the name must have at most 39 characters: it is part of the names of backups"
              rule: size(self.metadata.name) <= 39
            - message: "the name must have only lower-case letters, digits and '-'"
              rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
      served: true
      storage: true
      subresources:
        status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: paxoskvclusters.paxoskv.dev
spec:
  group: paxoskv.dev
  names:
    kind: PaxosKVCluster
    plural: paxoskvclusters
    shortNames:
      - pkv
    singular: paxoskvcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - description: "The number of members: 1, 3, 5, 7 or 9. A cluster with 3 members tolerates one failure, a cluster with 5 members two. You can change it at any time, also with kubectl scale."
          jsonPath: .spec.replicas
          name: Replicas
          priority: 0
          type: integer
        - description: How many members are ready and caught up.
          jsonPath: .status.readyReplicas
          name: Ready
          priority: 0
          type: integer
        - description: The pod of the leader.
          jsonPath: .status.leader
          name: Leader
          priority: 0
          type: string
        - description: The oldest version among the members.
          jsonPath: .status.version
          name: Version
          priority: 0
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
          name: Available
          priority: 0
          type: string
        - jsonPath: ".status.conditions[?(@.type==\"Progressing\")].reason"
          name: Progressing
          priority: 0
          type: string
        - jsonPath: .metadata.creationTimestamp
          name: Age
          priority: 0
          type: date
      name: v1alpha1
      schema:
        openAPIV3Schema:
          properties:
            spec:
              properties:
                archive:
                  description: "Archives each write, so that earlier states can be restored. Without this field, the archiver stops and its files stay. A change restarts no member."
                  properties:
                    destination:
                      description: "Where the archive is stored, with the same fields as the destination of a backup."
                      properties:
                        claimName:
                          description: "The claim of the volume for backups, in the same namespace. It must exist. The operator never creates or deletes it."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        directory:
                          description: The directory on the volume or in the bucket. It is created if it does not exist. The default is the top.
                          maxLength: 512
                          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$"
                          type: string
                        encryptionSecret:
                          description: A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot keygen. The data is encrypted with it. The default is no encryption.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        s3:
                          description: The bucket for backups.
                          properties:
                            bucket:
                              description: The name of the bucket. It must exist.
                              maxLength: 63
                              pattern: "^[a-z0-9][a-z0-9.-]*[a-z0-9]$"
                              type: string
                            caSecret:
                              description: "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            credentialsSecret:
                              description: "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed with a workload identity."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            endpoint:
                              description: "The URL of the service if it is not Amazon's, for example https://minio.storage:9000."
                              maxLength: 253
                              pattern: "^https?://[^/]+$"
                              type: string
                            region:
                              description: "The region of the bucket, for example eu-central-1."
                              maxLength: 63
                              type: string
                            serviceAccountName:
                              description: "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles for service accounts."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - bucket
                          type: object
                      type: object
                      x-kubernetes-validations:
                        - message: set either claimName or s3
                          rule: has(self.claimName) != has(self.s3)
                    resources:
                      description: CPU and memory of the archiver. The default is a tenth of a CPU and 512 MiB.
                      properties:
                        claims:
                          items:
                            properties:
                              name:
                                type: string
                              request:
                                type: string
                            type: object
                          type: array
                        limits:
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    retention:
                      description: How far back the archive can restore. The default is 7d.
                      maxLength: 6
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                      x-kubernetes-validations:
                        - message: must be from 1m to 9999d
                          rule: "!self.matches('^([1-5]?[0-9]s|[0-9]{5}d)$')"
                    snapshotInterval:
                      description: The time between two snapshots. A restore replays the log since a snapshot. The default is 6h.
                      maxLength: 6
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                      x-kubernetes-validations:
                        - message: must be from 1m to 9999d
                          rule: "!self.matches('^([1-5]?[0-9]s|[0-9]{5}d)$')"
                    verification:
                      description: The jobs that replay the archive.
                      properties:
                        resources:
                          description: "CPU and memory of these jobs, and of those of deploy/undo. The default is spec.resources with twice the memory limit, or else a limit of 2 GiB."
                          properties:
                            claims:
                              items:
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                type: object
                              type: array
                            limits:
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                              type: object
                          type: object
                        schedule:
                          description: "When a job verifies the archive, in cron format and UTC, for example 0 3 * * 0. The condition ArchiveVerified has the result. The default is never."
                          maxLength: 100
                          pattern: "^[^\\s]+( +[^\\s]+){4}$"
                          type: string
                      type: object
                  required:
                    - destination
                  type: object
                  x-kubernetes-validations:
                    - message: "to turn encryption on or off, also change destination.directory"
                      rule: has(self.destination.encryptionSecret) == has(oldSelf.destination.encryptionSecret) || has(self.destination.directory) != has(oldSelf.destination.directory) || (has(self.destination.directory) && self.destination.directory != oldSelf.destination.directory)
                auth:
                  description: "Users and roles. By default, new clusters with TLS have the user app, which can read and write all keys. Clients log in with the Secret NAME-app. The operator does not change the users of other clusters."
                  properties:
                    enabled:
                      default: true
                      description: Whether clients must log in.
                      type: boolean
                    roles:
                      description: "All roles of the cluster. If you list roles or users, the operator deletes others."
                      items:
                        properties:
                          name:
                            description: The name of the role.
                            maxLength: 63
                            type: string
                            x-kubernetes-validations:
                              - message: "the role root exists in every cluster: use another name"
                                rule: "!(self in ['', 'root'])"
                          permissions:
                            description: The permissions of users with this role.
                            items:
                              properties:
                                access:
                                  description: What users may do with the keys.
                                  enum:
                                    - Read
                                    - ReadWrite
                                    - Write
                                  type: string
                                key:
                                  description: "A single key, in printable ASCII characters."
                                  maxLength: 1024
                                  pattern: "^[ -~]+$"
                                  type: string
                                prefix:
                                  description: "The start of the keys, in printable ASCII characters. An empty prefix means all keys."
                                  maxLength: 1024
                                  pattern: "^[ -~]*$"
                                  type: string
                              required:
                                - access
                              type: object
                              x-kubernetes-validations:
                                - message: set either key or prefix
                                  rule: has(self.key) != has(self.prefix)
                            maxItems: 100
                            type: array
                        required:
                          - name
                        type: object
                      maxItems: 100
                      type: array
                    users:
                      description: "All users of the cluster. If you list roles or users, the operator deletes others, except root, which it needs itself. Without both lists, it creates the user app and the Secret NAME-app."
                      items:
                        properties:
                          name:
                            description: "The name of the user, and the common name of its client certificate if it has one."
                            maxLength: 63
                            type: string
                            x-kubernetes-validations:
                              - message: "the operator creates the user root: use its certificate, or another user with the role root"
                                rule: self.size() > 0 && self != 'root'
                          passwordSecret:
                            description: "A Secret of the same namespace with the password in the key password. Without it, the user logs in with a client certificate."
                            maxLength: 253
                            type: string
                          roles:
                            description: The roles of the user. The role root permits everything.
                            items:
                              type: string
                            maxItems: 100
                            type: array
                        required:
                          - name
                        type: object
                      maxItems: 100
                      type: array
                  type: object
                bootstrap:
                  description: How the cluster is formed. It cannot be changed.
                  properties:
                    archive:
                      description: Starts from a point in an archive instead of an empty store.
                      properties:
                        clusterId:
                          description: "The id of the archived cluster, as in its status.archive.clusterId. Needed if the source has the archives of several clusters."
                          maxLength: 16
                          pattern: "^[0-9a-f]{16}$"
                          type: string
                        revision:
                          description: The revision to restore.
                          minimum: 1.0
                          type: integer
                        source:
                          description: "Where the archive is: a copy of spec.archive.destination of the archived cluster."
                          properties:
                            claimName:
                              description: "The claim of the volume for backups, in the same namespace. It must exist. The operator never creates or deletes it."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            directory:
                              description: The directory on the volume or in the bucket. It is created if it does not exist. The default is the top.
                              maxLength: 512
                              pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$"
                              type: string
                            encryptionSecret:
                              description: A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot keygen. The data is encrypted with it. The default is no encryption.
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            s3:
                              description: The bucket for backups.
                              properties:
                                bucket:
                                  description: The name of the bucket. It must exist.
                                  maxLength: 63
                                  pattern: "^[a-z0-9][a-z0-9.-]*[a-z0-9]$"
                                  type: string
                                caSecret:
                                  description: "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA."
                                  maxLength: 253
                                  pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                  type: string
                                credentialsSecret:
                                  description: "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed with a workload identity."
                                  maxLength: 253
                                  pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                  type: string
                                endpoint:
                                  description: "The URL of the service if it is not Amazon's, for example https://minio.storage:9000."
                                  maxLength: 253
                                  pattern: "^https?://[^/]+$"
                                  type: string
                                region:
                                  description: "The region of the bucket, for example eu-central-1."
                                  maxLength: 63
                                  type: string
                                serviceAccountName:
                                  description: "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles for service accounts."
                                  maxLength: 253
                                  pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                                  type: string
                              required:
                                - bucket
                              type: object
                          type: object
                          x-kubernetes-validations:
                            - message: set either claimName or s3
                              rule: has(self.claimName) != has(self.s3)
                        time:
                          description: "The time to restore (RFC 3339), for example 2026-01-31T10:41:00Z. Without time and revision, the cluster starts from the latest restorable point."
                          maxLength: 40
                          pattern: "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])[T ]([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9]([.][0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$"
                          type: string
                      required:
                        - source
                      type: object
                      x-kubernetes-validations:
                        - message: "set time or revision, not both"
                          rule: '!has(self.time) || !has(self.revision)'
                    follow:
                      description: "Copies a running etcd, and rejects writes until the cut-over."
                      properties:
                        ca:
                          description: "The CA certificates that verify etcd, as PEM. They must also verify this cluster. Without them, etcd and its clients use no TLS."
                          properties:
                            key:
                              description: The key in the Secret.
                              maxLength: 253
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            name:
                              description: "The Secret, in the same namespace."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - key
                            - name
                          type: object
                        cert:
                          description: "A client certificate for etcd, as PEM."
                          properties:
                            key:
                              description: The key in the Secret.
                              maxLength: 253
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            name:
                              description: "The Secret, in the same namespace."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - key
                            - name
                          type: object
                        hostSuffix:
                          description: "How the host names in etcd's certificate end: with the Service, the Namespace, Svc, or the ClusterDomain. The default is ClusterDomain with TLS, and Svc without."
                          enum:
                            - ClusterDomain
                            - Namespace
                            - Service
                            - Svc
                          type: string
                        key:
                          description: "The private key of cert, as PEM."
                          properties:
                            key:
                              description: The key in the Secret.
                              maxLength: 253
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            name:
                              description: "The Secret, in the same namespace."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - key
                            - name
                          type: object
                        password:
                          description: The password of etcd's user root.
                          properties:
                            key:
                              description: The key in the Secret.
                              maxLength: 253
                              pattern: "^[-._a-zA-Z0-9]+$"
                              type: string
                            name:
                              description: "The Secret, in the same namespace."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - key
                            - name
                          type: object
                        port:
                          default: 2379
                          description: The client port of etcd's Services.
                          maximum: 65535.0
                          minimum: 1.0
                          type: integer
                        services:
                          description: The Services that clients use. The first needs a cluster IP. The cut-over points them at this cluster.
                          items:
                            maxLength: 63
                            type: string
                          maxItems: 10
                          minItems: 1
                          type: array
                          x-kubernetes-validations:
                            - message: services are names without a namespace or port
                              rule: "self.all(s, s.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'))"
                        statefulSet:
                          description: "The StatefulSet with all members of etcd, in the same namespace."
                          maxLength: 52
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                      required:
                        - services
                        - statefulSet
                      type: object
                      x-kubernetes-validations:
                        - message: "cert and key need each other, and ca"
                          rule: has(self.cert) == has(self.key) && (!has(self.cert) || has(self.ca))
                    restore:
                      description: Starts from a backup instead of an empty store.
                      properties:
                        claimName:
                          description: "The claim of the volume with the backup, in the same namespace."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        encryptionSecret:
                          description: A Secret in the same namespace whose entry keys is a key file from paxoskv snapshot keygen. The data is encrypted with it. The default is no encryption.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        path:
                          description: "The path of the backup on the volume or in the bucket, as in status.file of the backup."
                          maxLength: 1024
                          pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$"
                          type: string
                        s3:
                          description: The bucket with the backup.
                          properties:
                            bucket:
                              description: The name of the bucket. It must exist.
                              maxLength: 63
                              pattern: "^[a-z0-9][a-z0-9.-]*[a-z0-9]$"
                              type: string
                            caSecret:
                              description: "A Secret whose key ca.crt has the CA certificates of the service, if it has a private CA."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            credentialsSecret:
                              description: "A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, in the same namespace. Not needed with a workload identity."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                            endpoint:
                              description: "The URL of the service if it is not Amazon's, for example https://minio.storage:9000."
                              maxLength: 253
                              pattern: "^https?://[^/]+$"
                              type: string
                            region:
                              description: "The region of the bucket, for example eu-central-1."
                              maxLength: 63
                              type: string
                            serviceAccountName:
                              description: "The service account of the pod that accesses the bucket, for a workload identity such as IAM roles for service accounts."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                              type: string
                          required:
                            - bucket
                          type: object
                      required:
                        - path
                      type: object
                      x-kubernetes-validations:
                        - message: set either claimName or s3
                          rule: has(self.claimName) != has(self.s3)
                  type: object
                  x-kubernetes-validations:
                    - message: "set restore or archive, not both"
                      rule: '!has(self.restore) || !has(self.archive)'
                    - message: follow excludes restore and archive
                      rule: '!has(self.follow) || (!has(self.restore) && !has(self.archive))'
                classes:
                  description: "All classes of requests, with their weights and rate limits. The operator removes other classes. Without this field, it changes none. A change restarts no member."
                  items:
                    properties:
                      maxBytesPerSecond:
                        description: "The limit on each member, for example 10Mi."
                        maxLength: 32
                        pattern: "^[1-9][0-9]*([.][0-9]+)?(k|M|G|Ki|Mi|Gi)?$"
                        type: string
                      maxRequestsPerSecond:
                        description: The limit on each member.
                        minimum: 1.0
                        type: integer
                      name:
                        description: "The name of the class, which is also its label in metrics."
                        maxLength: 63
                        pattern: "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$"
                        type: string
                        x-kubernetes-validations:
                          - message: "metrics use this name for requests without a class: use another one"
                            rule: "!(self in ['default', 'reserved'])"
                      prefixes:
                        description: Matches only the keys with one of these prefixes.
                        items:
                          type: string
                        maxItems: 16
                        type: array
                      roles:
                        description: Matches the users with one of these roles.
                        items:
                          type: string
                        maxItems: 16
                        type: array
                      users:
                        description: "Matches these users. Without users and roles, the class matches every client."
                        items:
                          type: string
                        maxItems: 16
                        type: array
                      weight:
                        default: 10
                        description: The share under overload. Each client without a class has the default weight.
                        maximum: 1000.0
                        minimum: 1.0
                        type: integer
                    required:
                      - name
                    type: object
                    x-kubernetes-validations:
                      - message: "a class needs a user, a role or a prefix"
                        rule: (has(self.users) && size(self.users) > 0) || (has(self.roles) && size(self.roles) > 0) || (has(self.prefixes) && size(self.prefixes) > 0)
                  maxItems: 100
                  type: array
                  x-kubernetes-validations:
                    - message: two classes have the same name
                      rule: "self.all(a, self.exists_one(b, a.name == b.name))"
                commonMetadata:
                  description: "Labels and annotations of all pods, jobs, claims and other objects of the cluster. A change restarts the members one at a time."
                  properties:
                    annotations:
                      additionalProperties:
                        type: string
                      description: More annotations.
                      maxProperties: 100
                      type: object
                      x-kubernetes-validations:
                        - message: keys are names such as team or example.org/team
                          rule: "self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))"
                        - message: annotations below paxoskv.dev/ are reserved
                          rule: "self.all(k, !k.startsWith('paxoskv.dev/'))"
                    labels:
                      additionalProperties:
                        pattern: "^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$"
                        type: string
                      description: More labels. They are not part of any selector.
                      maxProperties: 100
                      type: object
                      x-kubernetes-validations:
                        - message: keys are names such as team or example.org/team
                          rule: "self.all(k, k.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))"
                        - message: "labels below paxoskv.dev/ are reserved, and so are name, instance, component and managed-by below app.kubernetes.io/"
                          rule: "self.all(k, !k.matches('^(paxoskv[.]dev/.*|app[.]kubernetes[.]io/(name|instance|component|managed-by))$'))"
                  type: object
                config:
                  additionalProperties:
                    type: string
                  description: "Settings of the members, with the names in the configuration reference without the prefix paxoskv., for example protocol.tick. Settings that the operator manages are rejected. The condition SpecAccepted names unknown keys."
                  maxProperties: 100
                  type: object
                  x-kubernetes-validations:
                    - message: config keys are setting names such as request-timeout or protocol.tick
                      rule: "self.all(k, k.matches('^[a-z][a-z0-9]*([.-][a-z0-9]+)*$'))"
                    - message: "config must not set what the operator decides: id, index, addr, peers, cluster-file, data, name, peer-addr, http-addr, grpc-addr, listen, cluster.mode, cluster.seeds, engine"
                      rule: "self.all(k, !(k in ['id', 'index', 'addr', 'peers', 'cluster-file', 'data', 'name', 'peer-addr', 'http-addr', 'grpc-addr', 'listen', 'cluster.mode', 'cluster.seeds', 'engine']))"
                    - message: "config must not set tls: use spec.tls"
                      rule: "self.all(k, !k.startsWith('tls.'))"
                cutover:
                  description: "A request to stop the etcd of bootstrap.follow, and to take over its Services. Removing it aborts the cut-over until etcd is retired."
                  properties:
                    assumeClientsWork:
                      description: "Cut over although a member seems to reject etcd's clients, or has lower request limits than they have used, or although etcd's v2 API is in use or cannot be asked. Its keys are then left behind. If the clients do fail, they can write to neither store."
                      type: boolean
                    assumeFenced:
                      description: "Go live although no job watched the fence until etcd stopped. If somebody disarmed its alarm, its last writes are lost."
                      type: boolean
                    clusterId:
                      description: "The value of status.clusterId, so that a resource that is created again does not cut over by itself."
                      maxLength: 16
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    dryRun:
                      description: Only compare and check. This changes nothing in etcd.
                      type: boolean
                    maxPause:
                      description: Abort if fencing etcd and copying the rest take longer. The default is 3s.
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                    metricsPort:
                      description: "The port at which etcd's pods serve metrics without TLS, if the client port has none."
                      maximum: 65535.0
                      minimum: 1.0
                      type: integer
                  required:
                    - clusterId
                  type: object
                hibernate:
                  default: false
                  description: Stops all members and keeps their volumes. Set it to false to start them again.
                  type: boolean
                image:
                  description: The image of the members.
                  properties:
                    digest:
                      description: The digest of the image. It replaces the tag.
                      pattern: "^sha256:[0-9a-f]{64}$"
                      type: string
                    pullPolicy:
                      description: When a node pulls the image.
                      enum:
                        - Always
                        - IfNotPresent
                        - Never
                      type: string
                    pullSecrets:
                      description: Names of Secrets with the credentials of the registry.
                      items:
                        type: string
                      type: array
                    repository:
                      description: "The repository, without a tag. The default is a setting of the operator."
                      maxLength: 255
                      minLength: 1
                      type: string
                    variant:
                      description: "The build of PaxosKV for members, jobs and the archiver. The default is JVM. Native adds -native to the tag."
                      enum:
                        - JVM
                        - Native
                      type: string
                  type: object
                jvmOptions:
                  description: "Options of the Java virtual machine of each member, for example -Xmx2g. By default, the heap is half of the memory limit."
                  items:
                    type: string
                  maxItems: 50
                  type: array
                leaderZones:
                  description: "The zones in which the leader should run, the best first. Other members lead if none there can. A change restarts no member."
                  items:
                    type: string
                  maxItems: 20
                  type: array
                monitoring:
                  description: Metrics for the Prometheus operator.
                  properties:
                    interval:
                      default: 30s
                      description: "How often Prometheus scrapes the members, for example 30s."
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                    labels:
                      additionalProperties:
                        type: string
                      description: "Labels of the ServiceMonitor, by which a Prometheus selects it."
                      type: object
                    serviceMonitor:
                      default: false
                      description: Whether the operator creates a ServiceMonitor. This needs the Prometheus operator.
                      type: boolean
                  type: object
                networkPolicy:
                  description: The network policy. Only members can connect to the peer port.
                  properties:
                    clients:
                      description: "The pods of this namespace that may connect to the client ports. Without clients and from, every pod may."
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                type: array
                            type: object
                          type: array
                        matchLabels:
                          additionalProperties:
                            type: string
                          type: object
                      type: object
                    egress:
                      description: "Outgoing connections. Without this field, the operator neither allows nor limits them."
                      properties:
                        enabled:
                          default: true
                          description: "Lets the members, the archiver and the jobs reach DNS and the members, and nothing else unless a rule or another policy allows it."
                          type: boolean
                        rules:
                          description: "More destinations, as in the field egress of a NetworkPolicy: buckets, or issuers of tokens."
                          items:
                            properties:
                              ports:
                                items:
                                  properties:
                                    endPort:
                                      type: integer
                                    port:
                                      anyOf:
                                        - type: integer
                                        - type: string
                                      x-kubernetes-int-or-string: true
                                    protocol:
                                      type: string
                                  type: object
                                type: array
                              to:
                                items:
                                  properties:
                                    ipBlock:
                                      properties:
                                        cidr:
                                          type: string
                                        except:
                                          items:
                                            type: string
                                          type: array
                                      type: object
                                    namespaceSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                    podSelector:
                                      properties:
                                        matchExpressions:
                                          items:
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                items:
                                                  type: string
                                                type: array
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          type: object
                                      type: object
                                  type: object
                                type: array
                            type: object
                          maxItems: 100
                          type: array
                      type: object
                    enabled:
                      default: true
                      description: Whether the operator creates a network policy. false deletes it.
                      type: boolean
                    from:
                      description: "More clients, as in the field from of a NetworkPolicy: pods of other namespaces, or address ranges."
                      items:
                        properties:
                          ipBlock:
                            properties:
                              cidr:
                                type: string
                              except:
                                items:
                                  type: string
                                type: array
                            type: object
                          namespaceSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    values:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          podSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    values:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                        type: object
                      maxItems: 100
                      type: array
                  type: object
                podDisruptionBudget:
                  description: The disruption budget. Kubernetes evicts at most one member at a time.
                  properties:
                    enabled:
                      default: true
                      description: Whether the operator creates it. false deletes it.
                      type: boolean
                  type: object
                podTemplate:
                  description: Additions to the pods of the members.
                  properties:
                    affinity:
                      description: "Where the pods may run. By default, the members of a cluster prefer different nodes."
                      properties:
                        nodeAffinity:
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              items:
                                properties:
                                  preference:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchFields:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                    type: object
                                  weight:
                                    type: integer
                                type: object
                              type: array
                            requiredDuringSchedulingIgnoredDuringExecution:
                              properties:
                                nodeSelectorTerms:
                                  items:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchFields:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                    type: object
                                  type: array
                              type: object
                          type: object
                        podAffinity:
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              items:
                                properties:
                                  podAffinityTerm:
                                    properties:
                                      labelSelector:
                                        properties:
                                          matchExpressions:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        properties:
                                          matchExpressions:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        type: string
                                    type: object
                                  weight:
                                    type: integer
                                type: object
                              type: array
                            requiredDuringSchedulingIgnoredDuringExecution:
                              items:
                                properties:
                                  labelSelector:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchLabels:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                  matchLabelKeys:
                                    items:
                                      type: string
                                    type: array
                                  mismatchLabelKeys:
                                    items:
                                      type: string
                                    type: array
                                  namespaceSelector:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchLabels:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                  namespaces:
                                    items:
                                      type: string
                                    type: array
                                  topologyKey:
                                    type: string
                                type: object
                              type: array
                          type: object
                        podAntiAffinity:
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              items:
                                properties:
                                  podAffinityTerm:
                                    properties:
                                      labelSelector:
                                        properties:
                                          matchExpressions:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        properties:
                                          matchExpressions:
                                            items:
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  items:
                                                    type: string
                                                  type: array
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            type: object
                                        type: object
                                      namespaces:
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        type: string
                                    type: object
                                  weight:
                                    type: integer
                                type: object
                              type: array
                            requiredDuringSchedulingIgnoredDuringExecution:
                              items:
                                properties:
                                  labelSelector:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchLabels:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                  matchLabelKeys:
                                    items:
                                      type: string
                                    type: array
                                  mismatchLabelKeys:
                                    items:
                                      type: string
                                    type: array
                                  namespaceSelector:
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              type: array
                                          type: object
                                        type: array
                                      matchLabels:
                                        additionalProperties:
                                          type: string
                                        type: object
                                    type: object
                                  namespaces:
                                    items:
                                      type: string
                                    type: array
                                  topologyKey:
                                    type: string
                                type: object
                              type: array
                          type: object
                      type: object
                    annotations:
                      additionalProperties:
                        type: string
                      description: Annotations of the pods.
                      maxProperties: 100
                      type: object
                      x-kubernetes-validations:
                        - message: annotations below paxoskv.dev/ are reserved
                          rule: "self.all(k, !k.startsWith('paxoskv.dev/'))"
                    containerSecurityContext:
                      description: The security context of the members' containers. Fields that you leave out keep the strictest value.
                      properties:
                        allowPrivilegeEscalation:
                          type: boolean
                        appArmorProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        capabilities:
                          properties:
                            add:
                              items:
                                type: string
                              type: array
                            drop:
                              items:
                                type: string
                              type: array
                          type: object
                        privileged:
                          type: boolean
                        procMount:
                          type: string
                        readOnlyRootFilesystem:
                          type: boolean
                        runAsGroup:
                          type: integer
                        runAsNonRoot:
                          type: boolean
                        runAsUser:
                          type: integer
                        seLinuxOptions:
                          properties:
                            level:
                              type: string
                            role:
                              type: string
                            type:
                              type: string
                            user:
                              type: string
                          type: object
                        seccompProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        windowsOptions:
                          properties:
                            gmsaCredentialSpec:
                              type: string
                            gmsaCredentialSpecName:
                              type: string
                            hostProcess:
                              type: boolean
                            runAsUserName:
                              type: string
                          type: object
                      type: object
                    env:
                      description: Environment variables of the members. Names that start with PAXOSKV_ are reserved.
                      items:
                        properties:
                          name:
                            type: string
                          value:
                            type: string
                          valueFrom:
                            properties:
                              configMapKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                type: object
                              fileKeyRef:
                                properties:
                                  key:
                                    type: string
                                  optional:
                                    type: boolean
                                  path:
                                    type: string
                                  volumeName:
                                    type: string
                                type: object
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                      - type: integer
                                      - type: string
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                type: object
                              secretKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    type: string
                                  optional:
                                    type: boolean
                                type: object
                            type: object
                        type: object
                      maxItems: 100
                      type: array
                      x-kubernetes-validations:
                        - message: "variables that start with PAXOSKV_ are reserved: use config and jvmOptions"
                          rule: "self.all(e, !e.name.startsWith('PAXOSKV_'))"
                    initContainers:
                      description: "Containers that run before the member starts, as in a pod's initContainers."
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      maxItems: 10
                      type: array
                    labels:
                      additionalProperties:
                        type: string
                      description: Labels of the pods.
                      maxProperties: 100
                      type: object
                      x-kubernetes-validations:
                        - message: labels below paxoskv.dev/ and app.kubernetes.io/ are reserved
                          rule: "self.all(k, !k.startsWith('paxoskv.dev/') && !k.startsWith('app.kubernetes.io/'))"
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: Labels that a Kubernetes node needs to run the pods.
                      type: object
                    priorityClassName:
                      description: The priority class of the pods.
                      type: string
                    probes:
                      description: The probes of the members.
                      properties:
                        liveness:
                          description: When a member that does not respond is restarted. The default is after a minute.
                          properties:
                            failureThreshold:
                              description: How many attempts in a row must fail.
                              minimum: 1.0
                              type: integer
                            periodSeconds:
                              description: Seconds between two attempts.
                              minimum: 1.0
                              type: integer
                            timeoutSeconds:
                              description: The timeout of an attempt in seconds.
                              minimum: 1.0
                              type: integer
                          type: object
                        readiness:
                          description: When a member gets no more connections. The default is after 4 to 6 seconds.
                          properties:
                            failureThreshold:
                              description: How many attempts in a row must fail.
                              minimum: 1.0
                              type: integer
                            periodSeconds:
                              description: Seconds between two attempts.
                              minimum: 1.0
                              type: integer
                            timeoutSeconds:
                              description: The timeout of an attempt in seconds.
                              minimum: 1.0
                              type: integer
                          type: object
                        startup:
                          description: How long a member may take to start. The default is 10 minutes.
                          properties:
                            failureThreshold:
                              description: How many attempts in a row must fail.
                              minimum: 1.0
                              type: integer
                            periodSeconds:
                              description: Seconds between two attempts.
                              minimum: 1.0
                              type: integer
                            timeoutSeconds:
                              description: The timeout of an attempt in seconds.
                              minimum: 1.0
                              type: integer
                          type: object
                      type: object
                    securityContext:
                      description: "The security context of the pods. By default, they run as user and group 10001. On OpenShift, the namespace decides. Other fields do not remove this default."
                      properties:
                        appArmorProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        fsGroup:
                          type: integer
                        fsGroupChangePolicy:
                          type: string
                        runAsGroup:
                          type: integer
                        runAsNonRoot:
                          type: boolean
                        runAsUser:
                          type: integer
                        seLinuxChangePolicy:
                          type: string
                        seLinuxOptions:
                          properties:
                            level:
                              type: string
                            role:
                              type: string
                            type:
                              type: string
                            user:
                              type: string
                          type: object
                        seccompProfile:
                          properties:
                            localhostProfile:
                              type: string
                            type:
                              type: string
                          type: object
                        supplementalGroups:
                          items:
                            type: integer
                          type: array
                        supplementalGroupsPolicy:
                          type: string
                        sysctls:
                          items:
                            properties:
                              name:
                                type: string
                              value:
                                type: string
                            type: object
                          type: array
                        windowsOptions:
                          properties:
                            gmsaCredentialSpec:
                              type: string
                            gmsaCredentialSpecName:
                              type: string
                            hostProcess:
                              type: boolean
                            runAsUserName:
                              type: string
                          type: object
                      type: object
                    serviceAccountName:
                      description: "The service account of the pods. By default, the operator creates one without permissions."
                      type: string
                    sidecars:
                      description: "Containers that run beside the member, as in a pod's containers. The names paxoskv and data are reserved."
                      items:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      maxItems: 10
                      type: array
                    terminationGracePeriodSeconds:
                      description: How many seconds a member has to shut down. The default is 60.
                      minimum: 5.0
                      type: integer
                    tolerations:
                      description: Taints that the pods tolerate.
                      items:
                        properties:
                          effect:
                            type: string
                          key:
                            type: string
                          operator:
                            type: string
                          tolerationSeconds:
                            type: integer
                          value:
                            type: string
                        type: object
                      type: array
                    topologySpreadConstraints:
                      description: "How the pods are spread over zones and nodes. By default, they prefer different zones."
                      items:
                        properties:
                          labelSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    values:
                                      items:
                                        type: string
                                      type: array
                                  type: object
                                type: array
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                            type: object
                          matchLabelKeys:
                            items:
                              type: string
                            type: array
                          maxSkew:
                            type: integer
                          minDomains:
                            type: integer
                          nodeAffinityPolicy:
                            type: string
                          nodeTaintsPolicy:
                            type: string
                          topologyKey:
                            type: string
                          whenUnsatisfiable:
                            type: string
                        type: object
                      type: array
                    volumes:
                      description: "ConfigMaps and Secrets to mount into the members, read-only."
                      items:
                        properties:
                          configMap:
                            description: The name of the ConfigMap.
                            type: string
                          mountPath:
                            description: The absolute path of the mount in the pod.
                            maxLength: 1024
                            type: string
                            x-kubernetes-validations:
                              - message: "mountPath must be absolute, without ':', and outside of /var/lib/paxoskv"
                                rule: "self.matches('^/[^:]+$') && !(self == '/var/lib/paxoskv' || self.startsWith('/var/lib/paxoskv/'))"
                          name:
                            description: The name of the volume in the pod.
                            maxLength: 52
                            pattern: "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$"
                            type: string
                            x-kubernetes-validations:
                              - message: "the volumes data, tmp, tls and root-tls are reserved"
                                rule: "!(self in ['data', 'tmp', 'tls', 'root-tls'])"
                          secret:
                            description: The name of the Secret.
                            type: string
                        required:
                          - mountPath
                          - name
                        type: object
                        x-kubernetes-validations:
                          - message: a mounted volume is either a configMap or a secret
                            rule: has(self.configMap) != has(self.secret)
                      maxItems: 20
                      type: array
                  type: object
                recovery:
                  description: A request to continue with the data of one member after a majority of the volumes was lost permanently. Writes that this member had not received are lost. The operator removes the request when it is complete or does not apply.
                  properties:
                    acknowledgeDataLoss:
                      description: The clusterId in the status. It confirms that the latest writes may be lost.
                      pattern: "^[0-9a-f]{16}$"
                      type: string
                    configEpoch:
                      description: The configEpoch in the status.
                      pattern: "^[0-9]{1,18}$"
                      type: string
                    deleteOtherVolumes:
                      description: "Deletes the volumes of the other members, except excluded ones, so that new members can join. Set it when the survivor serves clients: until then, the operator removes it."
                      type: boolean
                    requestedAt:
                      description: The time of the request (RFC 3339). A request expires after 15 minutes.
                      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                      type: string
                    survivor:
                      description: "The pod of the member whose data to use. By default, the operator uses the volume with the most data. Required if the members have diverged."
                      pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?-[0-9]$"
                      type: string
                  required:
                    - acknowledgeDataLoss
                    - configEpoch
                    - requestedAt
                  type: object
                replacement:
                  description: When the operator replaces members whose volume is unreachable.
                  properties:
                    after:
                      default: 30m
                      description: "How long the Kubernetes node must be gone before the operator replaces its member, for example 30m."
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                    policy:
                      default: Manual
                      description: Auto replaces a member whose volume is bound to a node that no longer exists. Manual waits for the annotation paxoskv.dev/replace with the id of the member.
                      enum:
                        - Auto
                        - Manual
                      type: string
                  type: object
                replicas:
                  default: 3
                  description: "The number of members: 1, 3, 5, 7 or 9. A cluster with 3 members tolerates one failure, a cluster with 5 members two. You can change it at any time, also with kubectl scale."
                  maximum: 9.0
                  minimum: 1.0
                  type: integer
                  x-kubernetes-validations:
                    - message: "replicas must be odd: an even number tolerates no more failures than the odd one below it"
                      rule: self % 2 == 1
                resources:
                  description: "CPU and memory of a member. The default requests a quarter of a CPU and 512 MiB, with a limit of 1.5 GiB and a heap of 512 MiB."
                  properties:
                    claims:
                      items:
                        properties:
                          name:
                            type: string
                          request:
                            type: string
                        type: object
                      type: array
                    limits:
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                      type: object
                    requests:
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                      type: object
                  type: object
                restartedAt:
                  description: Set this to the current time (RFC 3339) to restart all members one at a time.
                  pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[+-][0-9]{2}:[0-9]{2})$"
                  type: string
                service:
                  description: The Service that clients use.
                  properties:
                    annotations:
                      additionalProperties:
                        type: string
                      description: "Annotations of the Service, for example for a load balancer."
                      type: object
                    loadBalancerClass:
                      description: The class of the load balancer when type is LoadBalancer. You cannot change it later.
                      maxLength: 253
                      type: string
                    loadBalancerSourceRanges:
                      description: The address ranges (CIDR) that the load balancer accepts clients from.
                      items:
                        type: string
                      maxItems: 100
                      type: array
                    type:
                      default: ClusterIP
                      description: The type of the Service.
                      enum:
                        - ClusterIP
                        - LoadBalancer
                        - NodePort
                      type: string
                  type: object
                spread:
                  description: "Hosts or Zones allows at most one member on each node or in each zone; other pods stay pending. By default, members only prefer different ones. A change restarts the members."
                  enum:
                    - Hosts
                    - Preferred
                    - Zones
                  type: string
                storage:
                  description: The volume of each member.
                  properties:
                    deletionPolicy:
                      default: Retain
                      description: "What happens to volume claims when the cluster is deleted or scaled down: Retain keeps them, Delete deletes them. When the cluster is deleted, this also applies to its CA, certificates and generated password."
                      enum:
                        - Delete
                        - Retain
                      type: string
                    size:
                      description: "The size of the volume, for example 20Gi. You can increase it if the storage class supports this. A smaller size takes back an incomplete growth, and applies to new volumes."
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                        - message: "size must be a quantity of at least 256Mi, for example 20Gi"
                          rule: isQuantity(self) && quantity(self).compareTo(quantity('256Mi')) >= 0
                    storageClassName:
                      description: "The storage class. The default is that of the Kubernetes cluster. If you name another one, the operator replaces one member at a time and deletes its old claim. That needs three members or more, and with the deletionPolicy Retain, volumes whose reclaim policy is Retain."
                      maxLength: 253
                      type: string
                  required:
                    - size
                  type: object
                  x-kubernetes-validations:
                    - message: "storageClassName must be a name of lowercase letters, digits, hyphens and dots"
                      rule: "!has(self.storageClassName) || (has(oldSelf.storageClassName) && self.storageClassName == oldSelf.storageClassName) || self.storageClassName.matches('^([a-z0-9]+((-+|[.])[a-z0-9]+)*)?$')"
                tls:
                  description: Encryption of all connections.
                  properties:
                    allowPlaintext:
                      description: Also accept connections without TLS. Set this to true while clients of a running cluster change to TLS.
                      type: boolean
                    clientCaSecret:
                      description: "A Secret whose key ca.crt has more CA certificates that verify clients, as PEM."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    clientCertAuth:
                      description: "Require a client certificate, even with a password or token."
                      type: boolean
                    clusterDomain:
                      description: "The DNS domain of Kubernetes, for the full names in certificates. The default is cluster.local."
                      maxLength: 128
                      pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                      type: string
                    crlSecret:
                      description: "A Secret whose key ca.crl has certificate revocation lists, as PEM."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    hosts:
                      description: "More host names and IP addresses that clients use, for example of a load balancer. The operator adds them to the certificates that it requests."
                      items:
                        maxLength: 253
                        type: string
                      maxItems: 50
                      type: array
                      x-kubernetes-validations:
                        - message: "tls.hosts are host names or IP addresses, without a scheme or port"
                          rule: "self.all(h, h.matches('^([A-Za-z0-9*][A-Za-z0-9.-]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)$'))"
                    issuerRef:
                      description: The issuer when mode is CertManager.
                      properties:
                        group:
                          description: The API group of the issuer. The default is cert-manager.io.
                          maxLength: 253
                          type: string
                        kind:
                          description: "Issuer (the default) or ClusterIssuer, or the kind of an external issuer."
                          maxLength: 63
                          type: string
                        name:
                          description: The name of the issuer.
                          maxLength: 253
                          type: string
                      required:
                        - name
                      type: object
                    mode:
                      description: "Where certificates come from: SelfManaged (an authority that the operator creates for this cluster), CertManager, Secret (your own), or Disabled. The default is SelfManaged for new clusters. Clusters that were created without TLS stay without it until you set a mode."
                      enum:
                        - CertManager
                        - Disabled
                        - Secret
                        - SelfManaged
                      type: string
                    request:
                      description: The certificate to request when mode is CertManager.
                      properties:
                        commonName:
                          description: "The common name. By default, there is none."
                          maxLength: 64
                          type: string
                        keyAlgorithm:
                          description: "ECDSA (P-256, the default) or RSA (2048 bits)."
                          enum:
                            - ECDSA
                            - RSA
                          type: string
                        shortNames:
                          description: "Whether to request localhost, 127.0.0.1, NAME and NAME.NAMESPACE. The default is true."
                          type: boolean
                      type: object
                    secretName:
                      description: "The Secret with your certificate when mode is Secret. It needs the keys tls.crt, tls.key and ca.crt."
                      maxLength: 253
                      pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                      type: string
                    trustIssuerForClients:
                      description: Whether the issuer of the members' certificate also verifies clients. Then all its users can log in as root. The default is false for new clusters and with clientCaSecret. Otherwise a cluster keeps its setting.
                      type: boolean
                  type: object
                  x-kubernetes-validations:
                    - message: tls.secretName is required when tls.mode is Secret
                      rule: '!has(self.mode) || self.mode != ''Secret'' || has(self.secretName)'
                    - message: tls.issuerRef is required when tls.mode is CertManager
                      rule: '!has(self.mode) || self.mode != ''CertManager'' || has(self.issuerRef)'
                    - message: "tls.clientCertAuth needs TLS for all clients: set tls.allowPlaintext to false, and enable TLS"
                      rule: '!has(self.clientCertAuth) || !self.clientCertAuth || ((!has(self.allowPlaintext) || !self.allowPlaintext) && (!has(self.mode) || self.mode != ''Disabled''))'
                updateStrategy:
                  description: How the operator restarts members after a change of their pods.
                  properties:
                    readyTimeout:
                      default: 10m
                      description: "How long a restarted member may take to become ready, for example 10m. After this time, the rollout stops. A problem that lasts this long sets the condition Stalled."
                      pattern: "^[1-9][0-9]{0,4}[smhd]$"
                      type: string
                    type:
                      default: LeaderLast
                      description: "LeaderLast restarts one follower at a time, and the leader last. With Manual, you delete the pods yourself, and the operator only restarts pods that are not ready."
                      enum:
                        - LeaderLast
                        - Manual
                      type: string
                  type: object
                version:
                  description: "The version of PaxosKV, which is also the tag of the image: MAJOR.MINOR.PATCH. Upgrade by one minor version at a time."
                  maxLength: 63
                  pattern: "^[0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?$"
                  type: string
              required:
                - storage
                - version
              type: object
              x-kubernetes-validations:
                - message: bootstrap cannot be changed
                  rule: has(self.bootstrap) == has(oldSelf.bootstrap) && (!has(self.bootstrap) || self.bootstrap == oldSelf.bootstrap)
                - message: "auth needs TLS, because passwords and certificates are not safe without it"
                  rule: '!has(self.auth) || !has(self.tls) || !has(self.tls.mode) || self.tls.mode != ''Disabled'''
                - message: "a LoadBalancer or NodePort needs TLS, because every client could change the members without it: set tls.allowPlaintext for clients that do not support TLS"
                  rule: '!has(self.service) || !has(self.service.type) || self.service.type == ''ClusterIP'' || !has(self.tls) || !has(self.tls.mode) || self.tls.mode != ''Disabled'''
                - message: cutover needs bootstrap.follow
                  rule: '!has(self.cutover) || (has(self.bootstrap) && has(self.bootstrap.follow))'
                - message: "bootstrap.follow needs TLS for the operator's login: set tls.allowPlaintext for clients without TLS"
                  rule: '!has(self.bootstrap) || !has(self.bootstrap.follow) || !has(self.tls) || !has(self.tls.mode) || self.tls.mode != ''Disabled'''
                - message: "etcd gets a client certificate: set tls.clientCertAuth to say whether its copy requires one"
                  rule: '!has(self.bootstrap) || !has(self.bootstrap.follow) || !has(self.bootstrap.follow.cert) || (has(self.tls) && has(self.tls.clientCertAuth))'
                - message: "the copy of an etcd without logins has none either: set networkPolicy to say who may connect"
                  rule: '!has(self.bootstrap) || !has(self.bootstrap.follow) || has(self.bootstrap.follow.cert) || has(self.bootstrap.follow.password) || has(self.networkPolicy)'
            status:
              default:
                observedGeneration: -1
              properties:
                archive:
                  description: "What the archive can restore, as the archiver last reported it."
                  properties:
                    clusterId:
                      description: The id of the archived cluster.
                      type: string
                    earliestTime:
                      description: The earliest restorable time.
                      type: string
                    gaps:
                      description: How many periods between these times cannot be restored.
                      type: integer
                    latestTime:
                      description: The latest restorable time. The operator updates it about once a minute.
                      type: string
                    location:
                      description: "Where the archive is: s3://BUCKET/DIRECTORY, or CLAIM:DIRECTORY."
                      type: string
                    sizeBytes:
                      description: The size of the archive.
                      type: integer
                  type: object
                clusterId:
                  description: "The id of the cluster, 16 hex digits. It changes with a recovery or restore."
                  type: string
                conditions:
                  description: "Available, Ready, Progressing, Degraded, FaultTolerant, Encrypted, Paused and SpecAccepted. Monitored, Archived, TakenOver, LeaderZonesApplied and ClassesApplied if the spec requests them, and UsersApplied if the operator manages users."
                  items:
                    properties:
                      lastTransitionTime:
                        type: string
                      message:
                        type: string
                      observedGeneration:
                        type: integer
                      reason:
                        type: string
                      status:
                        type: string
                      type:
                        type: string
                    type: object
                  type: array
                configEpoch:
                  description: The epoch of the configuration. It increases by one with each change of the members.
                  type: string
                follow:
                  description: The takeover of the etcd in spec.bootstrap.follow.
                  properties:
                    comparedRevision:
                      description: The revision at which the stores were last found equal.
                      type: string
                    complete:
                      description: Whether the cut-over is complete. The condition TakenOver names the current step.
                      type: boolean
                    guarded:
                      description: Whether the operator also retires an etcd that is installed again under the same names. The annotation paxoskv.dev/release-etcd ends that.
                      type: boolean
                    lagMillis:
                      description: How far the copy was behind etcd at the follower's last report. It is missing while no follower reports.
                      type: integer
                    obstacles:
                      description: What prevents a cut-over.
                      items:
                        type: string
                      type: array
                    warnings:
                      description: What you should know before you request a cut-over.
                      items:
                        type: string
                      type: array
                  type: object
                leader:
                  description: The pod of the leader.
                  type: string
                loginByDefault:
                  description: "Whether the operator requires a login with the Secret NAME-app while the spec has no auth. It decides this when it creates the cluster, and after each change of spec.auth."
                  type: boolean
                loginRequired:
                  description: Whether the members required a login when the operator last reached them.
                  type: boolean
                members:
                  description: "The members, and the pods that will become members."
                  items:
                    properties:
                      appliedIndex:
                        description: The last log index that the member has applied.
                        type: string
                      excluded:
                        description: "Why the member is excluded: rolled_back, diverged, files_missing, second_cluster or other_address."
                        type: string
                      memberId:
                        description: "The id of the member, 16 hex digits."
                        type: string
                      name:
                        description: The name of the pod.
                        type: string
                      node:
                        description: "The node on which the pod runs, or ran last."
                        type: string
                      pvcUid:
                        description: The UID of the member's volume claim.
                        type: string
                      ready:
                        description: Whether the member is ready.
                        type: boolean
                      role:
                        description: The role of the member in the configuration.
                        enum:
                          - Leader
                          - Learner
                          - None
                          - Voter
                        type: string
                      version:
                        description: The version that the member runs.
                        type: string
                      zone:
                        description: The zone of that node.
                        type: string
                    type: object
                  type: array
                observedGeneration:
                  description: The generation of the spec that this status refers to.
                  type: integer
                readyReplicas:
                  description: How many members are ready and caught up.
                  type: integer
                recovery:
                  description: The latest recovery.
                  properties:
                    newClusterId:
                      description: The id of the new cluster.
                      type: string
                    oldClusterId:
                      description: The id of the cluster that lost its quorum.
                      type: string
                    phase:
                      description: The phase of the recovery.
                      enum:
                        - Abandoned
                        - Comparing
                        - Completed
                        - Converting
                        - Serving
                      type: string
                    survivor:
                      description: The pod of the member whose data is used.
                      type: string
                  type: object
                replicas:
                  description: How many members are voters.
                  type: integer
                selector:
                  description: "The label selector of the pods, for the scale subresource."
                  type: string
                tls:
                  description: The encryption of connections.
                  properties:
                    accepted:
                      description: Whether all members accept TLS.
                      type: boolean
                    certificateExpiresAt:
                      description: "When the certificate of the members, or a CA in its chain, expires."
                      type: string
                    lastAcceptedSpec:
                      description: "The TLS settings of the last accepted spec. While a spec is rejected, the operator renews certificates with these settings."
                      properties:
                        allowPlaintext:
                          description: Also accept connections without TLS. Set this to true while clients of a running cluster change to TLS.
                          type: boolean
                        clientCaSecret:
                          description: "A Secret whose key ca.crt has more CA certificates that verify clients, as PEM."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        clientCertAuth:
                          description: "Require a client certificate, even with a password or token."
                          type: boolean
                        clusterDomain:
                          description: "The DNS domain of Kubernetes, for the full names in certificates. The default is cluster.local."
                          maxLength: 128
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"
                          type: string
                        crlSecret:
                          description: "A Secret whose key ca.crl has certificate revocation lists, as PEM."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        hosts:
                          description: "More host names and IP addresses that clients use, for example of a load balancer. The operator adds them to the certificates that it requests."
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 50
                          type: array
                        issuerRef:
                          description: The issuer when mode is CertManager.
                          properties:
                            group:
                              description: The API group of the issuer. The default is cert-manager.io.
                              maxLength: 253
                              type: string
                            kind:
                              description: "Issuer (the default) or ClusterIssuer, or the kind of an external issuer."
                              maxLength: 63
                              type: string
                            name:
                              description: The name of the issuer.
                              maxLength: 253
                              type: string
                          required:
                            - name
                          type: object
                        mode:
                          description: "Where certificates come from: SelfManaged (an authority that the operator creates for this cluster), CertManager, Secret (your own), or Disabled. The default is SelfManaged for new clusters. Clusters that were created without TLS stay without it until you set a mode."
                          enum:
                            - CertManager
                            - Disabled
                            - Secret
                            - SelfManaged
                          type: string
                        request:
                          description: The certificate to request when mode is CertManager.
                          properties:
                            commonName:
                              description: "The common name. By default, there is none."
                              maxLength: 64
                              type: string
                            keyAlgorithm:
                              description: "ECDSA (P-256, the default) or RSA (2048 bits)."
                              enum:
                                - ECDSA
                                - RSA
                              type: string
                            shortNames:
                              description: "Whether to request localhost, 127.0.0.1, NAME and NAME.NAMESPACE. The default is true."
                              type: boolean
                          type: object
                        secretName:
                          description: "The Secret with your certificate when mode is Secret. It needs the keys tls.crt, tls.key and ca.crt."
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                        trustIssuerForClients:
                          description: Whether the issuer of the members' certificate also verifies clients. Then all its users can log in as root. The default is false for new clusters and with clientCaSecret. Otherwise a cluster keeps its setting.
                          type: boolean
                      type: object
                    mode:
                      description: Where certificates come from.
                      enum:
                        - CertManager
                        - Disabled
                        - Secret
                        - SelfManaged
                      type: string
                  type: object
                version:
                  description: The oldest version among the members.
                  type: string
              type: object
          required:
            - spec
          type: object
          x-kubernetes-validations:
            - message: "the name must have at most 40 characters: it is part of the names of pods and Services"
              rule: size(self.metadata.name) <= 40
            - message: "the name must start with a letter, and contain only lower-case letters, digits and '-'"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
      served: true
      storage: true
      subresources:
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
        status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: paxoskv-operator
  labels:
    app.kubernetes.io/name: paxoskv-operator
  namespace: paxoskv-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: paxoskv-operator-lease
  labels:
    app.kubernetes.io/name: paxoskv-operator
  namespace: paxoskv-system
rules:
  - apiGroups:
      - coordination.k8s.io
    resources:
      - leases
    verbs:
      - get
      - create
      - update
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxoskv-edit
  labels:
    app.kubernetes.io/name: paxoskv-operator
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters
      - paxoskvbackups
      - paxoskvbackupschedules
    verbs:
      - get
      - list
      - watch
      - create
      - update
      - patch
      - delete
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters/scale
    verbs:
      - get
      - update
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxoskv-operator-clusters
  labels:
    app.kubernetes.io/name: paxoskv-operator
rules:
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters
    verbs:
      - get
      - list
      - watch
      - patch
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters/status
      - paxoskvbackups/status
      - paxoskvbackupschedules/status
    verbs:
      - get
      - patch
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvbackups
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvbackupschedules
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters/finalizers
      - paxoskvbackups/finalizers
    verbs:
      - update
  - apiGroups:
      - apps
    resources:
      - statefulsets
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - apps
    resources:
      - deployments
    verbs:
      - get
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - services
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - serviceaccounts
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - policy
    resources:
      - poddisruptionbudgets
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - networking.k8s.io
    resources:
      - networkpolicies
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - monitoring.coreos.com
    resources:
      - servicemonitors
    verbs:
      - get
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - get
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - get
      - create
      - update
      - delete
  - apiGroups:
      - cert-manager.io
    resources:
      - certificates
    verbs:
      - get
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - persistentvolumeclaims
    verbs:
      - get
      - list
      - watch
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - get
      - list
      - watch
      - delete
  - apiGroups:
      - ""
    resources:
      - pods/eviction
    verbs:
      - create
  - apiGroups:
      - batch
    resources:
      - jobs
    verbs:
      - get
      - list
      - create
      - patch
      - delete
  - apiGroups:
      - batch
    resources:
      - cronjobs
    verbs:
      - get
      - create
      - patch
      - delete
  - apiGroups:
      - ""
    resources:
      - events
    verbs:
      - list
      - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxoskv-operator-nodes
  labels:
    app.kubernetes.io/name: paxoskv-operator
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - list
  - apiGroups:
      - ""
    resources:
      - persistentvolumes
    verbs:
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: paxoskv-view
  labels:
    app.kubernetes.io/name: paxoskv-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
      - paxoskv.dev
    resources:
      - paxoskvclusters
      - paxoskvclusters/status
      - paxoskvbackups
      - paxoskvbackups/status
      - paxoskvbackupschedules
      - paxoskvbackupschedules/status
    verbs:
      - get
      - list
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: paxoskv-operator-lease
  labels:
    app.kubernetes.io/name: paxoskv-operator
  namespace: paxoskv-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: paxoskv-operator-lease
subjects:
  - kind: ServiceAccount
    name: paxoskv-operator
    namespace: paxoskv-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: paxoskv-operator-clusters
  labels:
    app.kubernetes.io/name: paxoskv-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: paxoskv-operator-clusters
subjects:
  - kind: ServiceAccount
    name: paxoskv-operator
    namespace: paxoskv-system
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
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paxoskv-operator
  labels:
    app.kubernetes.io/name: paxoskv-operator
  namespace: paxoskv-system
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: paxoskv-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: paxoskv-operator
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: paxoskv-operator
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: ghcr.io/paxoskv/paxoskv-operator:0.5.0
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
          env:
            - name: PAXOSKV_OPERATOR_IDENTITY
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          resources:
            requests:
              cpu: 100m
              memory: 300Mi
            limits:
              memory: 300Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          startupProbe:
            httpGet:
              path: /q/health/started
              port: http
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir: {}
