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
