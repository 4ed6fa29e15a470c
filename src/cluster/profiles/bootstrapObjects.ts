// The objects in every new cluster: those that the API server creates for itself, and the Nodes.

import { formatTime, type KubeObject } from '#kubernetes/apimachinery/object.ts';
import bootstrap from '#kubernetes/apis/facts/bootstrap.json' with { type: 'json' };
import { parseServiceRanges } from '#kubernetes/apis/networking/servicecidr/ranges.ts';
import { builtInApiOf } from '#kubernetes/apis/resources.ts';
import type { Instant } from '#lib/sim/index.ts';
import { textAfterLast, textBefore } from '#lib/strings.ts';
import { getIndexedIp } from '#node/commands/kubeadm/phases/certificates.ts';
import type { Release } from '#releases/index.ts';
import { controlPlanesOf } from './configuration.ts';
import type { Pki } from './pki.ts';
import type { ClusterProfile, ProfileNode } from './profile.ts';
import { withRbacChanges } from './releaseRbac.ts';

const controlPlaneRole = 'node-role.kubernetes.io/control-plane';

/**
 * Builds a Node with the labels, annotations and taints set by kubeadm and the controllers. The kubelet reports the
 * rest.
 */
export function buildNodeObject(node: ProfileNode): KubeObject {
  const labels: Record<string, string> = {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': node.name,
    'kubernetes.io/os': 'linux',
    ...(node.controlPlane
      ? { [controlPlaneRole]: '', 'node.kubernetes.io/exclude-from-external-load-balancers': '' }
      : {}),
  };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: node.name,
      labels,
      annotations: {
        'node.alpha.kubernetes.io/ttl': '0',
        'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
      },
    },
    spec: {
      podCIDR: node.podCIDR,
      podCIDRs: [node.podCIDR],
      ...(node.controlPlane && !node.isUntainted ? { taints: [{ effect: 'NoSchedule', key: controlPlaneRole }] } : {}),
    },
  };
}

/** Group priorities follow the aggregator's built-in list only as far as users can observe them. */
function apiServices(now: string, release: Release): KubeObject[] {
  const versions = [
    'v1',
    ...builtInApiOf(release).groups.flatMap(({ name, versions: of }) => of.map((version) => `${name}/${version}`)),
  ];
  return versions.map((groupVersion) => {
    const group = groupVersion.includes('/') ? textBefore(groupVersion, '/') : '';
    const version = textAfterLast(groupVersion, '/');
    return {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: `${version}.${group}`, labels: { 'kube-aggregator.kubernetes.io/automanaged': 'onstart' } },
      spec: {
        ...(group ? { group } : {}),
        groupPriorityMinimum: group ? 17800 : 18000,
        version,
        versionPriority: /^v\d+$/.test(version) ? 15 : 9,
      },
      status: {
        conditions: [
          {
            lastTransitionTime: now,
            message: 'Local APIServices are always available',
            reason: 'Local',
            status: 'True',
            type: 'Available',
          },
        ],
      },
    };
  });
}

/** The Endpoints and EndpointSlice of the `kubernetes` Service, which the API server writes itself. */
function endpoints(profile: ClusterProfile): KubeObject[] {
  const ips = controlPlanesOf(profile).map(({ address }) => address);
  return [
    {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: {
        name: 'kubernetes',
        namespace: 'default',
        labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
      },
      subsets: [{ addresses: ips.map((ip) => ({ ip })), ports: [{ name: 'https', port: 6443, protocol: 'TCP' }] }],
    },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: 'kubernetes', namespace: 'default', labels: { 'kubernetes.io/service-name': 'kubernetes' } },
      addressType: 'IPv4',
      endpoints: ips.map((ip) => ({ addresses: [ip], conditions: { ready: true } })),
      ports: [{ name: 'https', port: 6443, protocol: 'TCP' }],
    },
  ];
}

const serviceCIDR = (profile: ClusterProfile): KubeObject => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'ServiceCIDR',
  metadata: { name: 'kubernetes' },
  spec: { cidrs: parseServiceRanges(profile.serviceCIDR) },
});

/** The ConfigMap in which the API server publishes the CAs that it trusts. */
function buildAuthenticationConfigMap({ controlPlane }: ClusterProfile, pki: Pki): KubeObject {
  const data = {
    'client-ca-file': pki.ca,
    'requestheader-allowed-names': '["front-proxy-client"]',
    'requestheader-client-ca-file': pki.files['/etc/kubernetes/pki/front-proxy-ca.crt'] ?? '',
    'requestheader-extra-headers-prefix': '["X-Remote-Extra-"]',
    'requestheader-group-headers': '["X-Remote-Group"]',
    // kubeadm does not configure a UID header for the API server.
    ...(controlPlane === 'static pods' ? {} : { 'requestheader-uid-headers': '["X-Remote-Uid"]' }),
    'requestheader-username-headers': '["X-Remote-User"]',
  };
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'extension-apiserver-authentication', namespace: 'kube-system' },
    data,
  };
}

/** The ConfigMap that records since when a kubeadm API server has tracked the use of legacy ServiceAccount tokens. */
function tokenTracking({ controlPlane }: ClusterProfile, now: Instant): KubeObject[] {
  if (controlPlane !== 'static pods') return [];
  const metadata = { name: 'kube-apiserver-legacy-service-account-token-tracking', namespace: 'kube-system' };
  return [{ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { since: formatTime(now).slice(0, 10) } }];
}

/** A built-in FlowSchema always references a built-in PriorityLevelConfiguration, so it is never dangling. */
function withStatus(object: KubeObject, lastTransitionTime: string): KubeObject {
  const level = object.spec?.priorityLevelConfiguration?.name;
  if (!level) return object;
  const message = `This FlowSchema references the PriorityLevelConfiguration object named "${level}" and it exists`;
  return {
    ...object,
    status: { conditions: [{ lastTransitionTime, message, reason: 'Found', status: 'False', type: 'Dangling' }] },
  };
}

const builtInObjects = (now: string, release: Release): KubeObject[] =>
  withRbacChanges(bootstrap as unknown as KubeObject[], release).map((object) => withStatus(object, now));

/** The objects that the API server creates on each start if they are missing. They depend only on its release. */
export const bootstrapObjects = (now: Instant, release: Release): KubeObject[] => [
  ...builtInObjects(formatTime(now), release),
  ...apiServices(formatTime(now), release),
];

/** The `kubernetes` Service gets the first address of the Service CIDR. */
function withAddress(object: KubeObject, { serviceCIDR: range }: ClusterProfile): KubeObject {
  if (object.kind !== 'Service') return object;
  const clusterIP = getIndexedIp(range, 1);
  return { ...object, spec: { ...object.spec, clusterIP, clusterIPs: [clusterIP] } };
}

export function buildApiServerObjects(profile: ClusterProfile, pki: Pki, now: Instant, release: Release): KubeObject[] {
  const builtIn = builtInObjects(formatTime(now), release).map((object) => withAddress(object, profile));
  return [
    ...builtIn,
    buildAuthenticationConfigMap(profile, pki),
    serviceCIDR(profile),
    ...endpoints(profile),
    ...tokenTracking(profile, now),
    ...apiServices(formatTime(now), release),
  ];
}
