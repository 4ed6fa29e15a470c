// The drills that a sprint can have, and the figures of past sprints, which are derived from the saved runs.
import type { Instant } from '#lib/sim/index.ts';
import { type Drill, worksOffline } from '../../labs/index.ts';
import type { DrillRun } from '../index.ts';
import { sumOf } from './practiceLevel.ts';

export const sprintRound = { name: 'sprint', title: 'Sprint', length: 10, minutes: 4, minRight: 8 } as const;

const maxTargetSeconds = 35;
const recentRuns = 50;

export const isSprintDrill = (drill: Pick<Drill, 'group' | 'par' | 'solution'>): boolean =>
  worksOffline(drill) &&
  drill.par <= maxTargetSeconds &&
  drill.solution.length === 1 &&
  /^kubectl (?!.*\bkubectl\b)/.test(drill.solution[0] ?? '');

export interface SprintResult {
  at: Instant;
  /** Undefined unless all its drills were solved. */
  speed: number | undefined;
  /** A sprint with a chosen seed can be rehearsed, so it sets no record. */
  isSeeded: boolean;
  /** Too few answers were right the first time for a record. */
  isInaccurate?: true;
}

/** The target times as a percentage of the time used. Undefined if no time was used. */
export function computeSpeed(runs: readonly Pick<DrillRun, 'time' | 'par'>[]): number | undefined {
  const seconds = sumOf(runs, ({ time }) => time) / 1000;
  return seconds === 0 ? undefined : Math.round((100 * sumOf(runs, ({ par = 0 }) => par)) / seconds);
}

/** Whether too few answers were right the first time for a record. A saved sprint has the `minRight` of its release. */
export const isInaccurateSprint = (
  runs: readonly Pick<DrillRun, 'firstTry'>[],
  minRight: number = sprintRound.minRight,
): boolean => runs.filter(({ firstTry }) => firstTry).length < minRight;

/** The sprints that were played to the end, oldest first. */
export function listSprints(runs: readonly DrillRun[]): SprintResult[] {
  const rounds = new Map<Instant, DrillRun[]>();
  for (const run of runs)
    if (run.round?.name === sprintRound.name) rounds.set(run.round.at, [...(rounds.get(run.round.at) ?? []), run]);
  return [...rounds].flatMap(([at, own]) => {
    const speed = computeSpeed(own);
    if (own.length < sprintRound.length || speed === undefined) return [];
    const isSeeded = own.some(({ round }) => round?.seed !== undefined);
    const isInaccurate = isInaccurateSprint(own, own[0]?.round?.minRight ?? 0);
    return {
      at,
      speed: own.every(({ done }) => done) ? speed : undefined,
      isSeeded,
      ...(isInaccurate && { isInaccurate }),
    };
  });
}

export function findSprintRecord(sprints: readonly SprintResult[]): number | null {
  const speeds = sprints.flatMap(({ speed, isSeeded, isInaccurate }) =>
    isSeeded || isInaccurate ? [] : (speed ?? []),
  );
  return speeds.length > 0 ? Math.max(...speeds) : null;
}

export interface DrillStatistics {
  sprints: { count: number; record: number | null };
  /** How many of the latest drills were right the first time. Runs of earlier releases are not included. */
  accuracy: { right: number; of: number };
}

export function computeDrillStatistics(runs: readonly DrillRun[]): DrillStatistics {
  const sprints = listSprints(runs);
  const recent = runs.filter(({ firstTry, repeat }) => firstTry !== undefined && !repeat).slice(-recentRuns);
  return {
    sprints: { count: sprints.length, record: findSprintRecord(sprints) },
    accuracy: { right: recent.filter(({ firstTry }) => firstTry).length, of: recent.length },
  };
}
