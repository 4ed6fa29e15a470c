// The exam report: results and explanations per task and check, scores by domain and competency, a comparison with
// earlier attempts, and time usage.

import type { Diagnosis } from '../../diagnosis/types.ts';
import {
  type CheckResult,
  type DocsPage,
  domains,
  domainWeights,
  type ExamDomain,
  explainLab,
  type Lab,
} from '../../labs/index.ts';
import { addCheckPoints, addTaskPoints, roundToTenth, type TaskWithPoints } from '../../progress/examPoints.ts';
import {
  type ExamRecord,
  isMeasurement,
  type TaskRecord,
  type UserProgress,
  wasAttempted,
} from '../../progress/index.ts';
import { estimateScoreAt, isExamTaskRepaired, type ScoreRange } from '../../progress/study/index.ts';
import type { FaultChain, SavedDiagnosis } from '../../review/record.ts';
import { buildExamAdvice, type ReportCause } from './advice.ts';
import { labForTask } from './hosts.ts';
import { findMistakes, type MistakeReport } from './mistakes.ts';
import { addDiagnosedPassages, listTaskPassages, type TaskPassages } from './passages.ts';
import { type PracticeSources, type PracticeSuggestion, suggestPractice, tasksWithLostPoints } from './suggestions.ts';

export interface TaskReport extends TaskWithPoints, TaskPassages {
  attempted: boolean;
  /** The task has lost points, and the user has solved it or another task on its subject since. */
  repaired: boolean;
  /** An earlier release saved the task, and did not record that it was not attempted. */
  mayBeAttempted?: true;
  /** The user had seen the task, its shape or its faults before the exam. */
  seen: boolean;
  /** The built-in pages that were opened. */
  pages: readonly string[];
  /** `explanation` is Markdown and `solution` is bash. They are undefined if this version does not include the lab. */
  explanation?: string;
  /** The task with its values, in Markdown. */
  text?: string;
  solution?: string;
  /** Finding these is slow, so `addDiagnoses` adds them later. */
  diagnosis?: Diagnosis | undefined;
  chain?: FaultChain | undefined;
}

interface GroupScore {
  name: string;
  /** The points earned out of `weight`, the total weight of the group's tasks. */
  earned: number;
  weight: number;
  percent: number;
}

interface EarlierExam extends Pick<ExamRecord, 'exam' | 'at' | 'score' | 'practice' | 'part' | 'time'> {
  passed: boolean;
}

export interface ExamReport extends ExamRecord {
  /** The 1-based position in the user's exam history. */
  number: number;
  passed: boolean;
  /** The tasks that the user had not seen before, and the score on them out of 100. */
  unseen: { tasks: number; score: number | null };
  /** The estimate right after the exam, and its range. Undefined if there was none. */
  estimate?: ScoreRange;
  tasks: readonly TaskReport[];
  domains: readonly (GroupScore & { domain: ExamDomain })[];
  competencies: readonly (GroupScore & { domain: ExamDomain })[];
  /** All earlier exams, oldest first. */
  earlier: readonly EarlierExam[];
  /** The score change from the previous full exam, in points. Undefined if there is none to compare with. */
  change?: number;
  /** Advice derived from the user's statistics. */
  advice: readonly string[];
  /** The cause of each piece of advice. */
  adviceCauses: readonly ReportCause[];
  /** The mistakes made, and how often each occurred before. */
  faults: readonly MistakeReport[];
  /** The labs to retry, largest loss first. */
  again: readonly string[];
  /** Suggestions for further practice. */
  next: readonly PracticeSuggestion[];
}

function scoreByGroup<Key extends string>(
  tasks: readonly TaskWithPoints[],
  keyOf: (task: TaskRecord) => Key,
  nameOf: (key: Key) => string,
): (GroupScore & { domain: ExamDomain })[] {
  // The tasks come in mixed order, so list the groups in the order of the domains' weights.
  const keys = [...new Set(tasks.toSorted((a, b) => domainWeights[b.domain] - domainWeights[a.domain]).map(keyOf))];
  return keys.map((key) => {
    const own = tasks.filter((task) => keyOf(task) === key);
    const weight = own.reduce((sum, task) => sum + task.weight, 0);
    const earned = own.reduce((sum, task) => sum + task.earned, 0);
    return {
      name: nameOf(key),
      domain: (own[0] as TaskRecord).domain,
      earned: roundToTenth(earned),
      weight,
      percent: Math.round((earned / Math.max(1, weight)) * 100),
    };
  });
}

