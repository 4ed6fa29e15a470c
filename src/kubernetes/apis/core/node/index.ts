// Node: a host that runs Pods.
import type { Json } from '#lib/json.ts';
import type { Kind, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { Node, NodeSystemInfo } from '../../types.ts';
import { applyNodeDefaults } from './defaults.ts';
import { validateNode, validateNodeUpdate } from './validation.ts';

const rolePrefix = 'node-role.kubernetes.io/';

function statusText(node: Node): string {
  const ready = (node.status?.conditions ?? []).find((c) => c.type === 'Ready');
  const readiness = ready?.status === 'True' ? 'Ready' : 'NotReady';
  const status = [ready ? readiness : 'Unknown'];
  if (node.spec?.unschedulable) status.push('SchedulingDisabled');
  return status.join(',');
}

/** Formats the roles from a Node's labels, for example `control-plane,worker` or `<none>`. */
export function nodeRoles(node: Node): string {
  const roles = Object.entries(node.metadata.labels ?? {}).flatMap(([key, value]) => {
    if (key.startsWith(rolePrefix) && key.length > rolePrefix.length) return [key.slice(rolePrefix.length)];
    return key === 'kubernetes.io/role' && value !== '' ? [value] : [];
  });
  return [...new Set(roles)].sort().join(',') || '<none>';
}

const address = (node: Node, type: string): string =>
  (node.status?.addresses ?? []).find((a) => a.type === type)?.address ?? '<none>';

function nodeRow(node: Node, now: number, hasArchitecture: boolean): TableRowCell[] {
  const info: Partial<NodeSystemInfo> = node.status?.nodeInfo ?? {};
  const architecture = hasArchitecture && info.architecture ? ` (${info.architecture})` : '';
  return [
    node.metadata.name,
    statusText(node),
    nodeRoles(node),
    ageOf(node, now),
    info.kubeletVersion ?? '',
    address(node, 'InternalIP'),
    address(node, 'ExternalIP'),
    info.osImage || '<unknown>',
    (info.kernelVersion || '<unknown>') + architecture,
    info.containerRuntimeVersion || '<unknown>',
  ];
}

const nodeWarnings = ({ spec }: Json): string[] => [
  ...(spec?.configSource ? ['spec.configSource: the feature is removed'] : []),
  ...(spec?.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
];

export const node: Kind<Node> = {
  resource: 'nodes',
  applyDefaults: applyNodeDefaults,
  validate: validateNode,
  validateUpdate: validateNodeUpdate,
  validateUpdateOnly: true,
  warnings: nodeWarnings,
  row: (object, { now }) => nodeRow(object, now, true),
  forRelease: ({ features }) =>
    features.nodeTableHasArchitecture ? {} : { row: (object, { now }) => nodeRow(object, now, false) },
  selectableFields: { 'spec.unschedulable': (object) => String(object.spec?.unschedulable ?? false) },
};
