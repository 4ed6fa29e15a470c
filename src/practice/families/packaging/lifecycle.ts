// The goals `upgrade` and `rollback`: change Helm releases that already exist.

import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { TaskCheck } from '../checks.ts';
import { defineGoal, type TaskContent } from '../family.ts';
import { defeatedPoints } from '../points.ts';
import { proofScript, script, spareScript, stepComment, tableColumns, taskScript, withOutput } from '../scripts.ts';
import { composeTask, type Subtask } from '../subtasks.ts';
import { code, gradedBy, taughtIn } from '../text.ts';
import {
  addRepository,
  type ChartValue,
  chartVersions,
  createKeptVersionCheck,
  createOtherValuesCheck,
  createReleaseRolloutCheck,
  createRemovalCheck,
  createValuesCheck,
  createVersionCheck,
  directCommand,
  drawChartValues,
  drawRelease,
  type HelmRelease,
  helmCommand,
  helmLink,
  listReleases,
  otherValuesConstraint,
  prepareRelease,
  repository,
  requireDeployed,
  showRelease,
  showValueKeys,
  showVersions,
  summarizeRelease,
  unavailableScript,
  verifyReleaseStep,
} from './release.ts';

const describeRelease = ({ name, namespace, chart }: HelmRelease): string =>
  `The Helm release ${code(name)} in namespace ${code(namespace)} uses the chart ${code(chart)} from the repository ${code(repository)}.`;

const createContinuityCheck = ({ namespace }: HelmRelease): TaskCheck => ({
  id: 'not-reinstalled',
  kind: 'unchanged',
  title: 'The release was not uninstalled',
  why: 'Uninstalling a release deletes its Pods and its Service, which causes an outage.',
  weight: 10,
  // Helm deletes the ServiceAccount with the release. The user may have reasons to recreate the other objects.
  objects: [{ resource: 'serviceaccounts', namespace, fields: [] }],
});

const reinstall = (target: HelmRelease) =>
  taskScript(
    'reinstall',
    'You uninstalled the release and installed it again, which discards its history.',
    `helm uninstall ${target.name} -n ${target.namespace}`,
    directCommand('install', target),
  );

interface UpgradeSpec {
  initial: HelmRelease;
  version: 'keep' | 'next' | 'latest';
  added: ChartValue[];
  removed: ChartValue[];
}

function listUpgradeSteps({ version, added, removed }: UpgradeSpec, target: HelmRelease): Subtask['steps'] {
  return [
    version !== 'keep' &&
      gradedBy(
        `Upgrade the release to ${version === 'latest' ? 'the latest version of the chart' : `chart version ${code(target.version)}`}.`,
        'version',
      ),
    added.length > 0 && gradedBy(`Using Helm, configure ${joinWithAnd(added.map(({ effect }) => effect))}.`, 'values'),
    ...removed.map(({ key }) =>
      taughtIn(
        'helm#common-mistakes',
        gradedBy(
          `Remove the custom value ${code(key)} from the release, so that the chart's default applies.`,
          'removed',
        ),
      ),
    ),
    gradedBy(
      `Keep the release's ${added.length > 0 ? 'other ' : ''}custom values${version === 'keep' ? '' : ', and ensure that its Pods are available'}.`,
      added.length > 0 ? 'kept-values' : 'values',
      'available',
    ),
  ];
}

const inspectUpgrade = ({ initial, version, added }: UpgradeSpec, target: HelmRelease): string =>
  script(
    stepComment('Read the chart version and the custom values of the release'),
    listReleases(`-n ${initial.namespace}`),
    `helm get values ${initial.name} -n ${initial.namespace}`,
    stepComment(`Add the repository, and look up the ${added.length > 0 ? 'key of the value' : 'versions'}`),
    addRepository,
    version !== 'keep' && showVersions(initial),
    added.length > 0 && showValueKeys(target.chart, target.version, added),
  );

