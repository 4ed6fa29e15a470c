// ReplicaSet: maintains a number of Pods from one template.

import type { Json } from '#lib/json.ts';
import { type FieldError, specPath } from '../../../apimachinery/fieldErrors.ts';
import { formatLabelSelector } from '../../../apimachinery/labels.ts';
import { containerCells } from '../../core/pod/columns.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';
import { validateSelectorAndTemplate } from '../../core/pod/templateOwner.ts';
import { workloadWarnings } from '../../core/pod/warnings.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { validateNonNegative } from '../../support/checks.ts';
import { ageOf } from '../../support/columns.ts';
import type { ReplicaSet } from '../../types.ts';
import { validateImmutableSelector } from '../../validation/labels.ts';
import { createStatusCountsValidator } from '../status.ts';

function validateReplicaSet({ spec }: Json): FieldError[] {
  return [
    ...validateNonNegative(specPath.child('replicas'), spec.replicas),
    ...validateNonNegative(specPath.child('minReadySeconds'), spec.minReadySeconds),
    // Upstream's message uses "deployment" for ReplicaSets too.
    ...validateSelectorAndTemplate(spec, specPath, {
      owner: 'deployment',
      kind: 'ReplicaSet',
      unreadable: 'invalid label selector',
    }),
  ];
}

function replicaSetRow(set: ReplicaSet, { now }: TableContext): TableRowCell[] {
  const { spec, status } = set;
  return [
    set.metadata.name,
    spec.replicas ?? 0,
    status?.replicas ?? 0,
    status?.readyReplicas ?? 0,
    ageOf(set, now),
    ...containerCells(spec.template),
    formatLabelSelector(spec.selector),
  ];
}

export const replicaSet: Kind<ReplicaSet> = {
  resource: 'replicasets.apps',
  generation: 'spec',
  podTemplate: ['spec', 'template'],
  applyDefaults: (object) => {
    object.spec ??= {};
    setDefaults(object.spec, { replicas: 1 });
    applyTemplateDefaults(object.spec.template);
  },
  defaultsOnlySpec: true,
  prepareForCreate: (object) => {
    object.status = { replicas: 0 };
  },
  validate: validateReplicaSet,
  validateStatusUpdate: createStatusCountsValidator({
    counters: [
      'replicas',
      'fullyLabeledReplicas',
      'readyReplicas',
      'availableReplicas',
      'observedGeneration',
      'terminatingReplicas',
    ],
    bounded: ['fullyLabeledReplicas', 'readyReplicas', 'availableReplicas'],
    ready: 'readyReplicas',
  }),
  validateUpdate: (object, old) =>
    validateImmutableSelector(specPath.child('selector'), object.spec.selector, old.spec.selector),
  warnings: (object, old) => workloadWarnings(object, old, ['spec', 'template']),
  row: replicaSetRow,
  selectableFields: { 'status.replicas': (object) => String(object.status?.replicas ?? 0) },
};
