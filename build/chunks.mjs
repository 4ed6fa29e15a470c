// Code splitting: the modules that are loaded on first use, grouped by chunk (see splitBundle.mjs).
// An entry is a file, a directory (its direct children) or a pattern. An entry that matches no file fails the build.
// A module is only deferred if it exports just functions, classes and primitive values. If a file that is listed by name
// exports anything else, the build fails.

/** The chunks that an ordinary write, such as `kubectl create`, loads. */
export const commonChunks = ['verbs', 'writing'];

/** Large modules, by path prefix. The build fails if a program loads one at startup or with one of `commonChunks`. */
export const largeModules = [
  'src/linux/shell/tools/',
  'src/node/commands/index.ts',
  'src/clients/helm/commands/',
  // One family represents all, because the bundler drops their registry if it is unused, but keeps the families.
  'src/practice/families/workloads/',
];

/** Chunks of both programs. */
export const sharedChunks = {
  /** helm and the built-in charts. */
  helm: ['src/kubernetes/addons/charts/index.ts', 'src/clients/helm/index.ts'],
  /** The example files of kubernetes.io. */
  examples: ['src/kubernetes/addons/examples/index.ts'],
  /** Output formats other than tables, and sorting. */
  printers: [
    'src/lib/go/goSort.ts',
    'src/kubernetes/apimachinery/jsonpath.ts',
    'src/kubernetes/apimachinery/jsonpathParser.ts',
    'src/lib/yaml/kyaml.ts',
    'src/lib/yaml/yamlPrint.ts',
    'src/kubernetes/apis/fieldOrder.ts',
    'src/clients/kubectl/printers/templatePrinters.ts',
    'src/clients/kubectl/verbs/get/generic.ts',
    'src/clients/kubectl/verbs/get/sort.ts',
  ],
  /** The parts of kubectl that `get` does not need. */
  verbs: [
    'src/lib/unsimulated/index.ts',
    'src/clients/kubectl/client.ts',
    'src/clients/kubectl/log.ts',
    'src/clients/kubectl/dnsLookup.ts',
    'src/clients/kubectl/requestLog.ts',
    'src/clients/kubectl/serverVersion.ts',
    'src/clients/kubectl/help/index.ts',
    'src/clients/kubectl/kustomize/index.ts',
    'src/clients/kubectl/verbs/index.ts',
    'src/clients/kubectl/verbs/exec/remote.ts',
    'src/clients/kubectl/verbs/get/watch.ts',
    'src/clients/kubectl/verbs/raw.ts',
    'src/clients/kubectl/resources/decode.ts',
    'src/clients/kubectl/resources/documents.ts',
    'src/clients/kubectl/resources/files.ts',
  ],
  /** The parts of the API server that read requests do not need. */
  writing: [
    'src/cluster/apiServers.ts',
    'src/cluster/bootstrap.ts',
    'src/cluster/election/deniedRequests.ts',
    'src/cluster/election/elector.ts',
    'src/cluster/http.ts',
    'src/cluster/timeShift.ts',
    'src/cluster/migrations.ts',
    'src/cluster/trafficLog.ts',
    'src/cluster/components.ts',
    'src/cluster/apiServerConnectivity.ts',
    'src/cluster/recording.ts',
    'src/kubernetes/client/events.ts',
    'src/kubernetes/client/leaderElection.ts',
    'src/node/kubelet/index.ts',
    'src/node/kubelet/staleVolumes.ts',
    'src/cluster/profiles/index.ts',
    'src/kubernetes/apiserver/audit.ts',
    'src/kubernetes/apiserver/bootstrapTokens.ts',
    'src/kubernetes/apiserver/continueToken.ts',
    'src/kubernetes/apiserver/customresources/resource.ts',
    'src/kubernetes/apiserver/defaultServiceCidr.ts',
    'src/kubernetes/apiserver/discovery.ts',
    'src/kubernetes/apiserver/impersonation.ts',
    'src/kubernetes/apiserver/ipAddressRepair.ts',
    'src/kubernetes/apiserver/registry/clusterIpAllocator.ts',
    'src/kubernetes/apiserver/kubernetesService.ts',
    'src/kubernetes/apiserver/serviceAccountTokens.ts',
    'src/kubernetes/apiserver/admission/index.ts',
    'src/kubernetes/apiserver/subresources/index.ts',
    'src/kubernetes/apiserver/handlers/create.ts',
    'src/kubernetes/apiserver/handlers/delete.ts',
    'src/kubernetes/apiserver/handlers/patch.ts',
    'src/kubernetes/apiserver/handlers/watch.ts',
    'src/kubernetes/apiserver/handlers/write.ts',
    /^src\/kubernetes\/apis\/[^/]+\/[^/]+\/(?!index|columns|context|metrics|phase)[^/]+\.ts$/,
    'src/kubernetes/apis/admissionregistration/',
    'src/kubernetes/apis/protobuf.ts',
    'src/kubernetes/apis/rbac/permissions.ts',
    'src/kubernetes/apis/rbac/rules.ts',
    'src/kubernetes/apis/resource/',
    'src/app/serve/http/',
    'src/app/serve/ports.ts',
    'src/app/serve/spdy/connection.ts',
    'src/app/serve/websocket/',
    'src/app/store/attempts/changes.ts',
    'src/app/run/listen.ts',
    'src/app/content/prebuiltClusters.ts',
    'src/kubernetes/addons/published.ts',
  ],
  /** CEL, which a check needs even if it writes nothing, and most writes do not need. */
  cel: ['src/kubernetes/apimachinery/cel/'],
  /** The states in the record of an attempt. A reset saves one, and needs nothing else of `writing`. */
  states: ['src/app/store/attempts/states.ts'],
  /** Upgrades of data from another build. They import the grader and the generated tasks, which no write needs. */
  migrations: [
    'src/app/store/migrations.ts',
    'src/app/store/format14/',
    'src/app/store/format15/',
    'src/app/store/format16/',
    'src/app/store/format17/',
  ],
  /** Switching clusters, which kubectl does only to repair the lab home of an earlier release. */
  switching: ['src/app/cluster/switch.ts'],
  /** The check for another task's cluster, which kubectl needs only during an exam. */
  exam: ['src/app/run/selectedTask.ts'],
  /** Only a command that is about to prompt needs this. */
  prompts: ['src/app/system/typedCommand.ts'],
  /** Loaders that a read-only command needs only if encryption is configured or a certificate has changed. */
  configs: ['src/kubernetes/componentconfig/encryption.ts', 'src/kubernetes/componentconfig/pem.ts'],
  /** The commands of hosts, which kubectl needs only if a container runs one. `appChunks` has a longer list. */
  terminals: ['src/practice/terminal/commandEnvironment.ts'],
  /** Interpreters that few containers run. */
  interpreters: [
    'src/linux/shell/python/',
    'src/linux/shell/python/modules/',
    'src/node/containers/images/python/',
    'src/node/containers/images/sql/execute.ts',
    'src/node/containers/images/sql/expressions.ts',
  ],
  /** Hosts, with their containers, programs and shells. */
  hosts: [
    'src/linux/host/haproxy.ts',
    'src/linux/host/files.ts',
    'src/linux/host/kernelLog.ts',
    'src/linux/host/links.ts',
    'src/linux/host/logFiles.ts',
    'src/linux/host/mounts.ts',
    'src/linux/host/packetFilter.ts',
    'src/linux/host/power.ts',
    'src/linux/host/processFiles.ts',
    'src/linux/host/recurringLines.ts',
    'src/linux/host/signals.ts',
    'src/linux/host/unitDirectives.ts',
    'src/linux/host/packetPath.ts',
    'src/node/runtime/cni.ts',
    'src/node/runtime/configuration.ts',
    'src/node/runtime/containers.ts',
    'src/node/runtime/executables.ts',
    'src/node/runtime/images.ts',
    'src/node/runtime/kubeletService.ts',
    'src/node/runtime/sandboxes.ts',
    'src/node/runtime/spec.ts',
    'src/node/runtime/stats.ts',
    'src/node/runtime/status.ts',
    'src/lib/formats/toml.ts',
    'src/kubernetes/addons/controllers/argocd/sync.ts',
    'src/kubernetes/addons/controllers/calico/sync.ts',
    'src/kubernetes/addons/controllers/certmanager/sync.ts',
    'src/kubernetes/addons/controllers/traefik/sync.ts',
    'src/kubernetes/addons/controllers/csi/sync.ts',
    'src/kubernetes/addons/controllers/gateway/sync.ts',
    'src/kubernetes/addons/controllers/ingressnginx/sync.ts',
    'src/kubernetes/addons/controllers/keeper/sync.ts',
    'src/kubernetes/addons/controllers/metallb/sync.ts',
    'src/cluster/etcd/listener.ts',
    'src/cluster/etcd/members.ts',
    'src/cluster/etcd/quotaLog.ts',
    'src/cluster/kubeletAccess.ts',
    'src/cluster/apiClients/index.ts',
    'src/cluster/apiClients/kubelets.ts',
    'src/cluster/runtime.ts',
    'src/node/containers/index.ts',
    'src/kubernetes/network/index.ts',
    /^src\/node\/kubelet\/(?!(?:kubeconfig|key|podSyncContext)\.)[^/]+\.ts$/,
  ],
};

