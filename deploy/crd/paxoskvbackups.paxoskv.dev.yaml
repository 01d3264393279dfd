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
