// The drills from which a sprint with a chosen seed draws. Users share seeds, so never change this list.

const namesByGroup = {
  pods: `run-pod run-pod-command run-pod-env-port run-expose dryrun-yaml exec-file delete-fast logs-grep
    cp-from-pod`,
  deployments: `create-deploy scale scale-statefulset set-image set-env-from-cm set-env`,
  rollouts: `rollout-restart rollout-undo rollout-pause autoscale rollout-resume`,
  services: `expose-clusterip svc-type-change headless externalname ingress set-selector ingress-tls`,
  config: `cm-literal cm-file-key secret-generic secret-tls secret-decode immutable-cm cm-env-file
    secret-update`,
  rbac: `role rolebinding-sa clusterrolebinding-group sa-token clusterrole rolebinding-clusterrole`,
  scheduling: `label-node taint-node untaint-node cordon-drain uncordon priorityclass quota pdb node-selector`,
  jobs: `cronjob job-from-cronjob cronjob-suspend`,
  storage: `pv-reclaim storageclass-default pvc-expand pv-release`,
  queries: `sort-by-age sort-restarts node-internal-ips custom-columns label-selector field-selector events-warn
    explain-field api-resources top-sort logs-previous`,
  jsonpath: `jsonpath-pod-ip jsonpath-node-port jsonpath-containers jsonpath-filter jsonpath-condition
    jsonpath-dotted-key jsonpath-select-items jsonpath-node-info jsonpath-taints`,
  explain: `explain-pod-spec explain-probe explain-deployment explain-cronjob explain-recursive`,
  verify: `describe-pending describe-node describe-service describe-policy can-i-list rollout-status exec-env
    pods-wide`,
  extensions: `crd-list crd-explain crd-patch kustomize-render kustomize-apply`,
  gateways: `gateway-address ingress-default-class`,
  context: `context-namespace node-debug context-use`,
};

export const listSeededSprintDrills = (): { id: string; group: string }[] =>
  Object.entries(namesByGroup).flatMap(([group, names]) =>
    names.split(/\s+/).map((name) => ({ id: `dr-${name}`, group })),
  );
