// The `safeguards` check: finds the settings that protect the cluster, and that have been turned off since the setup.

import { ApiError } from '#kubernetes/apimachinery/status.ts';
import { ConnectionRefusedError } from '#kubernetes/client/index.ts';
import {
  type ComponentBaseline,
  compareComponents,
  readComponentBaseline,
} from '../../incidents/health/safeguards/components.ts';
import {
  compareFileModes,
  type FileModeBaseline,
  readFileModeBaseline,
} from '../../incidents/health/safeguards/fileModes.ts';
import {
  checkAdminKubeconfigs,
  checkProxyKubeconfig,
  type SafeguardFinding,
} from '../../incidents/health/safeguards/kubeconfigs.ts';
import type { LabCluster } from '../../labCluster.ts';
import { unpackBaseline } from '../baseline.ts';
import { getInputLog, withoutRecording } from '../inputs.ts';
import type { CheckKind, Finding } from '../kind.ts';
import {
  compareTaints,
  compareWebhooks,
  listBroadBindings,
  listMissingCorefilePlugins,
  listTaintedNodes,
  listWebhooks,
} from './objects.ts';
import type { SafeguardGroup, SafeguardsSpec } from './spec.ts';

interface ApiBaseline {
  /** The UID of kube-system, which changes if etcd has the data of another cluster, or none. */
  cluster: string | undefined;
  webhooks: ReturnType<typeof listWebhooks>;
  taintedNodes: string[];
  /** The expectations that the objects did not meet. */
  unmet: string[];
}

interface SafeguardsBaseline {
  components: ComponentBaseline;
  fileModes: FileModeBaseline;
  /** The expectations that the kubeconfigs on the hosts did not meet. */
  unmet: string[];
  /** Undefined if the API server was down. */
  api: ApiBaseline | undefined;
}

const maxFindings = 5;

/** The defaults of kubeadm and containerd do not meet these, and a component that was down has no baseline to show it. */
const acceptedFindings = [
  /^kube-apiserver on \S+ rejects anonymous requests/,
  /^kube-controller-manager on \S+ assigns a Pod CIDR/,
  /^containerd on \S+ uses the systemd cgroup driver/,
];

/** Returns undefined if the API server is down, which other checks report. */
function readApi<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ConnectionRefusedError || error instanceof ApiError) return undefined;
    throw error;
  }
}

const identifyCluster = ({ client }: LabCluster): string | undefined =>
  client.find('namespaces', 'kube-system')?.metadata.uid;

const listExpectations = (findings: readonly Finding[]): string[] => findings.map(({ expected }) => expected);

const readBaseline = (world: LabCluster): SafeguardsBaseline => ({
  components: readComponentBaseline(world),
  fileModes: readFileModeBaseline(world),
  unmet: listExpectations(checkAdminKubeconfigs(world)),
  api: readApi(() => ({
    cluster: identifyCluster(world),
    webhooks: listWebhooks(world),
    taintedNodes: listTaintedNodes(world),
    unmet: listExpectations([
      ...checkProxyKubeconfig(world),
      ...listBroadBindings(world),
      ...listMissingCorefilePlugins(world),
    ]),
  })),
});

function compareSafeguards(world: LabCluster, start: SafeguardsBaseline): Record<SafeguardGroup, SafeguardFinding[]> {
  const { api } = start;
  const compareObjects = (compare: (baseline: ApiBaseline) => SafeguardFinding[]): SafeguardFinding[] =>
    readApi(() => (api && api.cluster === identifyCluster(world) ? compare(api) : [])) ?? [];

  return {
    components: compareComponents(world, start.components).filter(
      ({ expected }) => !acceptedFindings.some((pattern) => pattern.test(expected)),
    ),
    kubeconfigs: [...checkAdminKubeconfigs(world), ...compareObjects(() => checkProxyKubeconfig(world))],
    'file-modes': compareFileModes(world, start.fileModes),
    bindings: compareObjects(() => listBroadBindings(world)),
    webhooks: compareObjects(({ webhooks }) => compareWebhooks(world, webhooks)),
    taints: compareObjects(({ taintedNodes }) => compareTaints(world, taintedNodes)),
    corefile: compareObjects(() => listMissingCorefilePlugins(world)),
  };
}

export const safeguards: CheckKind<SafeguardsSpec> = {
  kind: 'safeguards',
  description: 'The settings that protect the cluster',
  fields: {},
  required: [],
  protects: () => true,
  baseline: (_, world) => readBaseline(world),
  run({ id, mayDisable = [] }, { world, before }) {
    const start = unpackBaseline<SafeguardsBaseline>(before, id);
    if (!start) return [];

    const unmet = [...start.unmet, ...(start.api?.unmet ?? [])];
    const findings = Object.entries(withoutRecording(() => compareSafeguards(world, start)))
      .flatMap(([group, own]) => (mayDisable.some((each) => each === group) ? [] : own))
      .filter(({ expected }) => !unmet.includes(expected))
      .slice(0, maxFindings);

    // The diagnosis looks for the user's change among the inputs, so they omit the safeguards that are intact.
    for (const { files = [], objects = [] } of findings) {
      for (const file of files) getInputLog()?.add('files', file);
      for (const object of objects) getInputLog()?.add('objects', object);
    }
    return findings.map(({ expected, found }) => ({ expected, found }));
  },
};
