// The CustomResourceDefinitions of Calico and the Tigera operator.

import { type Json, mapValues } from '#lib/json.ts';
import type { KubeObject } from '../../apimachinery/object.ts';
import { getDescribedSchema } from '../../apis/descriptions.ts';
import { buildCrd, type CrdOptions, freeFormSchema } from '../definitions.ts';

const open = freeFormSchema;
const text = { type: 'string' };

const definition = ({
  schema,
  hasStatus,
  ...kind
}: Partial<CrdOptions> & Pick<CrdOptions, 'group' | 'kind'> & { schema?: Json; hasStatus?: boolean }): KubeObject =>
  buildCrd({
    version: 'v1',
    scope: 'Cluster',
    ...kind,
    ...(schema ? { spec: schema } : {}),
    ...(hasStatus ? { status: open } : {}),
  });

const poolSchema = {
  type: 'object',
  required: ['cidr'],
  properties: {
    allowedUses: { type: 'array', items: text },
    assignmentMode: text,
    blockSize: { type: 'integer' },
    cidr: text,
    disableBGPExport: { type: 'boolean' },
    disabled: { type: 'boolean' },
    ipipMode: text,
    natOutgoing: { type: 'boolean' },
    nodeSelector: text,
    vxlanMode: text,
  },
};

const calicoKinds =
  'BGPConfiguration BGPFilter BGPPeer BlockAffinity CalicoNodeStatus ClusterInformation FelixConfiguration GlobalNetworkPolicy GlobalNetworkSet HostEndpoint IPAMBlock IPAMConfig IPAMHandle IPPool IPReservation KubeControllersConfiguration NetworkPolicy NetworkSet';
const plurals: Readonly<Record<string, string>> = {
  BlockAffinity: 'blockaffinities',
  CalicoNodeStatus: 'caliconodestatuses',
  GlobalNetworkPolicy: 'globalnetworkpolicies',
  NetworkPolicy: 'networkpolicies',
};

/** The CRDs in which Calico stores its state. */
export const calicoDefinitions = (): KubeObject[] =>
  calicoKinds.split(' ').map((kind) =>
    definition({
      group: 'crd.projectcalico.org',
      kind,
      ...(plurals[kind] ? { plural: plurals[kind] } : {}),
      ...(/^Network/.test(kind) ? { scope: 'Namespaced' } : {}),
      ...(kind === 'IPPool' ? { schema: poolSchema } : {}),
    }),
  );

/** Converts an OpenAPI schema to CRD form by inlining all references. */
function inlineSchema(schema: Json): Json {
  const { $ref, allOf, properties, items, additionalProperties, description, type, format, ...rest } = schema;
  const [reference] = [$ref, ...(allOf ?? []).map((each: Json) => each.$ref)].filter(Boolean);
  if (reference)
    return {
      ...inlineSchema(getDescribedSchema(reference.replace('#/components/schemas/', '')) as Json),
      ...(description ? { description } : {}),
    };
  return {
    ...(description ? { description } : {}),
    ...(format ? { format } : {}),
    ...(rest.oneOf ? { 'x-kubernetes-int-or-string': true } : { type }),
    ...(rest.required ? { required: rest.required } : {}),
    ...(properties ? { properties: mapValues(properties, (each) => inlineSchema(each)) } : {}),
    ...(items ? { items: inlineSchema(items) } : {}),
    ...(additionalProperties ? { additionalProperties: inlineSchema(additionalProperties) } : {}),
  };
}

const listOf = (items: Json): Json => ({ type: 'array', items });
const objectOf = (properties: Json): Json => ({ type: 'object', properties });
const core = (name: string): Json => inlineSchema({ $ref: `io.k8s.api.core.v1.${name}` });

/**
 * Schemas for the scheduling and resource overrides of each Calico workload. They embed Pod types, which makes the CRD
 * too large for the last-applied annotation of `kubectl apply`.
 */
