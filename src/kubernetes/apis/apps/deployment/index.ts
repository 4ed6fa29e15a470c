// Deployment: replicas of a Pod that are replaced gradually when the template changes.

import { deepEqual } from '#lib/json.ts';
import { formatLabelSelector } from '../../../apimachinery/labels.ts';
import { containerCells } from '../../core/pod/columns.ts';
import { workloadWarnings } from '../../core/pod/warnings.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { Deployment } from '../../types.ts';
import { createStatusCountsValidator } from '../status.ts';
import { applyDeploymentDefaults } from './defaults.ts';
import { validateDeployment, validateDeploymentUpdate } from './validation.ts';

function deploymentRow(deployment: Deployment, { now }: TableContext): TableRowCell[] {
  const { spec, status = {} } = deployment;
  return [
    deployment.metadata.name,
    `${status.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    status.updatedReplicas ?? 0,
    status.availableReplicas ?? 0,
    ageOf(deployment, now),
    ...containerCells(spec.template),
    formatLabelSelector(spec.selector),
  ];
}

export const deployment: Kind<Deployment> = {
  resource: 'deployments.apps',
  generation: 'spec',
  podTemplate: ['spec', 'template'],
  applyDefaults: applyDeploymentDefaults,
  defaultsOnlySpec: true,
  prepareForUpdate: (object, old) => {
    // Annotations are copied to the ReplicaSets, so changing them changes the desired state.
    if (!deepEqual(object.metadata.annotations ?? {}, old.metadata.annotations ?? {}))
      object.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  validate: validateDeployment,
  validateUpdate: validateDeploymentUpdate,
  validateStatusUpdate: createStatusCountsValidator({
    counters: [
      'observedGeneration',
      'replicas',
      'updatedReplicas',
      'readyReplicas',
      'availableReplicas',
      'unavailableReplicas',
      'terminatingReplicas',
      'collisionCount',
    ],
    bounded: ['updatedReplicas', 'readyReplicas', 'availableReplicas'],
    ready: 'readyReplicas',
  }),
  warnings: (object, old) => workloadWarnings(object, old, ['spec', 'template']),
  row: deploymentRow,
};
