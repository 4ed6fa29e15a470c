// The NodeRestriction admission plugin: limits a kubelet to modifying its Node, its Lease and CSINode, and the Pods
// bound to it (--enable-admission-plugins=NodeRestriction).
import { deepEqual } from '#lib/json.ts';
import { textBefore } from '#lib/strings.ts';
import { forbidden } from '../../apimachinery/status.ts';
import type { Node, Pod } from '../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor, isWrite } from './types.ts';

const throwForbidden = (request: AdmissionRequest, reason: string): never => {
  throw forbidden(request.resource, request.name, reason);
};

const quote = (text: string): string => JSON.stringify(text);

/** Labels in the Kubernetes domains that a kubelet may set on its Node. */
const kubeletLabels = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/arch',
  'kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/instance-type',
  'node.kubernetes.io/instance-type',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.kubernetes.io/region',
  'failure-domain.kubernetes.io/zone',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
]);

const isWithinDomain = (domain: string, parent: string): boolean => domain === parent || domain.endsWith(`.${parent}`);

function isLabelAllowed(key: string): boolean {
  const domain = key.includes('/') ? textBefore(key, '/') : '';
  if (isWithinDomain(domain, 'node-restriction.kubernetes.io')) return false;
  if (!isWithinDomain(domain, 'kubernetes.io') && !isWithinDomain(domain, 'k8s.io')) return true;
  return (
    kubeletLabels.has(key) ||
    isWithinDomain(domain, 'kubelet.kubernetes.io') ||
    isWithinDomain(domain, 'node.kubernetes.io')
  );
}

function forbiddenLabels(now: Record<string, string> = {}, before: Record<string, string> = {}): string {
  const changed = Object.keys({ ...now, ...before }).filter((key) => now[key] !== before[key]);
  return changed
    .filter((key) => !isLabelAllowed(key))
    .sort()
    .join(', ');
}

function checkNode(request: AdmissionRequest<Node>, node: string): void {
  const { object, old, name, operation } = request;
  if (name !== node) throwForbidden(request, `node ${quote(node)} is not allowed to modify node ${quote(name)}`);
  if (operation === 'CREATE') {
    const labels = forbiddenLabels(object.metadata.labels);
    if (labels) throwForbidden(request, `node ${quote(node)} is not allowed to set the following labels: ${labels}`);
  }

  if (operation !== 'UPDATE') return;
  if (!deepEqual(object.spec.taints, old?.spec.taints))
    throwForbidden(request, `node ${quote(node)} is not allowed to modify taints`);

  const labels = forbiddenLabels(object.metadata.labels, old?.metadata.labels);
  if (labels) throwForbidden(request, `is not allowed to modify labels: ${labels}`);
  if (!deepEqual(object.metadata.ownerReferences ?? [], old?.metadata.ownerReferences ?? []))
    throwForbidden(request, `node ${quote(node)} is not allowed to modify ownerReferences`);
}

function checkNewPod(request: AdmissionRequest<Pod>, node: string): void {
  const { spec, metadata } = request.object;
  if (metadata.annotations?.['kubernetes.io/config.mirror'] === undefined) {
    throwForbidden(
      request,
      `pod does not have "kubernetes.io/config.mirror" annotation, node ${quote(node)} can only create mirror pods`,
    );
  }
  if (spec.nodeName !== node)
    throwForbidden(request, `node ${quote(node)} can only create pods with spec.nodeName set to itself`);
  if (spec.serviceAccountName)
    throwForbidden(request, `node ${quote(node)} can not create pods that reference a service account`);
  const sources = (spec.volumes ?? []).map((volume) => Object.keys(volume).find((field) => field !== 'name'));
  const referenced: Record<string, string> = {
    secret: 'secrets',
    configMap: 'configmaps',
    persistentVolumeClaim: 'persistentvolumeclaims',
  };
  for (const source of sources)
    if (source && referenced[source])
      throwForbidden(request, `node ${quote(node)} can not create pods that reference ${referenced[source]}`);
}

function checkPod(request: AdmissionRequest<Pod>, node: string): void {
  const { operation, subresource, old } = request;
  const isOwn = old?.spec.nodeName === node;
  if (subresource === 'eviction') {
    const pod = createAdmissionReader(request).find('pods', request.context.info.name ?? '', request.namespace);
    if (pod && pod.spec.nodeName !== node)
      throwForbidden(request, `node ${node} can only evict pods with spec.nodeName set to itself`);
  } else if (subresource === 'status') {
    if (!isOwn)
      throwForbidden(
        request,
        `node ${quote(node)} can only update pod status for pods with spec.nodeName set to itself`,
      );
    if (!deepEqual(request.object.metadata.labels ?? {}, old?.metadata.labels ?? {}))
      throwForbidden(request, `node ${quote(node)} cannot update labels through pod status`);
  } else if (operation === 'CREATE') checkNewPod(request, node);
  else if (operation === 'DELETE' && !isOwn)
    throwForbidden(request, `node ${quote(node)} can only delete pods with spec.nodeName set to itself`);
}

function checkLease(request: AdmissionRequest, node: string): void {
  if (request.namespace !== 'kube-node-lease')
    throwForbidden(request, 'can only access leases in the "kube-node-lease" system namespace');
  if (request.name !== node)
    throwForbidden(request, 'can only access node lease with the same name as the requesting node');
}

function checkCsiNode(request: AdmissionRequest, node: string): void {
  if (request.name !== node)
    throwForbidden(request, 'can only access CSINode with the same name as the requesting node');
}

export const nodeRestriction: AdmissionPlugin = {
  name: 'NodeRestriction',
  offByDefault: true,
  validate(request) {
    const { name, groups } = request.context.user;
    if (
      !name.startsWith('system:node:') ||
      !groups.includes('system:nodes') ||
      (!isWrite(request) && request.operation !== 'DELETE')
    )
      return;
    const node = name.slice('system:node:'.length);
    if (isRequestFor(request, 'nodes')) checkNode(request, node);
    else if (isRequestFor(request, 'pods')) checkPod(request, node);
    else if (isRequestFor(request, 'leases.coordination.k8s.io')) checkLease(request, node);
    else if (isRequestFor(request, 'csinodes.storage.k8s.io')) checkCsiNode(request, node);
  },
};
