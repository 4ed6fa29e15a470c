// ReplicationController: the predecessor of ReplicaSet, with equality-based selectors only.

import type { Json } from '#lib/json.ts';
import { type FieldError, required, specPath } from '../../../apimachinery/fieldErrors.ts';
import { formatLabels, selectorFromSet } from '../../../apimachinery/labels.ts';
import { createStatusCountsValidator } from '../../apps/status.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { validateNonNegative } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { ReplicationController } from '../../types.ts';
import { containerCells } from '../pod/columns.ts';
import { applyTemplateDefaults } from '../pod/defaults.ts';
import { validatePodTemplate } from '../pod/spec.ts';
import { validateLongRunning, validateTemplateMatchesSelector } from '../pod/templateOwner.ts';
import { workloadWarnings } from '../pod/warnings.ts';

const isEmpty = (map: Json): boolean => Object.keys(map ?? {}).length === 0;

function applyDefaults(controller: Json): void {
  controller.spec ??= {};
  const { spec, metadata } = controller;
  applyTemplateDefaults(spec.template);
  const labels = spec.template?.metadata?.labels;
  if (isEmpty(labels)) return;
  if (isEmpty(spec.selector)) spec.selector = { ...labels };
  if (isEmpty(metadata.labels)) metadata.labels = { ...labels };
}

function validateController({ spec }: Json): FieldError[] {
  const template = specPath.child('template');
  const templateErrors = spec.template
    ? [
        ...(isEmpty(spec.selector)
          ? []
          : validateTemplateMatchesSelector(template, spec.template, selectorFromSet(spec.selector))),
        ...validatePodTemplate(template, spec.template),
        ...validateLongRunning(template, spec.template, 'ReplicationController'),
      ]
    : [required(template)];
  return [
    ...validateNonNegative(specPath.child('minReadySeconds'), spec.minReadySeconds),
    ...(isEmpty(spec.selector) ? [required(specPath.child('selector'))] : []),
    ...(spec.replicas === undefined
      ? [required(specPath.child('replicas'))]
      : validateNonNegative(specPath.child('replicas'), spec.replicas)),
    ...templateErrors,
  ];
}

function controllerRow(controller: ReplicationController, { now }: TableContext): TableRowCell[] {
  const { spec, status } = controller;
  return [
    controller.metadata.name,
    spec.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    ageOf(controller, now),
    ...containerCells(spec.template),
    formatLabels(spec.selector),
  ];
}

export const replicationController: Kind<ReplicationController> = {
  resource: 'replicationcontrollers',
  generation: 'spec',
  podTemplate: ['spec', 'template'],
  applyDefaults,
  prepareForCreate: (object) => {
    object.status = { replicas: 0 };
  },
  validate: validateController,
  validateStatusUpdate: createStatusCountsValidator({
    counters: ['replicas', 'fullyLabeledReplicas', 'readyReplicas', 'availableReplicas', 'observedGeneration'],
    bounded: ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'],
    ready: 'readyReplicas',
  }),
  warnings: (object, old) => workloadWarnings(object, old, ['spec', 'template']),
  row: controllerRow,
  selectableFields: { 'status.replicas': (object) => String(object.status?.replicas ?? 0) },
};
