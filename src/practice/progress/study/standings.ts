// The user's standing on single labs and drills: the last result, and when a review is due.
import type { Instant } from '#lib/sim/index.ts';
import { type Drill, type DrillGroup, type Lab, worksOffline } from '../../labs/index.ts';
import type { DrillRun, UserProgress } from '../index.ts';
import { TaskHistory } from './history.ts';
import { dueTimeOf, type Memory, recallOf, reviewMemory } from './memory.ts';
import { gradeDrillRun, isFailure, isMiss } from './results.ts';
import type { ScoredTask } from './scoring.ts';
import type { StudySources } from './sources.ts';
import { listAvailableDrills } from './vimLessons.ts';

export interface LabStanding {
  last: ScoredTask;
  /** The last score times the probability of recall, from 0 to 1. */
  mastery: number;
  due: Instant;
}

/** Has an entry for each lab that has a result. `results` must be sorted by time. */
export function computeLabStandings(results: readonly ScoredTask[], now: Instant): Map<string, LabStanding> {
  const memories = new Map<string, { last: ScoredTask; memory: Memory }>();
  for (const last of results)
    memories.set(last.id, { last, memory: reviewMemory(memories.get(last.id)?.memory, last.at, last.grade) });
  return new Map(
    [...memories].map(([id, { last, memory }]) => [
      id,
      { last, mastery: last.score * recallOf(memory, now), due: dueTimeOf(memory) },
    ]),
  );
}

/** Whether the lab was solved in its last attempt and is due for review. */
export const isLabDue = (standing: LabStanding | undefined, now: Instant): boolean =>
  standing !== undefined && !isFailure(standing.last) && standing.due <= now;

/** Cheaper than the whole model. */
export function dueLabs(labs: readonly Lab[], progress: UserProgress, now: Instant): Lab[] {
  const byId = new Map(labs.map((lab) => [lab.id, lab]));
  const results = new TaskHistory(progress, (id) => byId.get(id), now).results.filter(({ withdrawn }) => !withdrawn);
  const standings = computeLabStandings(results, now);
  return labs.filter(({ id }) => isLabDue(standings.get(id), now));
}

export interface DrillStanding {
  runs: number;
  done: number;
  /** The shortest time among completed runs. `keys` is the fewest keystrokes among them. */
  best?: number;
  keys?: number;
  last?: Instant;
  due?: Instant;
}

export const groupRunsByDrill = (runs: readonly DrillRun[]): Map<string, DrillRun[]> =>
  Map.groupBy(runs, ({ drill }) => drill);

/** Returns the drill's last run without the solution, if that was a miss. Skipping a drill that needs the internet is none. */
export function findOpenMiss(drill: Drill, runs: readonly DrillRun[]): DrillRun | undefined {
  const last = runs.findLast(({ repeat }) => !repeat);
  return last && isMiss(last, drill.par) && (last.done || worksOffline(drill)) ? last : undefined;
}

/** The groups that work offline, and of which the user has not played any drill. */
export function listUnmetGroups(sources: StudySources, progress: UserProgress): Set<DrillGroup> {
  const played = new Set(progress.drills.map(({ drill }) => drill));
  const drills = listAvailableDrills(sources).filter(worksOffline);
  const met = new Set(drills.filter(({ id }) => played.has(id)).map(({ group }) => group));

  return new Set(drills.map(({ group }) => group).filter((group) => !met.has(group)));
}

const missedDrillDelay = 600_000;

/**
 * Computes the standing from the runs of one drill, given oldest first. After a miss, the drill is due again in ten
 * minutes, even if the user solved it when it was repeated in the same round.
 */
export function computeDrillStanding(saved: readonly DrillRun[], par: number, now: Instant): DrillStanding {
  const runs = saved.map((run) => (run.at > now ? { ...run, at: now } : run));
  const done = runs.filter((run) => run.done);

  // A time of 0 was not measured.
  const times = done.map(({ time }) => time).filter((time) => time > 0);
  const last = runs.at(-1);
  const unaided = runs.filter(({ repeat }) => !repeat);
  let memory: Memory | undefined;
  for (const run of unaided) memory = reviewMemory(memory, run.at, gradeDrillRun(run, par));

  const lastUnaided = unaided.at(-1);
  const due = memory && lastUnaided && !isMiss(lastUnaided, par) ? dueTimeOf(memory) : undefined;
  return {
    runs: runs.length,
    done: done.length,
    ...(times.length > 0 ? { best: Math.min(...times) } : {}),
    ...(done.length > 0 ? { keys: Math.min(...done.map(({ keys }) => keys)) } : {}),
    ...(last ? { last: last.at, due: due ?? last.at + missedDrillDelay } : {}),
  };
}
