// Create, update and status validation of Pods.

import type { Json } from '#lib/json.ts';
import {
  type FieldError,
  FieldPath,
  forbiddenField,
  invalidValue,
  specPath,
} from '../../../apimachinery/fieldErrors.ts';
import { validateEach } from '../../validation/each.ts';
import { validatePodAnnotations } from './annotations.ts';
import { validateImageWhitespace } from './containers.ts';
import { validateImmutableAnnotations, validateProfilesMatch } from './profiles.ts';
import { mayRestartAll, shouldRestartContainer } from './restartPolicy.ts';
import { validatePodSpec } from './spec.ts';
import { validatePodChange } from './update.ts';

const annotationsPath = FieldPath.root('metadata').child('annotations');
/**
 * Validation for both create and update. Unlike templates, Pods need a ServiceAccount for token volumes and images
 * without surrounding whitespace.
 */
export function validatePodMetadataAndSpec(pod: Json): FieldError[] {
  const { spec } = pod;
  const tokens = spec.serviceAccountName
    ? []
    : validateEach(specPath.child('volumes'), spec.volumes, (volume, { projected }) =>
        validateEach(volume.child('projected', 'sources'), projected?.sources, (source, { serviceAccountToken }) =>
          serviceAccountToken
            ? [
                forbiddenField(
                  source.child('serviceAccountToken'),
                  'must not be specified when serviceAccountName is not set',
                ),
              ]
            : [],
        ),
      );
  return [
    ...validatePodAnnotations(annotationsPath, pod.metadata.annotations, spec),
    ...validatePodSpec(specPath, spec, { isPod: true, podName: pod.metadata.name }),
    ...tokens,
    ...['containers', 'initContainers'].flatMap((field) =>
      validateEach(specPath.child(field), spec[field], validateImageWhitespace),
    ),
  ];
}

export function validatePod(pod: Json): FieldError[] {
  const { spec } = pod;
  return [
    ...validatePodMetadataAndSpec(pod),
    ...(spec.ephemeralContainers?.length
      ? [forbiddenField(specPath.child('ephemeralContainers'), 'cannot be set on create')]
      : []),
    ...(spec.nodeName && spec.schedulingGates?.length
      ? [forbiddenField(specPath.child('nodeName'), 'cannot be set until all schedulingGates have been cleared')]
      : []),
    ...validateProfilesMatch(specPath, pod.metadata, spec),
  ];
}

/** Checks the immutable annotations on an update of the Pod or a subresource. */
export const validatePodAnnotationUpdates = (pod: Json, old: Json): FieldError[] =>
  validateImmutableAnnotations(annotationsPath, pod.metadata.annotations, old.metadata.annotations);

export const validatePodUpdate = (pod: Json, old: Json): FieldError[] => [
  ...validatePodMetadataAndSpec(pod),
  ...validatePodAnnotationUpdates(pod, old),
  ...validatePodChange(pod, old),
];

const notNegative = (at: FieldPath, value: Json): FieldError[] =>
  value < 0 ? [invalidValue(at, value, 'must be a non-negative integer')] : [];

/** Whether a terminated container may run again. */
function mayRestart(pod: Json, name: string, exitCode: number): boolean {
  const container = [...(pod.spec.initContainers ?? []), ...(pod.spec.containers ?? [])].find(
    (candidate: Json) => candidate.name === name,
  );
  return mayRestartAll(pod.spec) || shouldRestartContainer(pod.spec, container ?? {}, exitCode);
}

function validateTransitions(pod: Json, old: Json, field: string): FieldError[] {
  const now: Json[] = pod.status?.[field] ?? [];
  return validateEach(FieldPath.root('status').child(field), old.status?.[field], (item, before) => {
    const ended = before.state?.terminated;
    const revived = ended && now.some((status) => status.name === before.name && !status.state?.terminated);
    return revived && !mayRestart(old, before.name, ended.exitCode)
      ? [forbiddenField(item.child('state'), 'may not be transitioned to non-terminated state')]
      : [];
  });
}

export function validatePodStatusUpdate(pod: Json, old: Json): FieldError[] {
  const status = FieldPath.root('status');
  const kept = pod.status?.qosClass === old.status?.qosClass;
  const nominated = pod.status?.nominatedNodeName;
  const tooLate = old.spec.nodeName && nominated && nominated !== old.status?.nominatedNodeName;
  return [
    ...(tooLate
      ? [forbiddenField(status.child('nominatedNodeName'), 'may not be set on pods that are already bound to a node')]
      : []),
    ...notNegative(status.child('observedGeneration'), pod.status?.observedGeneration),
    ...(kept ? [] : [invalidValue(status.child('qosClass'), pod.status?.qosClass ?? '', 'field is immutable')]),
    ...validateTransitions(pod, old, 'containerStatuses'),
    ...validateTransitions(pod, old, 'initContainerStatuses'),
  ];
}
