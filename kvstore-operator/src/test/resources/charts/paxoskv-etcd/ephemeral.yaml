auth:
  rbac: {create: false}
  client: {secureTransport: true, useAutoTLS: true}
persistence: {enabled: false}
networkPolicy: {enabled: false}
pdb: {create: false}
