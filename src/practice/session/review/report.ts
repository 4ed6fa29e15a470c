// Builds the review of an attempt from its steps and their grades.
import type { Lab } from '../../labs/index.ts';
import { timeFaults } from '../../review/evidence.ts';
import type { StateGrade } from '../../review/record.ts';
import { findSlips, type GradeSeries } from '../../review/slips.ts';
import { type AttemptClock, computeTimeBreakdown, createAttemptClock } from '../../review/time.ts';
import type { TimelineStep } from '../../review/timeline.ts';
import type {
  AttemptReview,
  GradingProgress,
  LabAlternatives,
  ReviewedCheck,
  ReviewedCommand,
  ShorterCommand,
} from '../../review/types.ts';
import type { RecordedAttempt } from './grading.ts';

const findCheck = (grade: StateGrade | undefined, id: string) => grade?.checks.find((check) => check.id === id);

function reviewCommand(step: TimelineStep, index: number, grades: GradeSeries, clock: AttemptClock): ReviewedCommand {
  const before = grades[index];
  const after = grades[index + 1];
  const listChanged = (holdsNow: boolean): string[] =>
    (after?.checks ?? [])
      .filter(({ id, holds }) => holds === holdsNow && findCheck(before, id)?.holds === !holdsNow)
      .map(({ id }) => id);
  const { kind, line, host = null, end, inputs } = step;
  return {
    number: index + 1,
    kind,
    line,
    host,
    at: clock(step.at),
    duration: end ? clock(end.at) - clock(step.startedAt) : null,
    status: end?.status ?? null,
    points: after?.points ?? null,
    changed: step.change !== undefined || before !== after,
    continued: step.isContinued ?? false,
    passed: listChanged(true),
    broke: listChanged(false),
    inputs,
  };
}

function reviewCheck({ id, title, weight }: Lab['checks'][number], grades: GradeSeries): ReviewedCheck {
  const history = grades.map((grade) => findCheck(grade, id)?.holds);
  const last = findCheck(grades.at(-1), id);
  const findings = (last?.findings ?? []).map(({ expected, found }) => ({ expected, found }));
  const about = { id, title, weight, findings };
  if (!last) return { ...about, outcome: 'unknown', command: null };
  const index = history.findLastIndex((holds) => holds !== last.holds);
  if (index < 0) return { ...about, outcome: last.holds ? 'intact' : 'never reached', command: null };
  if (history[index] === undefined) return { ...about, outcome: last.holds ? 'passed' : 'failed', command: null };
  return { ...about, outcome: last.holds ? 'passed' : 'broken', command: index + 1 };
}

function listNotices({ record }: RecordedAttempt, hasMissingGrades: boolean): string[] {
  if (record.isTruncated) return ['The record reached its size limit, so later commands and scores are missing.'];
  if (!record.isRestorable)
    return ['Another version of cka-lab recorded this attempt, so it cannot be graded again or retried.'];
  if (record.hasGaps) return ['The record is incomplete, so some commands may be missing.'];
  return hasMissingGrades ? ['Some states of this attempt were not saved, so their scores are missing.'] : [];
}

interface ReviewInputs {
  /** Also hides which output was the evidence of a fault. */
  hidesSolution: boolean;
  shorter: readonly ShorterCommand[];
  /** Set while some states are still to be graded. */
  grading: GradingProgress | undefined;
}

export function buildReview(
  attempt: RecordedAttempt,
  { hidesSolution, shorter, grading }: ReviewInputs,
): Omit<AttemptReview, keyof LabAlternatives> {
  const { record, lab, timeline, isInProgress, gradeSeries: grades } = attempt;
  const { steps, events } = timeline;
  const clock = createAttemptClock(timeline, attempt.record.header.exam !== undefined);
  const wasChecked = events.findLast(({ type }) => type === 'check' || type === 'start')?.type === 'check';
  return {
    ...record.header,
    inProgress: isInProgress,
    canRetry: record.isRestorable && steps.length > 0,
    points: grades.at(-1)?.points ?? null,
    commands: steps.map((step, i) => reviewCommand(step, i, grades, clock)),
    checks: lab.checks.map((check) => reviewCheck(check, grades)),
    requests: events.flatMap((event) => {
      if (event.type !== 'check' && event.type !== 'hint' && event.type !== 'why' && event.type !== 'solution')
        return [];
      const command = steps.filter((step) => step.at <= event.at).length;
      return [{ kind: event.type, at: clock(event.at), command, ...('text' in event && { text: event.text }) }];
    }),
    // A slip or a repair is proven only by the whole series of grades.
    slips: grading ? [] : findSlips(steps, grades, lab.task, !isInProgress || wasChecked),
    shorter,
    time: { ...computeTimeBreakdown(timeline, clock, record.header.exam !== undefined), target: lab.minutes * 60_000 },
    faults: hidesSolution || grading ? [] : timeFaults(lab.incident?.faults ?? [], steps, grades, clock),
    solution: hidesSolution ? null : lab.solution,
    notices: listNotices(attempt, !grading && grades.includes(undefined)),
    ...(grading && { grading }),
  };
}
