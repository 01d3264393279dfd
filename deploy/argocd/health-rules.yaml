# Health rules with which Argo CD judges a PaxosKVCluster and a PaxosKVBackup. This is a patch for its ConfigMap argocd-cm:
#
#   kubectl -n argocd patch configmap argocd-cm --type=merge --patch-file deploy/argocd/health-rules.yaml
#
# See src-docs/operations/kubernetes-gitops.md.
data:
  resource.customizations.health.paxoskv.dev_PaxosKVCluster: |
    local result = {status = "Progressing", message = "waiting for the operator"}
    if obj.status == nil or obj.status.observedGeneration ~= obj.metadata.generation then return result end
    local holds = {}
    for _, condition in ipairs(obj.status.conditions or {}) do
      if condition.status == "True" then holds[condition.type] = condition end
      if condition.type == "Ready" then result.message = condition.message end
      if condition.reason == "Hibernating" then result.status = "Suspended" end
    end
    local problem = holds.Stalled or holds.Degraded
    if problem then return {status = "Degraded", message = problem.message} end
    if holds.Ready then result.status = "Healthy" end
    return result
  resource.customizations.health.paxoskv.dev_PaxosKVBackup: |
    local result = {status = "Progressing", message = "waiting for the operator"}
    local health = {Complete = "Healthy", Failed = "Degraded", Stalled = "Degraded"}
    for _, condition in ipairs((obj.status or {}).conditions or {}) do
      if condition.status == "True" and health[condition.type] then
        result = {status = health[condition.type], message = condition.message}
      end
    end
    return result