function upgradeRelease(spec: UpgradeSpec): Subtask {
  const { initial, version, added, removed } = spec;
  const kept = initial.values.filter((value) => !removed.includes(value));
  const target = {
    ...initial,
    version: chartVersions[initial.chart][({ keep: 0, next: 1, latest: 2 } as const)[version]],
    values: [...kept, ...added],
  };
  const upgrade = (changes: Partial<HelmRelease>, flags = ''): string =>
    script(addRepository, helmCommand('upgrade', { ...target, ...changes }, flags));
  const keptId = added.length > 0 ? 'kept-values' : 'values';
  const reuse = (changes: Partial<HelmRelease> = {}): string =>
    upgrade({ values: added, ...changes }, '--reuse-values');
  const valueChecks = [
    ...(added.length > 0 ? [createValuesCheck({ ...target, values: added })] : []),
    ...removed.map((value) => createRemovalCheck(target, value)),
  ];

  return {
    id: 'upgrade',
    steps: listUpgradeSteps(spec, target),
    passage: 'helm#upgrade-and-roll-back',
    checks: [
      version === 'keep' ? createKeptVersionCheck(target) : createVersionCheck(target),
      ...(version === 'keep' ? valueChecks.map((check) => requireDeployed(target, check)) : valueChecks),
      {
        ...createValuesCheck({ ...target, values: kept }),
        id: keptId,
        maxPoints: defeatedPoints,
        title: 'The release keeps its custom values',
        kept: true,
        weight: 25,
      },
      version !== 'keep' && { ...createReleaseRolloutCheck(target), kept: true, weight: 5 },
      createOtherValuesCheck({ ...target, values: [...initial.values, ...added] }),
    ],
    breaks: { 'lost-values': [keptId], latest: ['version'], reused: ['removed'], reinstall: ['constraints'] },
    run: script(
      inspectUpgrade(spec, target),
      stepComment(
        'Upgrade the release',
        removed.length > 0
          ? '`--reuse-values` would keep the unwanted value, so start from the defaults and pass the other values again.'
          : '`--reuse-values` keeps the existing custom values.',
      ),
      removed.length > 0
        ? helmCommand('upgrade', target, '--reset-values')
        : helmCommand('upgrade', { ...target, values: added }, '--reuse-values'),
    ),
    verify: showRelease(target),
    also: [taskScript('all-values', 'Passes all values again.', directCommand('upgrade', target))],
    wrong: [
      taskScript(
        'lost-values',
        'The upgrade has discarded the existing custom values, which `--reuse-values` keeps.',
        upgrade({ values: added }, '--reset-values'),
      ),
      version !== 'latest' &&
        taskScript(
          'latest',
          'The release has the latest chart version. `--version` selects another one.',
          upgrade({ version: '' }),
        ),
      removed.length > 0 && taskScript('reused', 'The release still has the value that must be removed.', reuse()),
      reinstall(target),
      spareScript('version', upgrade({ version: initial.version })),
      spareScript('values', upgrade({ values: kept })),
      proofScript('extra-value', 'other-values', upgrade({}, '--set image.pullPolicy=Always')),
      version !== 'keep' && unavailableScript(target, upgrade({})),
    ],
    hint:
      removed.length > 0
        ? '`--reuse-values` keeps every custom value. To drop one, pass the others again without that flag.'
        : '`--reuse-values` keeps the custom values, and `--version` selects the chart version.',
    explanation:
      '`helm upgrade` with `--set` or `-f` discards the earlier custom values, unless you pass `--reuse-values`. Without `--version`, it also moves to the latest chart version.',
  };
}

function buildUpgradeTask(spec: UpgradeSpec): TaskContent {
  const { initial, version } = spec;
  const subtask = upgradeRelease(spec);
  return composeTask([subtask], {
    profile: 'solo',
    verify: verifyReleaseStep,
    namespace: initial.namespace,
    context: [describeRelease(initial), 'It was installed with custom values.'],
    constraints: [
      'Do not uninstall the release.',
      version === 'keep' && 'Do not change its chart version.',
      otherValuesConstraint,
    ],
    docs: [helmLink('upgrade')],
    hints: ['`helm list` shows the chart version of a release, and `helm get values` its custom values.'],
    prepare: [prepareRelease(initial)],
    checks: [createContinuityCheck(initial)],
  });
}

