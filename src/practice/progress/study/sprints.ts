// The drills that a sprint can have, and the figures of past sprints, which are derived from the saved runs.
import { groupPairs } from '#lib/groupPairs.ts';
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
  /^kubectl (?!edit |.*\bkubectl\b)/.test(drill.solution[0] ?? '');

export interface SprintResult {
  at: Instant;
  speed: number;
  /** A record needs all drills solved. */
  hasSkips: boolean;
  /** A sprint with a chosen seed can be rehearsed, so it sets no record. */
  isSeeded: boolean;
  /** Too few answers were right the first time for a record. */
  isInaccurate?: true;
}

/** The seconds that a skipped drill costs in addition to its time. */
export const computeSkipPenalty = (par: number): number => 2 * par;

/** The target times of the solved drills as a percentage of all time used, with penalties. Undefined if that is 0. */
export function computeSpeed(runs: readonly Pick<DrillRun, 'done' | 'time' | 'par'>[]): number | undefined {
  const earned = sumOf(runs, ({ done, par = 0 }) => (done ? par : 0));
  const penalties = sumOf(runs, ({ done, par = 0 }) => (done ? 0 : computeSkipPenalty(par)));
  const seconds = sumOf(runs, ({ time }) => time) / 1000 + penalties;
  return seconds === 0 ? undefined : Math.round((100 * earned) / seconds);
}

/** Whether too few answers were right the first time for a record. A saved sprint has the `minRight` of its release. */
export const isInaccurateSprint = (
  runs: readonly Pick<DrillRun, 'firstTry'>[],
  minRight: number = sprintRound.minRight,
): boolean => runs.filter(({ firstTry }) => firstTry).length < minRight;

/** The sprints that were played to the end, oldest first. */
export function listSprints(runs: readonly DrillRun[]): SprintResult[] {
  const rounds = groupPairs(runs.flatMap((run) => (run.round?.name === sprintRound.name ? [[run.round.at, run]] : [])));
  return [...rounds].flatMap(([at, own]) => {
    const speed = computeSpeed(own);
    if (own.length < sprintRound.length || speed === undefined) return [];
    const isSeeded = own.some(({ round }) => round?.seed !== undefined);
    const isInaccurate = isInaccurateSprint(own, own[0]?.round?.minRight ?? 0);
    return {
      at,
      speed,
      hasSkips: own.some(({ done }) => !done),
      isSeeded,
      ...(isInaccurate && { isInaccurate }),
    };
  });
}

export function findSprintRecord(sprints: readonly SprintResult[]): number | null {
  const speeds = sprints.flatMap(({ speed, hasSkips, isSeeded, isInaccurate }) =>
    hasSkips || isSeeded || isInaccurate ? [] : speed,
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
