// Converts the times and deadlines that formats up to 13 could contain.
import type { ClusterState } from '#cluster/index.ts';
import { withChanges } from '#lib/deferred.ts';
import { roundInstant } from '#lib/sim/index.ts';
import type { RunningExam } from '#practice/progress/index.ts';
import type { ClockRecord } from '../clockRecord.ts';

/** Reconciles failed at a fraction of a millisecond, so their backoff ends too. */
export function roundClusterTimes(state: ClusterState): ClusterState {
  const now = roundInstant(state.sim.now);
  const agenda = state.sim.agenda
    .map((entry) =>
      Number.isInteger(entry.at) ? entry : { ...entry, at: entry.failures ? now : roundInstant(entry.at) },
    )
    .sort((a, b) => a.at - b.at || a.seq - b.seq);
  return withChanges<ClusterState, 'sim'>(state, { sim: { ...state.sim, now, agenda } });
}

/** The absolute path of a suspended cluster's directory is wrong once the lab home has moved. */
export function withRelativeDeadline(clock: ClockRecord): ClockRecord {
  if (!clock.end) return clock;

  const folder = clock.end.folder.replaceAll('\\', '/').replace(/^.*\/(?=shelf\/exam\/\d+$)/, '');
  return { ...clock, end: { ...clock.end, folder } };
}

/** The time of a task became negative when the computer's clock was set back. It is copied into the exam's result. */
export const repairExamDurations = (exam: RunningExam): RunningExam => ({
  ...exam,
  tasks: exam.tasks.map((task) => ({ ...task, time: Math.max(0, task.time) })),
});