export const upgradeGoal = defineGoal<UpgradeSpec>({
  id: 'upgrade',
  draw(draw, level) {
    const pool = drawChartValues(draw);
    return {
      initial: drawRelease(draw, 0, pool.slice(0, 2)),
      version: draw.pick(level === 1 ? ['next', 'latest'] : ['keep', 'next']),
      added: level === 1 ? [] : pool.slice(2, 3),
      removed: level === 3 ? pool.slice(0, 1) : [],
    };
  },
  outline: ({ initial, version, added, removed }) => ({
    title: version === 'keep' ? 'Change the values of a Helm release' : 'Upgrade a Helm release',
    skills: ['helm'],
    minutes: 4 + added.length + 2 * removed.length,
    shape: [version, ...added.map(({ key }) => key), removed.length > 0 && 'remove'],
    answer: summarizeRelease({ ...initial, values: added }),
  }),
  build: buildUpgradeTask,
});

interface RollbackSpec {
  release: HelmRelease;
  pool: ChartValue[];
  /** How the task identifies the revision. */
  clue: 'previous' | 'version' | 'value';
  /** The number of the revision to restore. */
  revision: number;
}

/** Every revision has different values. The wanted one is the last with its chart version, and with the first value of the pool. */
function listRevisions({ release, pool, clue, revision }: RollbackSpec): HelmRelease[] {
  const later = chartVersions[release.chart][clue === 'value' ? 0 : 1];
  const valuesAt = (...indexes: number[]) => pool.filter((_, i) => indexes.includes(i));
  const broken = { key: 'image.tag', value: '1.92', effect: '' };
  return [
    ...[valuesAt(0), valuesAt(0, 2), valuesAt(0, 3)].slice(0, revision - 1).map((values) => ({ ...release, values })),
    { ...release, values: valuesAt(0, 1) },
    ...(clue === 'previous'
      ? [{ ...release, values: [...valuesAt(0, 1), broken] }]
      : [valuesAt(1), valuesAt(1, 3)].map((values) => ({ ...release, version: later, values }))),
  ];
}

/** The keys of the custom values identify a revision, and also the copies of it that earlier rollbacks created. */
const createRollbackCheck = ({ name, namespace, chart, version, values }: HelmRelease): TaskCheck => ({
  id: 'rollback',
  kind: 'host',
  title: 'The latest revision is a rollback',
  why: 'A rollback restores the chart and the values of a revision together, and is recorded in the history.',
  weight: 40,
  host: 'controlplane',
  run: {
    last: `helm history ${name} -n ${namespace} -o json | jq -j '.[-1] | .description + " with " + .chart'`,
    keys: `helm get values ${name} -n ${namespace} -o json | jq -j '[paths(type != "object") | join(".")] | sort | join(" ")'`,
  },
  conditions: [
    {
      that: `last.stdout.startsWith("Rollback to ") && last.stdout.endsWith(" ${chart}-${version}") && keys.stdout == "${values
        .map(({ key }) => key)
        .sort()
        .join(' ')}"`,
      expect: 'a rollback to the required revision',
      found: 'last.stdout == "" ? "the release does not exist" : last.stdout',
    },
  ],
});

function findRevision(spec: RollbackSpec): string {
  const {
    release: { name, namespace },
    clue,
    revision,
  } = spec;
  const notes = {
    previous: `The last upgrade is revision ${revision + 1}, so the one before it is ${revision}.`,
    version: `The last one with that chart version is ${revision}.`,
    value: `The history does not show values, so read them from the newest revision backward. Revision ${revision} is the first with that key.`,
  };
  return script(
    stepComment('Find the revision', notes[clue]),
    withOutput(`helm history ${name} -n ${namespace}`, tableColumns('STATUS', 'CHART')),
    ...(clue === 'value' ? [2, 1, 0] : [0]).map(
      (later) => `helm get values ${name} -n ${namespace} --revision ${revision + later}`,
    ),
  );
}

