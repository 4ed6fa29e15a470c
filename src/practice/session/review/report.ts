// Builds the review of an attempt from its steps and their grades.
import type { StepHarm } from '../../diagnosis/incident/harmOfSteps.ts';
import { sharesFinding } from '../../diagnosis/trial.ts';
import { isSafeguardsCheck } from '../../labs/checks/safeguards/spec.ts';
import { scoreFindings } from '../../labs/grade.ts';
import type { Lab } from '../../labs/index.ts';
import { groupByItem } from '../../labs/items/results.ts';
import { timeFaults } from '../../review/evidence.ts';
import { isChangeOrSubmission, type StateGrade } from '../../review/record.ts';
import { type DecidedSlip, type GradeSeries, listReviewSlips } from '../../review/slips.ts';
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

/** In an incident, a command breaks a check only if its changes do so on the solved cluster, as they did in the user's. */
const listHarmedChecks = (harm: StepHarm, laterGrades: GradeSeries): string[] =>
  harm.filter((check) => laterGrades.some((grade) => sharesFinding(check, grade?.checks ?? []))).map(({ id }) => id);

/** A check of an incident can also stop holding after a right repair, which exposes the next fault. */
function blameHarm(check: ReviewedCheck, commands: readonly ReviewedCommand[]): ReviewedCheck {
  if (check.outcome !== 'broken') return check;

  const harmful = commands.findLast(({ number, broke }) => number <= (check.command ?? 0) && broke.includes(check.id));
  return harmful ? { ...check, command: harmful.number } : { ...check, outcome: 'failed', command: null };
}

/** When all of these checks came to hold, or stopped holding. */
function findOutcome(
  checks: readonly { id: string }[],
  grades: GradeSeries,
): Pick<ReviewedCheck, 'outcome' | 'command'> {
  const history = grades.map((grade) => {
    const verdicts = checks.map(({ id }) => findCheck(grade, id)?.holds);
    return verdicts.includes(undefined) ? undefined : verdicts.every(Boolean);
  });
  const holds = history.at(-1);
  if (holds === undefined || checks.length === 0) return { outcome: 'unknown', command: null };

  const index = history.findLastIndex((earlier) => earlier !== holds);
  if (index < 0) return { outcome: holds ? 'intact' : 'never reached', command: null };
  if (history[index] === undefined) return { outcome: holds ? 'passed' : 'failed', command: null };
  return { outcome: holds ? 'passed' : 'broken', command: index + 1 };
}

function reviewCheck({ id, title, weight }: Lab['checks'][number], grades: GradeSeries): ReviewedCheck {
  const findings = (findCheck(grades.at(-1), id)?.findings ?? []).map(({ expected, found }) => ({ expected, found }));

  return { id, title, weight, findings, ...findOutcome([{ id }], grades) };
}

function reviewItems(lab: Lab, grades: GradeSeries): AttemptReview['items'] {
  const last = grades.at(-1);
  if (!last || !lab.checks.every(({ id }) => findCheck(last, id))) return undefined;

  const { results } = scoreFindings(lab, last.checks);
  return groupByItem(lab.task, results)?.map((row) => {
    const { item } = row;
    const shared = results.filter(({ items }) => item && items?.includes(item.number));
    return { ...row, ...findOutcome(row.results.length > 0 ? row.results : shared, grades) };
  });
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
  slips: readonly DecidedSlip[];
  /** For each step of an incident. Empty until they have been tested. */
  harm: readonly StepHarm[];
  /** Set while some states are still to be graded. */
  grading: GradingProgress | undefined;
  recordedPoints: number | undefined;
}

export function buildReview(
  attempt: RecordedAttempt,
  { hidesSolution, shorter, slips, harm, grading, recordedPoints }: ReviewInputs,
): Omit<AttemptReview, keyof LabAlternatives> {
  const { record, lab, timeline, isInProgress, gradeSeries: grades } = attempt;
  const { steps, events } = timeline;
  const clock = createAttemptClock(timeline, attempt.record.header.exam !== undefined);
  const points = grades.at(-1)?.points;
  const isRescored = points !== undefined && recordedPoints !== undefined && points !== recordedPoints;
  const commands = steps.map((step, i) => ({
    ...reviewCommand(step, i, grades, clock),
    ...(lab.incident && { broke: listHarmedChecks(harm[i] ?? [], grades.slice(i + 1)) }),
  }));
  return {
    ...record.header,
    inProgress: isInProgress,
    isSubmitted: record.header.exam !== undefined || events.findLast(isChangeOrSubmission)?.type === 'check',
    canRetry: record.isRestorable && steps.length > 0,
    points: isRescored ? recordedPoints : (points ?? null),
    startPoints: grades[0]?.points ?? null,
    commands,
    checks: lab.checks
      .filter(
        (check) => !isSafeguardsCheck(check) || grades.some((grade) => findCheck(grade, check.id)?.holds === false),
      )
      .map((check) => reviewCheck(check, grades))
      .map((check) => (lab.incident ? blameHarm(check, commands) : check)),
    items: reviewItems(lab, grades),
    requests: events.flatMap((event) => {
      if (event.type !== 'check' && event.type !== 'hint' && event.type !== 'why' && event.type !== 'solution')
        return [];
      const command = steps.filter((step) => step.at <= event.at).length;
      return [{ kind: event.type, at: clock(event.at), command, ...('text' in event && { text: event.text }) }];
    }),
    // A slip or a repair is proven only by the whole series of grades.
    slips: grading ? [] : listReviewSlips(steps, grades, lab.task, slips),
    shorter,
    time: { ...computeTimeBreakdown(timeline, clock, record.header.exam !== undefined), target: lab.minutes * 60_000 },
    faults: hidesSolution || grading ? [] : timeFaults(lab.incident?.faults ?? [], steps, grades, clock),
    solution: hidesSolution ? null : lab.solution,
    notices: [
      ...listNotices(attempt, !grading && grades.includes(undefined)),
      ...(isRescored ? ["This is the recorded score. The commands and checks below are scored by today's rules."] : []),
    ],
    ...(grading && { grading }),
  };
}