/** Chunks that only cka-lab has. */
export const appChunks = {
  /** Labs on real clusters. */
  real: ['src/practice/session/real/', 'src/practice/walkthrough/realCluster.ts', 'src/app/remote/connection.ts'],
  /** The families of generated tasks. */
  families: ['src/practice/families/families.ts'],
  /** The explainers of `why`. */
  why: [
    'src/practice/diagnosis/why/explain.ts',
    'src/practice/diagnosis/why/context.ts',
    'src/practice/diagnosis/why/checks.ts',
    'src/practice/session/why/requirement.ts',
    'src/app/shell/whyCaller.ts',
  ],
  /** The experiments of a diagnosis. */
  diagnosis: [
    'src/practice/diagnosis/index.ts',
    'src/practice/diagnosis/readChanges.ts',
    'src/practice/diagnosis/scripts.ts',
    'src/practice/diagnosis/trial.ts',
  ],
  /** Finds what a solved task has left broken. */
  sideEffects: ['src/practice/sideEffects/index.ts'],
  /** Judges the lines of a drill that do not solve it. */
  drillAccuracy: ['src/practice/session/drills/accuracy/rule.ts', 'src/practice/session/drills/accuracy/correction.ts'],
  /** Runs a solution to show it as a user would type it. */
  walkthrough: ['src/practice/walkthrough/derive.ts', 'src/practice/walkthrough/typing.ts'],
  /** Answers the task of a final check, and explains its result. */
  finalChecks: ['src/practice/session/finalChecks/answer.ts', 'src/practice/session/finalChecks/explanation.ts'],
  /** The grader of incidents. */
  health: ['src/practice/labs/incidents/health/examination.ts'],
  /** `cka-lab lab test`. */
  proofs: ['src/app/proofs/lab.ts', 'src/app/proofs/targets.ts'],
  /** The importer of Killercoda scenarios. */
  scenarios: ['src/practice/labs/scenarios/index.ts', 'src/practice/labs/scenarios/course.ts'],
  /** Terminals on simulated hosts, with their shells, programs and editors. */
  terminals: [
    'src/practice/terminal/commandEnvironment.ts',
    'src/practice/session/labs/tutorialReplay.ts',
    'src/practice/runner/scripts/run.ts',
    'src/practice/runner/scripts/setup.ts',
    'src/practice/runner/scripts/trace.ts',
    'src/practice/terminal/scripts/unattended.ts',
    'src/practice/terminal/index.ts',
    'src/node/commands/index.ts',
    'src/app/shell/index.ts',
    'src/app/shell/userShell.ts',
    'src/app/shell/networkRelay.ts',
    'src/app/shell/ssh.ts',
    'src/app/shell/editorShell.ts',
    'src/app/editor/mirror.ts',
    'src/app/editor/recovery.ts',
  ],
};
