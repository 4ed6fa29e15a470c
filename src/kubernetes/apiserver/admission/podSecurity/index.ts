// The PodSecurity admission plugin: enforces the level in a namespace's labels on Pods, and warns about violations in
// Pods and Pod templates.
import { deepEqual, type Json } from '#lib/json.ts';
import { forbidden, invalid } from '../../../apimachinery/status.ts';
import type { Namespace, Pod } from '../../../apis/types.ts';
import { type AdmissionPlugin, type AdmissionRequest, createAdmissionReader, isRequestFor, isWrite } from '../types.ts';
import { containersOf, type PodLike } from './checks.ts';
import {
  evaluatePodSecurity,
  formatLevelVersion,
  formatViolationDetails,
  formatViolationReasons,
  isRelaxed,
  isSameLevelVersion,
  type LevelVersion,
  type PodSecurityPolicyLevels,
  parsePodSecurityLabels,
} from './policy.ts';

function warnAboutViolations({ context }: AdmissionRequest, level: LevelVersion, pod: PodLike): void {
  const violations = evaluatePodSecurity(level, pod, context.server.release());
  if (violations.length > 0)
    context.warn(
      `would violate PodSecurity ${JSON.stringify(formatLevelVersion(level))}: ${formatViolationDetails(violations)}`,
    );
}

const getNamespacePolicy = (request: AdmissionRequest): PodSecurityPolicyLevels =>
  parsePodSecurityLabels(createAdmissionReader(request).find('namespaces', request.namespace ?? '')?.metadata.labels)
    .policy;

/** An update is evaluated again only if it changes an image or adds a container. */
function isSignificantUpdate(pod: PodLike, old: PodLike): boolean {
  const displayed = (p: PodLike) => containersOf(p).map(({ name, image }) => ({ name, image }));
  return !deepEqual(displayed(pod), displayed(old));
}

function validatePod(request: AdmissionRequest<Pod>): void {
  const { object, old, subresource, operation } = request;
  if (subresource !== '' && !request.resource.logic.parts?.[subresource]) return;
  if (operation === 'UPDATE' && old && !isSignificantUpdate(object, old)) return;
  const { enforce, warn } = getNamespacePolicy(request);
  const violations = evaluatePodSecurity(enforce, object, request.context.server.release());
  if (violations.length > 0)
    throw forbidden(
      request.resource,
      request.name,
      `violates PodSecurity ${JSON.stringify(formatLevelVersion(enforce))}: ${formatViolationDetails(violations)}`,
    ).because({ type: 'podSecurity', level: enforce.level, violations: violations.map(({ reason }) => reason) });
  warnAboutViolations(request, warn, object);
}

function validateTemplate(request: AdmissionRequest, path: readonly string[]): void {
  if (request.subresource !== '') return;
  const template: PodLike | undefined = path.reduce((value: Json, field) => value?.[field], request.object);
  if (template?.spec) warnAboutViolations(request, getNamespacePolicy(request).warn, template);
}

/**
 * Warns about existing Pods that violate a new enforce level. Pods with the same violations share one warning, under
 * the first of their names.
 */
function warnAboutExistingPods(request: AdmissionRequest, enforce: LevelVersion): void {
  const pods = createAdmissionReader(request).list('pods', request.name);
  const found = new Map<string, string[]>();
  for (const pod of pods) {
    const text = formatViolationReasons(evaluatePodSecurity(enforce, pod, request.context.server.release()));
    if (text) found.getOrInsert(text, []).push(pod.metadata.name);
  }
  if (found.size === 0) return;
  request.context.warn(
    `existing pods in namespace ${JSON.stringify(request.name)} violate the new PodSecurity enforce level ${JSON.stringify(formatLevelVersion(enforce))}`,
  );
  const lines = [...found].map(([text, names]) => {
    const others = names.length === 1 ? '' : ` (and ${names.length - 1} other ${names.length === 2 ? 'pod' : 'pods'})`;
    return `${names.sort()[0]}${others}: ${text}`;
  });
  for (const line of lines.sort()) request.context.warn(line);
}

function validateNamespace(request: AdmissionRequest<Namespace>): void {
  if (request.subresource !== '') return;
  const { policy, errors } = parsePodSecurityLabels(request.object.metadata.labels);
  const before = request.old && parsePodSecurityLabels(request.old.metadata.labels);
  if (errors.length > 0 && !deepEqual(errors, before?.errors ?? []))
    throw invalid({ group: '', resource: 'Namespace' }, request.name, errors);
  if (
    !before ||
    isSameLevelVersion(policy.enforce, before.policy.enforce) ||
    policy.enforce.level === 'privileged' ||
    isRelaxed(policy.enforce, before.policy.enforce)
  )
    return;
  warnAboutExistingPods(request, policy.enforce);
}

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  validate(request) {
    if (!isWrite(request)) return;
    const path = request.resource.logic.podTemplate;
    if (isRequestFor(request, 'namespaces')) validateNamespace(request);
    else if (isRequestFor(request, 'pods')) validatePod(request);
    else if (path) validateTemplate(request, path);
  },
};
