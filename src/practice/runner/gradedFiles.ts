// Finds the files on the hosts that the checks of a task read.
import { Cluster, type ClusterState } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import type { FileAccess } from '#lib/effects.ts';
import { type CheckResult, type Lab, type LabSnapshot, taskHosts } from '../labs/index.ts';
import { scoreLab } from './score.ts';
import { homes } from './userFiles.ts';

interface GradedTask {
  lab: Lab;
  before: LabSnapshot;
}

/** A relative path is looked up in each home directory in which `createAnswerFileReader` accepts it. */
export function readsFile(lab: Lab, state: ClusterState, { inputs }: CheckResult, file: FileAccess): boolean {
  const base = workHostOf(state).name;
  const isRead = ({ host = base, path }: FileAccess): boolean =>
    path.startsWith('/')
      ? host === file.host && path === file.path
      : homes.some((home) => file.path === `${home}/${path.replace(/^\.\//, '')}`) &&
        [base, ...taskHosts(lab)].includes(file.host ?? base);
  return inputs?.files.some(isRead) ?? false;
}

/** The other kinds are slow, and read no file of the user's. */
const kindsWithFiles = ['file', 'output', 'host', 'script'];

const graded = new WeakMap<ClusterState, { lab: Lab; kinds: readonly string[]; results: readonly CheckResult[] }[]>();

/** Grades some kinds of checks without waiting, to learn what they read. The state must no longer change. */
export function gradeAtOnce(
  { lab, before }: GradedTask,
  state: ClusterState,
  kinds: readonly string[],
): readonly CheckResult[] {
  const earlier = graded.get(state)?.filter((each) => each.lab === lab) ?? [];
  const known = earlier.find((each) => each.kinds === kinds);
  if (known) return known.results;

  const checks = lab.checks.filter(({ kind }) => kinds.includes(kind)).map((spec) => ({ ...spec, within: 0 }));
  if (checks.length === 0) return [];

  const { results } = scoreLab({ ...lab, checks }, new Cluster(state, false), before, () => undefined);
  graded.set(state, [...earlier, { lab, kinds, results }]);
  return results;
}

/** Returns the IDs of the checks that read a file in this state, which must no longer change. */
export const listFileReaders = (task: GradedTask, state: ClusterState, file: FileAccess): string[] =>
  gradeAtOnce(task, state, kindsWithFiles).flatMap((result) =>
    readsFile(task.lab, state, result, file) ? result.id : [],
  );
