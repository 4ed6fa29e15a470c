// Lists the available exams and starts one by assigning available labs to its tasks and drawing their values.

import { fnv32 } from '#lib/sim/index.ts';
import {
  countAvailableTasks,
  declaredReleaseOf,
  drawValues,
  type ExamPlan,
  examMinutes,
  fillExamPlan,
  generatedExamId,
  hardExam,
  hasValues,
  type Lab,
  pinRelease,
  withValues,
} from '../../labs/index.ts';
import { isUnseenExam, type RunningExam, type RunningTask } from '../../progress/index.ts';
import { placementTest } from '../../progress/study/index.ts';
import { generateLabs, isGeneratedLabId } from '../generatedLabs.ts';
import { SessionError, type SessionStore } from '../sessionStore.ts';
import { assignTaskHostnames, nameClusterHosts } from './hosts.ts';
import { type ExamSelection, type PlannedExam, planExam } from './plan.ts';
import { examWarnings } from './view.ts';

/** An exam that can be started. */
export interface ExamSummary {
  /** `mock-a`, `random`. */
  id: string;
  title: string;
  minutes: number;
  /**
   * The number of tasks; `there` counts those whose intended lab is available. Both are undefined for a random exam.
   */
  tasks?: number;
  there?: number;
  /** Set while the exam reserves its labs. */
  unseen?: true;
  attempts: number;
  /** The best score, out of 100. */
  best?: number;
}

export interface ExamOptions extends ExamSelection {
  seed?: number;
  practice?: boolean;
  /** The time from which a random or generated exam gets its seed, if none is given. Defaults to now. */
  drawnAt?: number;
}

/** Returns the labs that an exam can use: the offered labs, and its own if it reserves them. */
function listLabsForExam(store: SessionStore, { tasks }: Pick<ExamPlan, 'tasks'>): Lab[] {
  const offered = store.labs();
  const others = tasks.filter(({ lab }) => !offered.some(({ id }) => id === lab));
  return [...offered, ...others.flatMap(({ lab }) => store.findLab(lab) ?? [])];
}

/** Returns the labs of the tasks, including generated ones. Loads the others only if a task needs a substitute. */
export function listLabsToFill(store: SessionStore, plan: Pick<ExamPlan, 'tasks'>): Lab[] {
  const ids = [...new Set(plan.tasks.map(({ lab }) => lab))].filter((id) => !isGeneratedLabId(id));
  const planned = ids.flatMap((id) => store.findLab(id) ?? []);
  const generated = generateLabs(store, plan.tasks);
  const isComplete = plan.tasks.every(({ lab }) => [...planned, ...generated].some(({ id }) => id === lab));
  return [...(isComplete ? planned : listLabsForExam(store, plan)), ...generated];
}

export function listExams(store: SessionStore): ExamSummary[] {
  const progress = store.readProgress();
  const past = progress.exams;
  const offer = (id: string, rest: Omit<ExamSummary, 'id' | 'attempts' | 'best'>): ExamSummary => {
    const own = past.filter(({ exam, part }) => exam === id && (!part || [placementTest.id, hardExam.id].includes(id)));
    return {
      id,
      ...rest,
      attempts: own.length,
      ...(own.length > 0 ? { best: Math.max(...own.map(({ score }) => score)) } : {}),
    };
  };
  return [
    ...store.exams().map((plan) =>
      offer(plan.id, {
        title: plan.title,
        minutes: plan.minutes,
        tasks: plan.tasks.length,
        there: countAvailableTasks(plan, listLabsForExam(store, plan)),
        ...(isUnseenExam(plan, progress) ? { unseen: true } : {}),
      }),
    ),
    offer(placementTest.id, { title: placementTest.title, minutes: placementTest.minutes }),
    offer(generatedExamId, { title: 'Generated exam, with new tasks every time', minutes: examMinutes }),
    offer(hardExam.id, { title: hardExam.title, minutes: examMinutes, tasks: hardExam.tasks, there: hardExam.tasks }),
    offer('random', { title: 'Random exam, balanced by domain and difficulty', minutes: examMinutes }),
  ];
}

/** Each attempt gets a different seed, and so different values and substitute labs. */
function seedFor(store: SessionStore, id: string, drawnAt: number): number {
  const isFixed = id === placementTest.id || store.exams().some((exam) => exam.id === id);
  return isFixed ? store.readProgress().exams.filter(({ exam }) => exam === id).length : drawnAt % 1_000_000;
}

/** The plan that `createRunningExam` follows for the same arguments. */
export function drawExamPlan(
  store: SessionStore,
  id: string,
  { seed: givenSeed, practice: _, drawnAt = store.now(), ...choice }: ExamOptions,
): { plan: PlannedExam; seed: number } {
  const seed = givenSeed ?? seedFor(store, id, drawnAt);
  return { plan: planExam(store, id, seed, { preferUnseen: givenSeed === undefined, ...choice }), seed };
}

/** Draws a task's values and names its hosts. */
function drawTaskVariant(
  labs: readonly Lab[],
  id: string,
  seed: number,
  host: string,
): Pick<RunningTask, 'host' | 'hostnames' | 'values'> {
  const lab = labs.find((one) => one.id === id) as Lab;
  const values = drawValues(lab, seed);
  return { host, hostnames: nameClusterHosts(withValues(lab, values), host), ...(hasValues(lab) ? { values } : {}) };
}

/** Docs saves the search that costs time in the real exam, so a full exam asks before it opens Docs. */
const prefersBrowser = (minutes: number, practice: boolean): boolean => minutes >= 60 && !practice;

/** Creates the state of a new exam whose clock starts now. */
export function createRunningExam(store: SessionStore, id: string, options: ExamOptions): RunningExam {
  const { practice = false } = options;
  const { plan, seed } = drawExamPlan(store, id, options);
  const release = declaredReleaseOf({ kubernetes: plan.kubernetes ?? 'current' });
  const labs = listLabsToFill(store, plan).map((lab) => pinRelease(lab, release));
  const { tasks, notes } = fillExamPlan(plan, labs, seed, fnv32);
  if (tasks.length === 0) throw new SessionError('No labs are available for this exam.');

  const hosts = assignTaskHostnames(id, seed, tasks);
  const minutes = tasks.reduce((sum, task) => sum + task.minutes, 0);
  const short =
    minutes < plan.minutes * 0.85
      ? [`The available labs fill only ${minutes} of the exam's ${plan.minutes} minutes.`]
      : [];
  const { now, setBack } = store.readClock();
  return {
    exam: plan.id,
    title: plan.title,
    seed,
    practice,
    ...(plan.part ? { part: true } : {}),
    minutes: plan.minutes,
    pass: plan.pass,
    startedAt: now,
    ...(setBack > 0 ? { setBack } : {}),
    hasSlowApiServer: true,
    ...(prefersBrowser(plan.minutes, practice) && { prefersBrowser: true }),
    paused: 0,
    tasks: tasks.map(
      (task): RunningTask => ({
        ...task,
        ...drawTaskVariant(labs, task.lab, seed, hosts.get(task.n) as string),
        flagged: false,
        answered: false,
        time: 0,
      }),
    ),
    // Skip warnings that would be due immediately in a short exam.
    warned: examWarnings.filter((minutes) => minutes >= plan.minutes),
    notes: [...plan.notes, ...notes, ...short],
  };
}