function workloads(): Json {
  const container = objectOf({ name: text, resources: core('ResourceRequirements') });
  const pod = objectOf({
    affinity: core('Affinity'),
    containers: listOf(container),
    initContainers: listOf(container),
    nodeSelector: { type: 'object', additionalProperties: text },
    tolerations: listOf(core('Toleration')),
    topologySpreadConstraints: listOf(core('TopologySpreadConstraint')),
  });
  const metadata = objectOf({
    annotations: { type: 'object', additionalProperties: text },
    labels: { type: 'object', additionalProperties: text },
  });
  const workload = objectOf({
    metadata,
    spec: objectOf({ minReadySeconds: { type: 'integer' }, template: objectOf({ metadata, spec: pod }) }),
  });
  const names = [
    'calicoKubeControllersDeployment',
    'calicoNodeDaemonSet',
    'calicoNodeWindowsDaemonSet',
    'calicoWindowsUpgradeDaemonSet',
    'csiNodeDriverDaemonSet',
    'typhaDeployment',
  ];
  return Object.fromEntries(names.map((name) => [name, workload]));
}

const pool = objectOf({
  allowedUses: listOf(text),
  assignmentMode: text,
  blockSize: { type: 'integer' },
  cidr: text,
  disableBGPExport: { type: 'boolean' },
  disableNewAllocations: { type: 'boolean' },
  encapsulation: { type: 'string', enum: ['IPIPCrossSubnet', 'IPIP', 'VXLAN', 'VXLANCrossSubnet', 'None'] },
  name: text,
  natOutgoing: { type: 'string', enum: ['Enabled', 'Disabled'] },
  nodeSelector: text,
});

function installation(): Json {
  const network = objectOf({
    bgp: { type: 'string', enum: ['Enabled', 'Disabled'] },
    containerIPForwarding: { type: 'string', enum: ['Enabled', 'Disabled'] },
    hostPorts: { type: 'string', enum: ['Enabled', 'Disabled'] },
    ipPools: { ...listOf({ ...pool, required: ['cidr'] }), maxItems: 25 },
    linuxDataplane: { type: 'string', enum: ['Iptables', 'BPF', 'VPP', 'Nftables'] },
    mtu: { type: 'integer' },
    multiInterfaceMode: text,
    nodeAddressAutodetectionV4: open,
    nodeAddressAutodetectionV6: open,
  });
  const strings = Object.fromEntries(
    [
      'imagePath',
      'imagePrefix',
      'kubeletVolumePluginPath',
      'flexVolumePath',
      'kubernetesProvider',
      'nonPrivileged',
      'registry',
      'variant',
    ].map((name) => [name, text]),
  );
  return objectOf({
    ...strings,
    ...workloads(),
    calicoNetwork: network,
    cni: open,
    controlPlaneReplicas: { type: 'integer' },
    imagePullSecrets: listOf(open),
    nodeMetricsPort: { type: 'integer' },
    typhaMetricsPort: { type: 'integer' },
  });
}

const condition = (name: string): Json => ({
  jsonPath: `.status.conditions[?(@.type=='${name}')].status`,
  name,
  type: 'string',
});
const statusColumns = [
  ...['Available', 'Progressing', 'Degraded'].map(condition),
  { jsonPath: ".status.conditions[?(@.type=='Available')].lastTransitionTime", name: 'Since', type: 'date' },
  { jsonPath: ".status.conditions[?(@.type=='Degraded')].message", name: 'Message', type: 'string' },
];

/** The CRDs that configure the operator and report its status. */
export const operatorDefinitions = (): KubeObject[] => {
  const group = 'operator.tigera.io';
  return [
    definition({ group, kind: 'APIServer', hasStatus: true }),
    definition({ group, kind: 'Goldmane', hasStatus: true }),
    definition({ group, kind: 'ImageSet' }),
    definition({ group, kind: 'Installation', schema: installation(), hasStatus: true }),
    definition({ group, kind: 'TigeraStatus', plural: 'tigerastatuses', hasStatus: true, columns: statusColumns }),
    definition({ group, kind: 'Whisker', hasStatus: true }),
  ];
};
