// Submits the work of a script as a test. It takes the user's route: the record, the diagnosis with `why`, the saved slips
// and the loss.
import { readPages } from '#app/content/labs.ts';
import { copyClusterState } from '#cluster/copy.ts';
import { forkCluster, type ScriptRun, type ScriptStep } from '#practice/diagnosis/scripts.ts';
import type { DiagnosedTask, Diagnosis, Work } from '#practice/diagnosis/types.ts';
import { type CheckResult, givenFilesOf } from '#practice/labs/index.ts';
import type { SavedSlip } from '#practice/labs/slips.ts';
import { describeLoss } from '#practice/progress/study/losses.ts';
import type { AttemptEvent, AttemptRecord } from '#practice/review/record.ts';
import { scoreLab } from '#practice/runner/score.ts';
import { createMemorySessionStore } from '#practice/session/memoryStore.ts';
import { diagnoseRecord, maxDiagnosisWork } from '#practice/session/review/diagnosis.ts';
import { RecordedAttempt, savedSnapshot } from '#practice/session/review/grading.ts';
import { initialClusterState } from '../labs/learner.ts';

export interface TypedWork extends Work {
  steps: readonly Omit<ScriptStep, 'after'>[];
}

export interface Submission {
  /** Those of the failed checks. */
  results: readonly CheckResult[];
  diagnosis: Diagnosis | undefined;
  slips: readonly SavedSlip[];
  opensLoss: boolean;
}

/** A state has the key of the step that follows it. */
function listEvents({ steps }: TypedWork, points: number): AttemptEvent[] {
  const ofSteps = steps.flatMap(
    ({ kind, line, input, shell, effects, hasFailed, at, loadBefore }, i): AttemptEvent[] => {
      const event = { step: String(i), at };
      const mayChange = loadBefore() !== undefined;
      return [
        { ...event, type: 'start', kind, line, shell, host: shell?.host },
        ...(input ? [{ ...event, type: 'input', name: '-', text: input } as const] : []),
        ...(mayChange ? [{ ...event, type: 'change', before: i } as const] : []),
        ...(effects ? [{ ...event, type: 'effects', effects } as const] : []),
        { ...event, type: 'end', status: Number(hasFailed) },
      ];
    },
  );

  const at = steps.at(-1)?.at ?? 0;
  return [
    { type: 'enter', at: 0 },
    ...ofSteps,
    { type: 'check', score: { mode: 'test', points, results: [] }, at },
    { type: 'close', state: steps.length, at },
  ];
}

/** `solution` saves running the solution for each script. */
export function submitWork(
  { lab, before }: DiagnosedTask,
  work: TypedWork,
  solution?: ScriptRun,
  isQuick = false,
): Submission {
  const files = givenFilesOf(lab);
  const { points, results } = scoreLab(lab, forkCluster(work.state), before, (path) => files[path]);
  const record: AttemptRecord = {
    header: { id: 1, lab: lab.id, title: lab.title, startedAt: 0 },
    setup: { template: lab, before },
    events: listEvents(work, points),
    hasGaps: false,
    isTruncated: false,
    isRestorable: true,
    isFromOtherBuild: false,
  };

  const store = createMemorySessionStore([lab], initialClusterState, () => 0, { pages: readPages() });
  const records = {
    read: () => record,
    readState: (_: number, key: number) => copyClusterState(work.steps[key]?.loadBefore() ?? work.state),
    readGrades: () => ({}),
    readFile: () => undefined,
    recordFiles: () => {},
    saveGrades: () => {},
  };
  const attempt = new RecordedAttempt(store, records, 1, savedSnapshot);
  const options = { maxWork: maxDiagnosisWork.patient, isQuick, ...(solution && { solution }) };
  const { diagnosis, slips = [] } = diagnoseRecord(store, attempt, results, options);

  return {
    results: results.filter(({ findings }) => findings.length > 0),
    diagnosis,
    slips,
    opensLoss: points < 100 && !describeLoss({ points }, slips).isCareless,
  };
}

export const describeSubmission = ({ slips, opensLoss }: Submission): string =>
  `Saved: ${[...slips.map(({ kind }) => `slip ${kind}`), opensLoss ? 'a loss' : 'no loss'].join(', ')}`;
