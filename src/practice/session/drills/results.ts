// Builds the result of a drill, its saved run, and the summary of its round.

import { worksOffline } from '../../labs/index.ts';
import type { DrillRun } from '../../progress/index.ts';
import { computeSpeed, findSprintRecord, isInaccurateSprint, isMiss, sprintRound } from '../../progress/study/index.ts';
import { computeRoundTotals } from './rounds.ts';
import type { RunningDrill, RunningRound } from './running.ts';
import { buildCorrection, compareWithSolution } from './solution.ts';
import type { DrillResult, DrillRound, SprintScore } from './types.ts';

export function buildDrillResult(running: RunningDrill, done: boolean, time: number): DrillResult {
  const { drill, keys, best, lines, answerLines, answers } = running;
  const inPar = done && time <= drill.par * 1000;
  const slips = [...answers.slips];
  const firstTry = slips.length === 0;
  return {
    drill: drill.id,
    title: drill.title,
    done,
    time,
    par: drill.par,
    keys,
    inPar,
    ...(!firstTry && { slips, correction: buildCorrection(drill, slips, answers.findRightLine()) }),
    missed: isMiss({ done, time, firstTry }, drill.par) && (done || worksOffline(drill)),
    isBest: done && best !== undefined && time < best,
    ...compareWithSolution(drill, lines, answerLines, { done, inPar, keys, slips }),
  };
}

const describeFirstTry = ({ done, slips }: DrillResult): { firstTry: boolean } => ({ firstTry: done && !slips });

/** A drill without a result is saved as not done. */
export function buildDrillRun(round: RunningRound, running: RunningDrill, time: number): DrillRun {
  const { drill, result } = running;
  const done = result?.done ?? false;
  return {
    drill: drill.id,
    at: running.shownAt,
    done,
    time,
    keys: running.keys,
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
  const speed = results.every(({ done }) => done) ? computeSpeed(results) : undefined;
  const finalSpeed = results.length === sprintRound.length ? speed : undefined;
  const record = findSprintRecord(sprints);
  const isInaccurate = finalSpeed !== undefined && isInaccurateSprint(results.map(describeFirstTry));
  const isRecord = finalSpeed !== undefined && !isInaccurate && seed === undefined && finalSpeed > (record ?? 0);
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
