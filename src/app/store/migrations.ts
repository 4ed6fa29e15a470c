// Migrates data saved by older versions. Each step upgrades one format to the next, with one migration or a list of
// them.

import { reconcileBootstrapObjects } from '#cluster/bootstrap.ts';
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { setLegacyBehaviors } from '#cluster/legacyBehaviors.ts';
import { migrateLegacyHosts, migrateLegacyPlugins } from '#cluster/migrations.ts';
import { mapValues } from '#lib/json.ts';
import type { Lab } from '#practice/labs/index.ts';
import { upgradeLegacyProgress } from '#practice/progress/index.ts';
import { oldestSaveFormat, type SaveOrigin } from './format.ts';
import { listMigrationsToFormat14 } from './format14/index.ts';
import { listMigrationsToFormat15 } from './format15/index.ts';
import { listMigrationsToFormat16 } from './format16/index.ts';
import { listMigrationsToFormat17 } from './format17/index.ts';
import type { Migration, SavedKinds } from './savedKinds.ts';
import { keepRulesOfTask, readRecordedTask } from './savedTask.ts';

/** The first step migrates format 1 to 2, and the last one produces the current format (format.ts). */
export const migrationSteps = (): readonly (Migration | readonly Migration[])[] => [
  // Hosts and keys moved to separate lines. pack.ts reads both layouts, so no conversion is needed.
  {},
  {
    cluster: (state) => ({
      ...migrateLegacyHosts(state),
      autoscalers: state.autoscalers ?? {},
      programs: state.programs ?? '',
    }),
    // Older files may lack attempts, drills and exams.
    progress: (progress) => ({
      ...progress,
      labs: progress.labs ?? {},
      attempts: progress.attempts ?? [],
      drills: progress.drills ?? [],
      exams: progress.exams ?? [],
    }),
  },
  // etcd's history is stored as differences. pack.ts reads both layouts, so no conversion is needed.
  {},
  // More parts of a cluster moved to separate lines. pack.ts reads both layouts, so no conversion is needed.
  {},
  // Practice no longer counts as evidence. An open lab has no mode, so it continues as practice.
  { progress: (progress) => upgradeLegacyProgress(progress) },
  // A saved task states the rules that it was opened with.
  { labs: (labs, by) => mapValues(labs, (lab) => keepRulesOfTask(lab, by)) },
  // Results can have the slip `omitted`, which earlier releases cannot display. Older results and open tasks stay as they are.
  {},
  // Checks and results have new optional fields, such as `after`, which earlier releases would grade or display wrongly.
  {},
  // Checks can have `maxPoints` and `waitsWhile`, which earlier releases would ignore, and tutorials `firstFinishedAt`.
  {},
  // An open lab can be a `repair`, an attempt can be `ticked`, and a lab can have `statedItems`. Earlier releases would ignore them.
  {},
  // A written lab can be a test, and a test saves its `lostChecks`.
  {},
  // A test can be `untouched` or await its diagnosis, and a task names its `passages` and `symptoms`.
  {},
  listMigrationsToFormat14(),
  listMigrationsToFormat15(),
  listMigrationsToFormat16(),
  listMigrationsToFormat17(),
];

export const migrateSaved = <Kind extends keyof SavedKinds>(
  kind: Kind,
  value: SavedKinds[Kind],
  by: SaveOrigin,
): SavedKinds[Kind] =>
  migrationSteps()
    .slice(by.format - oldestSaveFormat)
    .flat()
    .reduce((older, migration) => migration[kind]?.(older, by) ?? older, value);

export const migrateLab = (lab: Lab, by: SaveOrigin): Lab => migrateSaved('labs', { lab }, by).lab ?? lab;

/**
 * Upgrades a cluster saved by another version. As in a real upgrade, it receives the API server's current bootstrap
 * objects, such as roles. It keeps the behaviors that its task in the lab home `home` depends on.
 */
export function upgradeCluster(state: ClusterState, by: SaveOrigin, home: string): ClusterState {
  const migrated = migrateLegacyPlugins(migrateSaved('cluster', state, by));
  const task = migrated.attempt && readRecordedTask(home, migrated.attempt.id);
  if (task) setLegacyBehaviors(migrated.hosts, migrateLab(task.lab, task.by).legacyBehaviors);
  const cluster = new Cluster(migrated, false);
  reconcileBootstrapObjects(cluster);
  return cluster.state;
}