function rollBackRelease(spec: RollbackSpec): Subtask {
  const { release, pool, clue, revision } = spec;
  const { name, namespace } = release;
  const revisions = listRevisions(spec);
  const target = revisions[revision - 1] ?? release;
  const rollback = (to: number | ''): string => `helm rollback ${name}${to && ` ${to}`} -n ${namespace}`;
  const wanted = {
    previous: 'the revision before that upgrade',
    version: `the most recent revision that used chart version ${code(release.version)}`,
    value: `the most recent revision that had a custom value for ${code(pool[0]?.key ?? '')}`,
  }[clue];
  const values = createValuesCheck(target, ', as in the required revision');
  return {
    id: 'rollback',
    steps: [
      gradedBy(`Using Helm, roll back the release to ${wanted}.`, 'rollback', 'values', 'other-values'),
      clue !== 'value' && gradedBy('Ensure that the Pods of the release are available.', 'available'),
    ],
    passage: 'helm#upgrade-and-roll-back',
    checks: [
      createRollbackCheck(target),
      {
        ...values,
        title: 'The release has the values of the required revision',
        ...(clue === 'previous' && { kept: true, weight: 10 }),
      },
      createOtherValuesCheck(target),
      clue !== 'value' && { ...createReleaseRolloutCheck(target), kept: clue === 'version' },
    ],
    breaks: { reinstall: ['rollback', 'constraints'] },
    inspect: findRevision(spec),
    run: script(stepComment('Roll back the release'), rollback(revision)),
    verify: showRelease(target),
    also: [
      clue === 'previous' && taskScript('default', 'Omits the revision, which selects the previous one.', rollback('')),
    ],
    wrong: [
      taskScript(
        'first',
        'The release has the values of the first revision instead of the one that the task describes.',
        rollback(1),
      ),
      clue === 'previous'
        ? taskScript(
            'undo',
            'You rolled back the Deployment with kubectl, so the release keeps the bad value.',
            `kubectl rollout undo deployment ${name}-${release.chart} -n ${namespace}`,
          )
        : taskScript(
            'previous',
            'The release is at the previous revision, which is not the one that the task describes.',
            rollback(''),
          ),
      clue === 'previous' && proofScript('broken', 'rollback', rollback(revision + 1)),
      reinstall(target),
      clue !== 'value' && unavailableScript(target, rollback(revision)),
    ],
    hint: '`helm rollback RELEASE REVISION` restores a revision.',
    explanation:
      'A rollback creates a new revision with the chart and the values of the old one. `kubectl rollout undo` would change only the Deployment, and the release would keep the unwanted values.',
  };
}

function buildRollbackTask(spec: RollbackSpec): TaskContent {
  const { release, clue } = spec;
  const { name, namespace } = release;
  const revisions = listRevisions(spec);
  return composeTask([rollBackRelease(spec)], {
    profile: 'solo',
    verify: stepComment('Verify that the new revision has the old chart version and values'),
    namespace,
    context: [
      `The Helm release ${code(name)} in namespace ${code(namespace)} has been upgraded several times.`,
      clue === 'previous' && 'Since the last upgrade, its new Pods do not start.',
    ],
    constraints: ['Do not uninstall the release.'],
    docs: [helmLink('history'), helmLink('rollback')],
    hints: [
      gradedBy(
        '`helm history` lists the revisions, and `helm get values --revision N` shows the values of one.',
        'rollback',
      ),
    ],
    prepare: revisions.flatMap((each) => [prepareRelease(each), 'sleep 20']),
    checks: [createContinuityCheck(release)],
  });
}

export const rollbackGoal = defineGoal<RollbackSpec>({
  id: 'rollback',
  draw: (draw, level) => ({
    release: drawRelease(draw, 0, []),
    pool: drawChartValues(draw),
    clue: draw.pick(({ 1: ['previous'], 2: ['previous', 'version', 'value'], 3: ['value'] } as const)[level]),
    revision: draw.int(2, 4),
  }),
  outline: ({ release, clue, revision }) => ({
    title: 'Roll back a Helm release',
    skills: ['helm'],
    minutes: clue === 'value' ? 5 : 4,
    shape: [clue],
    answer: `${summarizeRelease(release)} ${revision}`,
  }),
  build: buildRollbackTask,
});
