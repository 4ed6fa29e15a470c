// Grades a lab against the current state of the cluster and the user's files.

import { findRecoveryTime, setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster } from '#cluster/index.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { type CheckResult, gradeLab, type Lab, type LabScore, type LabSnapshot } from '../labs/index.ts';
import { pauseClientLoops } from './clientLoops.ts';
import { waitForNodeMonitor } from './nodeMonitor.ts';
import { type AnswerFile, createAnswerFileReader, findAnswerFile, type WorkFileReader } from './userFiles.ts';
import { createLabWorld } from './world.ts';

/** Adds to the first finding of a check which copy it has read, if the user has written different ones. */
function nameGradedCopies(result: CheckResult, find: (path: string) => AnswerFile | undefined): CheckResult {
  const [first, ...others] = result.findings;
  if (!first) return result;

  const notes = (result.inputs?.files ?? []).flatMap(({ host, path }) => {
    const copy = host === undefined && !path.startsWith('/') ? find(path) : undefined;
    if (!copy?.isAmbiguous) return [];
    const place = copy.host ? `${copy.host}:${copy.path}` : 'the one in the working directory on your computer';
    return `the copies of ${path} differ, and the grader read ${place}`;
  });
  return { ...result, findings: [{ ...first, found: [first.found, ...notes].join('; ') }, ...others] };
}

export function scoreLab(lab: Lab, cluster: Cluster, before: LabSnapshot, directory: WorkFileReader): LabScore {
  const { state } = cluster;
  const score = runCancelable(() => {
    const copy = openClusterCopy(lab.incident ? pauseClientLoops(state) : state);
    const world = createLabWorld(copy, { isGrader: true });
    // A correct edit counts even if the API server is still restarting. The checks' own restarts are quick.
    const recoveredAt = findRecoveryTime(world.hosts, world.now);
    if (recoveredAt > world.now) world.advance(recoveredAt);
    setSlowApiServer(world.hosts, false);
    waitForNodeMonitor(copy);
    return gradeLab(lab, world, before, createAnswerFileReader(lab, state, directory));
  });

  const find = (path: string): AnswerFile | undefined => findAnswerFile(lab, state, directory, path);
  return { ...score, results: score.results.map((result) => nameGradedCopies(result, find)) };
}
