// The drills that a sprint can have, and the figures of past sprints, which are derived from the saved runs.
import type { Instant } from '#lib/sim/index.ts';
import { type Drill, worksOffline } from '../../labs/index.ts';
import type { DrillRun } from '../index.ts';
import { sumOf } from './practiceLevel.ts';

export const sprintRound = { name: 'sprint', title: 'Sprint', length: 10, minutes: 4 } as const;

const maxTargetSeconds = 35;
const recentRuns = 50;

export const isSprintDrill = (drill: Pick<Drill, 'group' | 'par' | 'solution'>): boolean =>
  worksOffline(drill) &&
  drill.par <= maxTargetSeconds &&
  drill.solution.length === 1 &&
  /^kubectl (?!.*\bkubectl\b)/.test(drill.solution[0] ?? '');

export interface SprintResult {
  at: Instant;
  /** The targets of the solved drills as a percentage of the time used for all. */
  speed: number;
  /** It had no chosen seed, and all its drills were solved. */
  canSetRecord: boolean;
}

/** The sprints that were played to the end, oldest first. */
export function listSprints(runs: readonly DrillRun[]): SprintResult[] {
  const rounds = new Map<Instant, DrillRun[]>();
  for (const run of runs)
    if (run.round?.name === sprintRound.name) rounds.set(run.round.at, [...(rounds.get(run.round.at) ?? []), run]);
  return [...rounds].flatMap(([at, own]) => {
    const seconds = sumOf(own, ({ time }) => time) / 1000;
    if (own.length < sprintRound.length || seconds === 0) return [];
    const speed = Math.round((100 * sumOf(own, ({ done, par = 0 }) => (done ? par : 0))) / seconds);
    return { at, speed, canSetRecord: own.every(({ done, round }) => done && round?.seed === undefined) };
  });
}

export function findSprintRecord(sprints: readonly SprintResult[]): number | null {
  const speeds = sprints.flatMap(({ speed, canSetRecord }) => (canSetRecord ? speed : []));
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
