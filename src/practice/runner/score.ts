// Grades a lab against the current state of the cluster and the user's files.

import { findRecoveryTime, setSlowApiServer } from '#cluster/apiServerOutage.ts';
import { openClusterCopy } from '#cluster/fork.ts';
import type { Cluster } from '#cluster/index.ts';
import { workHostOf } from '#cluster/state.ts';
import { runCancelable } from '#lib/sim/index.ts';
import { givenFilesOf, gradeLab, type Lab, type LabScore, type LabSnapshot, taskHosts } from '../labs/index.ts';
import { waitForNodeMonitor } from './nodeMonitor.ts';
import { createAnswerFileReader } from './userFiles.ts';
import { createLabWorld } from './world.ts';

/** `directory` reads a file in the working directory. */
export function scoreLab(
  lab: Lab,
  cluster: Cluster,
  before: LabSnapshot,
  directory: (path: string) => string | undefined,
): LabScore {
  const { hosts } = cluster.state;
  const names = taskHosts(lab);
  const reader = createAnswerFileReader(
    givenFilesOf(lab),
    directory,
    workHostOf(cluster.state),
    hosts.filter(({ name }) => names.includes(name)),
  );
  return runCancelable(() => {
    const copy = openClusterCopy(cluster.state);
    const world = createLabWorld(copy, { isGrader: true });
    // A correct edit counts even if the API server is still restarting. The checks' own restarts are quick.
    const recoveredAt = findRecoveryTime(world.hosts, world.now);
    if (recoveredAt > world.now) world.advance(recoveredAt);
    setSlowApiServer(world.hosts, false);
    waitForNodeMonitor(copy);
    return gradeLab(lab, world, before, reader);
  });
}
