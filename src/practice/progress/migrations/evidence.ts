// What results were worth up to save format 5, when every first attempt counted, less the cost of help. These rules
// are frozen.
import type { LabAttempt, LegacyEvidence } from '../attempt.ts';
import type { TaskRecord } from '../examRecord.ts';
import type { LabRecord, UserProgress } from '../progress.ts';

interface TaskHelp {
  hints: number;
  solution: boolean;
}

interface LegacyAttempt extends LabAttempt {
  /** The hints from the day before the attempt. */
  earlierHints?: number;
  /** The user had opened the lab more than a day earlier. */
  seen?: true;
}

/** Attempts that start within this time of the first one belong to the same encounter. */
const encounterDuration = 24 * 3600_000;

const helpOf = ({ hints, earlierHints = 0, helped }: LegacyAttempt): TaskHelp => ({
  hints: Math.max(hints, earlierHints),
  solution: helped === true,
});

const shareAfterHelp = ({ hints, solution }: TaskHelp): number => (solution ? 0 : 1 - Math.min(0.6, hints * 0.2));

/** The first check was the submission. */
function scoreSubmission(attempt: LegacyAttempt): number {
  const { points, firstPoints = points, helpAtSubmission } = attempt;
  const help = helpAtSubmission ?? helpOf(attempt);
  // Before format 5, a failed check may have come before or after the solution, so it counts half.
  const isOrderUnknown = !helpAtSubmission && help.solution && firstPoints < 100;
  return (
    (firstPoints / 100) * (isOrderUnknown ? shareAfterHelp({ ...help, solution: false }) / 2 : shareAfterHelp(help))
  );
}

/** Points that were gained after the submission counted a tenth. */
const scoreFixes = (submission: LegacyAttempt, points: number, help: TaskHelp): number =>
  scoreSubmission(submission) +
  (0.1 * Math.max(0, points - (submission.firstPoints ?? submission.points)) * shareAfterHelp(help)) / 100;

function scoreEncounter(first: LegacyAttempt, repeats: readonly LegacyAttempt[]): LegacyEvidence {
  let submission = first;
  let help = helpOf(first);
  let points = first.points;
  let score = scoreFixes(first, points, help);
  for (const later of repeats) {
    if (points === 100 || later.startedAt - first.at >= encounterDuration) continue;
    const own = helpOf(later);
    if (submission.unchecked) {
      [submission, help, points] = [later, own, later.points];
      score = scoreFixes(later, points, help);
      continue;
    }
    help = { hints: Math.max(help.hints, own.hints), solution: help.solution || own.solution };
    score = Math.max(score, scoreFixes(submission, later.points, help));
    points = Math.max(points, later.points);
  }
  return { score, at: first.at, points, time: submission.time };
}

/** Before format 5, a reset forgot help. The lab's record then has help, and a start, that no attempt accounts for. */
function hasLostHelp(record: LabRecord | undefined, own: readonly LabAttempt[]): boolean {
  if (!record || record.openedAt !== undefined) return false;
  const isSolutionLost = record.solutionSeen && !own.some(({ helped }) => helped);
  const hints = own.reduce((sum, attempt) => sum + attempt.hints, 0);
  return record.attempts > own.length && (isSolutionLost || record.hints > hints);
}

/** Has an entry for the first attempt at each lab, unless that attempt did not count. */
export function scoreLegacyAttempts({ labs, attempts, opened }: UserProgress): Map<LabAttempt, LegacyEvidence> {
  const isInProgress = ({ lab, startedAt, unchecked, helped }: LabAttempt): boolean =>
    unchecked === true && !helped && opened?.lab === lab && opened.startedAt === startedAt;
  const evidence = new Map<LabAttempt, LegacyEvidence>();
  for (const lab of new Set(attempts.map((attempt) => attempt.lab))) {
    const own: LegacyAttempt[] = attempts.filter((attempt) => attempt.lab === lab).sort((a, b) => a.at - b.at);
    const [first, ...repeats] = own.filter((attempt) => !isInProgress(attempt));
    if (first && !first.seen && !hasLostHelp(labs[lab], own)) evidence.set(first, scoreEncounter(first, repeats));
  }
  return evidence;
}

/** Each built-in page counted like a hint. Undefined if the task counted with its points. */
export function scoreLegacyExamTask({ pages = [], points, time }: TaskRecord, at: number): LegacyEvidence | undefined {
  if (pages.length === 0) return undefined;
  return { score: (points / 100) * shareAfterHelp({ hints: pages.length, solution: false }), at, points, time };
}

/** The first releases saved only a lab's best result. It is known to be the first one only after a single check. */
export const describeUndatedResult = ({
  best,
  fastest = 0,
  checks,
  hints,
  solutionSeen,
}: LabRecord): LabRecord['undated'] =>
  checks > 0
    ? { points: best, time: fastest, ...((checks > 1 || hints > 0 || solutionSeen) && { seen: true }) }
    : undefined;
