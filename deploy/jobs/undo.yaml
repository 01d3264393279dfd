# A pod in which you read the archive of a cluster and undo a mistake, with the memory for a replay.
# While the cluster has spec.archive, deploy/undo does this in one command.
#
#   kubectl exec -it job/orders-undo -- paxoskv archive log /backups --from -1h
#
# It fits deploy/samples/archive.yaml. For another cluster, replace "orders", and use the image of its members.
apiVersion: batch/v1
kind: Job
metadata:
  name: orders-undo
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 0
  template:
    metadata:
      labels:
        paxoskv.dev/client-of: orders # for the network policy of the members
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      # Only the Kubernetes node of the archiver can mount a ReadWriteOnce volume.
      # Remove this for a bucket, or if no archiver runs.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {paxoskv.dev/client-of: orders, app.kubernetes.io/component: archiver}
      containers:
        - name: undo
          image: ghcr.io/paxoskv/paxoskv:0.5.0
          command: [sleep, "28800"] # the pod has the rights of root, so it ends after 8 hours
          # Half of the limit is heap. A replay needs the heap of a member.
          resources:
            requests: {cpu: 500m, memory: 3Gi}
            limits: {memory: 3Gi}
          env:
            - name: NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            # Without TLS, use http, and remove the next three variables and the volume tls.
            - {name: PAXOSKV_ENDPOINTS, value: "https://orders.$(NAMESPACE).svc:4000"}
            - {name: PAXOSKV_CACERT, value: /etc/paxoskv/tls/ca.crt}
            - {name: PAXOSKV_CERT, value: /etc/paxoskv/tls/tls.crt}
            - {name: PAXOSKV_KEY, value: /etc/paxoskv/tls/tls.key}
            # For an encrypted archive:
            # - {name: PAXOSKV_ENCRYPTION_KEY_FILE, value: /etc/paxoskv/encryption/keys}
            # For a bucket, remove the volume backups, and add the AWS variables of the archiver:
            # - {name: AWS_REGION, value: eu-central-1}
          # envFrom: [{secretRef: {name: s3}}]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: tls, mountPath: /etc/paxoskv/tls, readOnly: true}
            - {name: encryption, mountPath: /etc/paxoskv/encryption, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: backups, persistentVolumeClaim: {claimName: archive}}
        - {name: tls, secret: {secretName: orders-root-tls}}
        - {name: encryption, secret: {secretName: backup-keys, optional: true}}
        - {name: tmp, emptyDir: {}}
