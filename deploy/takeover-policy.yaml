# Lets the API server refuse the pods of an etcd that a PaxosKVCluster has taken over, also while the operator is down.
# Apply it once for all namespaces. It needs Kubernetes 1.30.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: paxoskv-taken-over
spec:
  # No other pod must depend on this policy, for example after the CRDs are removed.
  failurePolicy: Ignore
  paramKind: {apiVersion: paxoskv.dev/v1alpha1, kind: PaxosKVCluster}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
    objectSelector:
      matchExpressions:
        - {key: statefulset.kubernetes.io/pod-name, operator: Exists}
  validations:
    - expression: >-
        !params.?status.?follow.?guarded.orValue(false) ||
        !object.metadata.name.matches('^' + params.spec.bootstrap.follow.statefulSet + '-[0-9]+$')
      messageExpression: >-
        'the PaxosKVCluster ' + params.metadata.name + ' has replaced this etcd; to let it run, annotate that cluster with' +
        ' paxoskv.dev/release-etcd=true'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: paxoskv-taken-over
spec:
  policyName: paxoskv-taken-over
  validationActions: [Deny]
  # All clusters in the namespace of the pod.
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