function scoreUnseenTasks(tasks: readonly TaskWithPoints[]): ExamReport['unseen'] {
  const weight = tasks.reduce((sum, task) => sum + task.weight, 0);
  const earned = tasks.reduce((sum, task) => sum + task.earned, 0);
  return { tasks: tasks.length, score: weight === 0 ? null : roundToTenth((100 * earned) / weight) };
}

export function buildExamReport(
  record: ExamRecord,
  progress: UserProgress,
  sources: PracticeSources & { pages: readonly DocsPage[] },
): ExamReport {
  const { exams: all } = progress;
  const { labs, pages } = sources;
  const at = all.indexOf(record);
  const earlier = all.slice(0, at).map(
    ({ exam, at: when, score, pass, practice, part, time }): EarlierExam => ({
      exam,
      at: when,
      score,
      passed: score >= pass,
      practice,
      ...(part ? { part } : {}),
      time,
    }),
  );
  const { tasks: saved, ...rest } = record;
  const tasks = addTaskPoints(saved);
  const advice = buildExamAdvice(record);
  const before = record.part ? undefined : earlier.findLast(({ part }) => !part);

  // The model has its own copy of the progress.
  const { history, progress: copy } = sources.model;
  const seen = new Set(copy.exams[at]?.tasks.filter((task) => history.seenInExams.has(task)).map(({ n }) => n));
  const estimate = isMeasurement(record) ? estimateScoreAt(sources.model, record.at) : undefined;
  return {
    number: at + 1,
    ...rest,
    passed: record.score >= record.pass,
    unseen: scoreUnseenTasks(tasks.filter(({ n }) => !seen.has(n))),
    ...(estimate && { estimate }),
    tasks: tasks.map((task) => ({
      ...task,
      seen: seen.has(task.n),
      pages: task.pages ?? [],
      attempted: wasAttempted(task),
      repaired: isExamTaskRepaired(sources.model, record, task),
      ...(task.attempted === undefined && !wasAttempted(task) && { mayBeAttempted: true }),
      results: addCheckPoints(task),
      ...readLabTexts(task, labs, pages),
    })),
    domains: scoreByGroup(
      tasks,
      ({ domain }) => domain,
      (domain) => domains[domain],
    ),
    competencies: scoreByGroup(
      tasks,
      ({ competency }) => competency,
      (competency) => competency,
    ),
    earlier,
    ...(before ? { change: roundToTenth(record.score - before.score) } : {}),
    advice: advice.map(({ text }) => text),
    adviceCauses: advice.map(({ cause }) => cause),
    faults: findMistakes(record, sources.model),
    again: tasksWithLostPoints(record).map(({ lab }) => lab),
    next: suggestPractice(record, sources),
  };
}

/** `diagnoses` are keyed by task number. */
export const addDiagnoses = (report: ExamReport, diagnoses: ReadonlyMap<number, SavedDiagnosis>): ExamReport => ({
  ...report,
  tasks: report.tasks.map(({ causePassages, ...task }) => {
    const found = diagnoses.get(task.n);
    return found
      ? {
          ...task,
          ...addDiagnosedPassages({ ...task, causePassages }, found),
          diagnosis: found.diagnosis,
          chain: found.chain ?? undefined,
        }
      : task;
  }),
});

const findLastItem = (checks: readonly Pick<CheckResult, 'items'>[]): number =>
  Math.max(0, ...checks.flatMap(({ items = [] }) => items));

function readLabTexts(task: TaskRecord, labs: readonly Lab[], pages: readonly DocsPage[]): Partial<TaskReport> {
  const template = labs.find(({ id }) => id === task.lab);
  if (!template) return {};
  const lab = labForTask(template, task);
  const texts = {
    text: lab.task,
    explanation: explainLab(lab),
    solution: lab.solution,
    ...listTaskPassages(lab, task, pages),
  };
  if (findLastItem(task.results) === findLastItem(lab.checks)) return texts;

  // An update has merged or added items, so the saved numbers would put marks on other sentences.
  return { ...texts, results: task.results.map(({ items: _, after: __, ...result }) => result) };
}
