// Proves that a solution earns its points whenever the user begins, although back-offs and schedules have moved on.
import { Cluster } from '#cluster/index.ts';
import type { ProofRuns } from '#app/proofs/runs.ts';
import { describeFindings } from '#app/proofs/scriptProof.ts';
import { runScript } from '#practice/terminal/scripts/userScript.ts';
import { copyClusterState } from '#cluster/copy.ts';

const minute = 60_000;

/** The user investigates for the first 40 minutes, and is then away, so the cluster sleeps. */
const idleTimes = [
  { minutes: 8, isAwake: true },
  { minutes: 40, isAwake: true },
  { minutes: 130, isAwake: false },
];

/** Returns the findings of the solution after each idle time. */
export function proveAfterIdleTime(runs: ProofRuns): string[] {
  const idle = new Cluster(copyClusterState(runs.start.state), false);
  const startedAt = idle.now;
  return idleTimes.flatMap(({ minutes, isAwake }) => {
    idle[isAwake ? 'advance' : 'sleep'](startedAt + minutes * minute);
    const run = runs.fork(idle.state);
    runScript(run.cluster, runs.lab.solution);
    return describeFindings(run.grade()).map((finding) => `after ${minutes} minutes: ${finding}`);
  });
}
