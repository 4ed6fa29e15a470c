// Recognizes a drill that the user has made unsolvable, by deleting something that it needs.
import type { ClusterState } from '#cluster/index.ts';
import type { Drill, Lab, LabSnapshot } from '../../labs/index.ts';
import { forkCluster, openShell, splitScript } from '../../diagnosis/scripts.ts';
import { scoreLab } from '../../runner/score.ts';

const deletes = (line: string): boolean => /\b(?:delete|rm|uninstall)\b/.test(line);

/** Deleting is then a step on the way, after which the solution is not expected to work. */
const recreates = ({ solution, also = [] }: Drill): boolean =>
  [solution, ...also].some((lines) => lines.slice(0, -1).some(deletes) || lines.some((line) => /--force\b/.test(line)));

/** Tries the solution on a copy, if `line` has deleted something. */
export function isUnsolvable(
  { drill, lab, before }: { drill: Drill; lab: Lab; before: LabSnapshot },
  line: string,
  state: ClusterState,
): boolean {
  if (!deletes(line) || recreates(drill)) return false;
  const cluster = forkCluster(state);
  splitScript(lab.solution).forEach(openShell(cluster));
  return !scoreLab(lab, cluster, before, () => undefined).passed;
}
