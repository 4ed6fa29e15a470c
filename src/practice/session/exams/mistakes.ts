// Finds recurring mistakes by comparing an exam with earlier exams and lab attempts.
import type { Instant } from '#lib/sim/index.ts';
import type { CheckResult, LabScore } from '../../labs/index.ts';
import { type SavedSlip, slipDescriptions } from '../../labs/slips.ts';
import type { ExamRecord } from '../../progress/index.ts';
import { listAttemptSlips, listExamTaskSlips } from '../../progress/mistakes.ts';
import type { StudyModel } from '../../progress/study/index.ts';
import { formatTaskNumbers } from './advice.ts';

export interface MistakeReport {
  /** A kind of careless mistake, or `skill` for points that were repeatedly lost on one skill. */
  fault: string;
  skill?: { id: string; title: string };
  /** One or two sentences, which may contain Markdown inline code. */
  text: string;
  /** The numbers of the affected tasks. */
  tasks: readonly number[];
  /** How often the mistake occurred in earlier exams and labs. */
  before: number;
}

/** These findings compare with the starting state. Any other can describe what the task's setup did. */
const comparedWithStart = ['anew', 'changed'];

/** Keeps every finding, but does not call it a mistake if the task started with it. `gradeStart` is slow. */
export function excuseStartingState(score: LabScore, gradeStart: () => LabScore): LabScore {
  const isDoubtful = (slip: string | undefined): boolean =>
    slip !== undefined && slip !== 'unwritten' && !comparedWithStart.includes(slip);
  if (!score.results.some(({ findings }) => findings.some(({ slip }) => isDoubtful(slip)))) return score;
  const { results: start } = gradeStart();
  const excuse = (result: CheckResult): CheckResult => {
    const inherited = start.find(({ id }) => id === result.id)?.findings ?? [];
    const findings = result.findings.map((finding) => {
      const { slip, ...rest } = finding;
      return isDoubtful(slip) && inherited.some((one) => one.slip === slip && one.expected === rest.expected)
        ? rest
        : finding;
    });
    return { ...result, findings };
  };
  return { ...score, results: score.results.map(excuse) };
}

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

function describePlaces({ tasks, before }: Pick<MistakeReport, 'tasks' | 'before'>): string {
  return `${formatTaskNumbers(tasks).replace(/^T/, 't')}${before > 0 ? `, and ${times(before)} in earlier attempts` : ''}`;
}

/** The slips that the user's progress has saved for the exam's tasks. */
function listSlips(record: ExamRecord, { progress: { exams, attempts } }: StudyModel): MistakeReport[] {
  const isEarlier = ({ at }: { at: Instant }): boolean => at < record.startedAt;
  const counts = ({ withdrawn }: { withdrawn?: true }): boolean => !withdrawn;
  const earlier = [
    ...exams.filter(isEarlier).flatMap(({ tasks }) => tasks.filter(counts).flatMap(listExamTaskSlips)),
    ...attempts.filter(isEarlier).filter(counts).flatMap(listAttemptSlips),
  ];

  return Object.entries(slipDescriptions).flatMap(([fault, { mistake: what, habit, examTip: help = habit }]) => {
    const isOwn = ({ kind }: SavedSlip): boolean => kind === fault;
    const tasks = record.tasks.filter((task) => counts(task) && listExamTaskSlips(task).some(isOwn)).map(({ n }) => n);
    const places = { tasks, before: earlier.filter(isOwn).length };
    return tasks.length > 0 ? [{ fault, ...places, text: `${what} (${describePlaces(places)}). ${help}` }] : [];
  });
}

/** Counts the tests and exam tasks that have opened a loss, by the main skill of that loss. */
function listRepeatedLosses(record: ExamRecord, model: StudyModel): MistakeReport[] {
  return [...model.skills.values()].flatMap(({ id, title }) => {
    const own = [...new Set(model.losses.all.filter(({ skills }) => skills[0] === id).map(({ result }) => result))];
    const isLost = (lab: string): boolean => own.some((one) => one.id === lab && one.startedAt === record.startedAt);
    const tasks = record.tasks.filter(({ lab }) => isLost(lab)).map(({ n }) => n);
    const places = { tasks, before: own.filter(({ at }) => at < record.startedAt).length };
    if (tasks.length === 0 || tasks.length + places.before < 2) return [];
    const text = `You repeatedly lost points on "${title}" (${describePlaces(places)}).`;
    return [{ fault: 'skill', skill: { id, title }, ...places, text }];
  });
}

/** Lists an exam's mistakes, most frequent first. */
export const findMistakes = (record: ExamRecord, model: StudyModel): MistakeReport[] =>
  [...listSlips(record, model), ...listRepeatedLosses(record, model)].sort(
    (a, b) => b.tasks.length + b.before - a.tasks.length - a.before,
  );
