// StatefulSet: Pods with stable names and dedicated volumes, created and deleted in order.
import type { Json } from '#lib/json.ts';
import { containerCells } from '../../core/pod/columns.ts';
import { templateWarnings } from '../../core/pod/warnings.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import { fractionalByteWarnings } from '../../support/quantities.ts';
import type { StatefulSet } from '../../types.ts';
import { createStatusCountsValidator } from '../status.ts';
import { applyStatefulSetDefaults } from './defaults.ts';
import { validateStatefulSet, validateStatefulSetUpdate } from './validation.ts';

function statefulSetRow(set: StatefulSet, { now }: TableContext): TableRowCell[] {
  return [
    set.metadata.name,
    `${set.status?.readyReplicas ?? 0}/${set.spec.replicas ?? 0}`,
    ageOf(set, now),
    ...containerCells(set.spec.template),
  ];
}

function statefulSetWarnings(object: Json, old?: Json): string[] {
  const { spec } = object;
  const claims: Json[] = spec.volumeClaimTemplates ?? [];
  // Upstream uses a different field path on update.
  const claimPath = (i: number): string => `spec.volumeClaimTemplates[${i}]${old ? '.Spec' : ''}.resources`;
  return [
    ...(old && object.metadata.generation === old.metadata.generation
      ? []
      : templateWarnings(object, ['spec', 'template'])),
    ...claims.flatMap((claim, i) =>
      ['requests', 'limits'].flatMap((kind) =>
        fractionalByteWarnings(`${claimPath(i)}.${kind}[storage]`, claim.spec?.resources?.[kind]?.storage),
      ),
    ),
    ...(spec.revisionHistoryLimit < 0
      ? ['spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended']
      : []),
  ];
}

export const statefulSet: Kind<StatefulSet> = {
  resource: 'statefulsets.apps',
  nameRule: 'dns1123label',
  generation: 'spec',
  podTemplate: ['spec', 'template'],
  forRelease: (release) => ({
    validate: (object) => validateStatefulSet(object, release),
    validateUpdate: (object, old) => validateStatefulSetUpdate(object, old, release),
    applyDefaults: (object) => {
      applyStatefulSetDefaults(object);
      const { type, rollingUpdate } = object.spec.updateStrategy;
      if (
        type === 'RollingUpdate' &&
        rollingUpdate &&
        release.featureGates.enabled.includes('MaxUnavailableStatefulSet')
      )
        rollingUpdate.maxUnavailable ??= 1;
    },
  }),
  prepareForCreate: (object) => {
    object.status = { replicas: 0, availableReplicas: 0 };
  },
  validateUpdateOnly: true,
  validateStatusUpdate: createStatusCountsValidator({
    counters: [
      'replicas',
      'readyReplicas',
      'currentReplicas',
      'updatedReplicas',
      'availableReplicas',
      'observedGeneration',
      'collisionCount',
    ],
    bounded: ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'],
    ready: 'status.readyReplicas',
  }),
  warnings: statefulSetWarnings,
  row: statefulSetRow,
};
