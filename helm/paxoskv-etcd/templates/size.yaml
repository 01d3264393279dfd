# The API server rejects another size, also if the chart was rendered without access to the cluster. Its message about the
# StatefulSet gives no reason, but the one about this object has its name.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "paxoskv-etcd.metadata" (dict "root" . "suffix" "-resizing-needs-the-operator") | nindent 2 }}
immutable: true
data:
  replicaCount: {{ quote .Values.replicaCount }}
