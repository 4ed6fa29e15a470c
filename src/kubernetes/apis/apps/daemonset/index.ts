// DaemonSet: runs one Pod on every eligible node.

import { deepEqual, type Json } from '#lib/json.ts';
import { formatLabelSelector, formatLabels } from '../../../apimachinery/labels.ts';
import { containerCells } from '../../core/pod/columns.ts';
import { applyTemplateDefaults, setDefaults } from '../../core/pod/defaults.ts';
import { templateWarnings } from '../../core/pod/warnings.ts';
import type { Kind, TableContext, TableRowCell } from '../../kind.ts';
import { ageOf } from '../../support/columns.ts';
import type { DaemonSet } from '../../types.ts';
import { createStatusCountsValidator } from '../status.ts';
import { validateDaemonSet, validateDaemonSetUpdate } from './validation.ts';

/** The annotation that holds the template generation, which was a field in an older API version. */
const templateGeneration = 'deprecated.daemonset.template.generation';

function applyDaemonSetDefaults(set: Json): void {
  if (set.metadata?.annotations?.[templateGeneration] === undefined) setTemplateGeneration(set, 0);
  set.spec ??= {};

  const { spec } = set;
  applyTemplateDefaults(spec.template);
  spec.updateStrategy ??= {};
  spec.updateStrategy.type ||= 'RollingUpdate';
  if (spec.updateStrategy.type === 'RollingUpdate') {
    spec.updateStrategy.rollingUpdate ??= {};
    setDefaults(spec.updateStrategy.rollingUpdate, { maxUnavailable: 1, maxSurge: 0 });
  }

  setDefaults(spec, { revisionHistoryLimit: 10 });
}

function setTemplateGeneration(set: Json, generation: number): void {
  set.metadata.annotations = { ...set.metadata.annotations, [templateGeneration]: String(generation) };
}

function daemonSetRow(set: DaemonSet, { now }: TableContext): TableRowCell[] {
  const { spec, status } = set;
  return [
    set.metadata.name,
    status?.desiredNumberScheduled ?? 0,
    status?.currentNumberScheduled ?? 0,
    status?.numberReady ?? 0,
    status?.updatedNumberScheduled ?? 0,
    status?.numberAvailable ?? 0,
    formatLabels(spec.template?.spec?.nodeSelector),
    ageOf(set, now),
    ...containerCells(spec.template),
    formatLabelSelector(spec.selector),
  ];
}

export const daemonSet: Kind<DaemonSet> = {
  resource: 'daemonsets.apps',
  generation: 'spec',
  podTemplate: ['spec', 'template'],
  applyDefaults: applyDaemonSetDefaults,
  prepareForCreate: (object) => {
    object.status = { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 };
    setTemplateGeneration(object, 1);
  },
  prepareForUpdate: (object, old) => {
    const before = Number(old.metadata.annotations?.[templateGeneration] ?? 1);
    setTemplateGeneration(object, deepEqual(object.spec.template, old.spec.template) ? before : before + 1);
  },
  validate: validateDaemonSet,
  validateUpdate: validateDaemonSetUpdate,
  validateUpdateOnly: true,
  validateStatusUpdate: createStatusCountsValidator({
    counters: [
      'currentNumberScheduled',
      'numberMisscheduled',
      'desiredNumberScheduled',
      'numberReady',
      'observedGeneration',
      'updatedNumberScheduled',
      'numberAvailable',
      'numberUnavailable',
      'collisionCount',
    ],
    bounded: [],
  }),
  // Warns only if the template changed. There is no name warning, because a DaemonSet's name is not used in hostnames.
  warnings: (object, old) =>
    old && deepEqual(object.spec.template, old.spec.template) ? [] : templateWarnings(object, ['spec', 'template']),
  row: daemonSetRow,
};
