apiVersion: v1
kind: Service
metadata:
  name: {{ include "paxoskv-operator.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "paxoskv-operator.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "paxoskv-operator.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
