// Builds the result of a drill, its saved run, and the summary of its round.

import { worksOffline } from '../../labs/index.ts';
import type { DrillRun } from '../../progress/index.ts';
import {
  computeSkipPenalty,
  computeSpeed,
  findSprintRecord,
  isInaccurateSprint,
  isMiss,
  sprintRound,
} from '../../progress/study/index.ts';
import { computeRoundTotals } from './rounds.ts';
import type { RunningDrill, RunningRound } from './running.ts';
import { buildCorrection, compareWithSolution } from './solution.ts';
import type { DrillResult, DrillRound, SprintScore } from './types.ts';

export function buildDrillResult(round: RunningRound, running: RunningDrill, done: boolean, time: number): DrillResult {
  const { drill, keys, best, lines, answerLines, answers, isHinted, ignoresSpeed } = running;
  const inPar = done && time <= drill.par * 1000;
  const slips = [...answers.slips];
  const firstTry = slips.length === 0 && !isHinted;
  const hasPenalty = round.name === sprintRound.name && (!done || isHinted);
  return {
    drill: drill.id,
    title: drill.title,
    done,
    time,
    par: drill.par,
    keys,
    inPar,
    ...(isHinted && { isHinted }),
    ...(ignoresSpeed && { ignoresSpeed }),
    ...(hasPenalty && { penalty: computeSkipPenalty(drill.par) }),
    ...(slips.length > 0 && { slips, correction: buildCorrection(drill, slips, answers.findRightLine()) }),
    missed: isMiss({ done, time, firstTry, ignoresSpeed }, drill.par) && (done || worksOffline(drill)),
    isBest: done && !isHinted && best !== undefined && time < best,
    ...compareWithSolution(drill, lines, answerLines, { done, inPar, keys, slips }),
  };
}

const describeFirstTry = ({ done, slips, isHinted }: DrillResult): { firstTry: boolean } => ({
  firstTry: done && !slips && !isHinted,
});

/** In a sprint, a drill with a hint is scored and saved as skipped. */
const isScored = ({ done, penalty }: DrillResult): boolean => done && penalty === undefined;

/** A drill without a result is saved as not done. */
export function buildDrillRun(round: RunningRound, running: RunningDrill, time: number): DrillRun {
  const { drill, result } = running;
  const done = result !== undefined && isScored(result);
  return {
    drill: drill.id,
    at: running.shownAt,
    done,
    time,
    keys: running.keys,
    ...(running.ignoresSpeed && { ignoresSpeed: true }),
    ...(result && (done || worksOffline(drill)) && describeFirstTry(result)),
    ...(round.name === sprintRound.name && { par: drill.par }),
    round: {
      name: round.name,
      at: round.startedAt,
      ...(round.seed !== undefined && { seed: round.seed }),
      ...(round.name === sprintRound.name && { minRight: sprintRound.minRight }),
    },
    ...(running.slips && { slips: running.slips }),
    ...(running.isRepeat ? { repeat: true } : {}),
  };
}

function scoreSprint({ results, seed, sprints }: RunningRound): SprintScore {
  const speed = computeSpeed(results.map((result) => ({ ...result, done: isScored(result) })));
  const finalSpeed = results.length === sprintRound.length ? speed : undefined;
  const record = findSprintRecord(sprints);
  const isInaccurate = finalSpeed !== undefined && isInaccurateSprint(results.map(describeFirstTry));
  const isEligible = results.every(isScored) && !isInaccurate && seed === undefined;
  const isRecord = finalSpeed !== undefined && isEligible && finalSpeed > (record ?? 0);
  const speeds = [...sprints.map((sprint) => sprint.speed), finalSpeed].filter((each) => each !== undefined);
  return { speed, record, isRecord, seed, speeds, ...(isInaccurate && { isInaccurate }) };
}

export function summarizeRound(round: RunningRound): DrillRound {
  const { name, title, results, earlier, until, shown, queue } = round;
  return {
    name,
    title,
    results: [...results],
    totals: computeRoundTotals(results),
    earlier,
    missed: [...new Set(results.filter((result) => result.missed).map(({ drill }) => drill))],
    unplayed: until === undefined ? shown + queue.length - results.length : 0,
    ...(name === sprintRound.name && { sprint: scoreSprint(round) }),
  };
}
