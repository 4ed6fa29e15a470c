// What each day has gained. A gain belongs to its day and has no total, so that nothing competes with the estimate.
import { listFinishTimes } from '../index.ts';
import { retentionDays } from './history.ts';
import { dayLength } from './memory.ts';
import type { StudyModel } from './model.ts';
import type { Loss } from './openLosses.ts';
import { isFailure, isTestResult, type PracticeResult, scoreTutorial } from './results.ts';
import { listSubjects } from './subjects.ts';
import type { TaskResult } from './timeline.ts';

/** In the order in which a day lists them. */
const gainKinds = ['closedLoss', 'solvedAlone', 'tutorial', 'repair', 'solvedWithHelp'] as const;

export interface Gain {
  kind: (typeof gainKinds)[number];
  result: PracticeResult;
  title: string;
  day: number;
  /** The points of the test that the user had failed, or else how far the user had come with the subject. */
  from: number | 'new' | 'helped';
  /** For a repair: the first day for the retest, if one is still to come. */
  retestDay?: number | undefined;
}

/** The other gains have a step left: a retest, or a solve without help. */
export const isFullGain = ({ kind }: Gain): boolean => kind !== 'repair' && kind !== 'solvedWithHelp';

interface SubjectState {
  from: Gain['from'];
  solved?: 'alone' | 'withHelp';
  loss?: Loss | undefined;
  repaired?: Loss | undefined;
}

type TaskGain = Pick<Gain, 'kind' | 'from' | 'retestDay'>;

const dayOf = ({ sources }: StudyModel, { at, futureAt = at }: PracticeResult): number => sources.day(futureAt);

/**
 * An easy lab counts only for a beginner. The results say who that was, because the setting can change later: a user who
 * has had no test yet, or has finished a tutorial in the two weeks before or on a skill of the lab.
 */
function isTooEasy({ progress, tasks, tutorialResults }: StudyModel, task: TaskResult): boolean {
  if (isTestResult(task) || task.lab.difficulty > 1 || task.lab.faults) return false;
  if (task.at < (tasks.find(isTestResult)?.at ?? Number.POSITIVE_INFINITY)) return false;

  return !tutorialResults.some(({ id, at, skills }) => {
    const finishedAt = Math.min(at, ...listFinishTimes(progress.tutorials?.[id]));
    const isRecent = task.at - finishedAt < retentionDays * dayLength;
    return finishedAt <= task.at && (isRecent || skills.some((skill) => task.skills.includes(skill)));
  });
}

/** Any solve of a subject with an open loss is its repair. Two tasks of one exam do not repair each other. */
function recordRepair(model: StudyModel, subjects: readonly SubjectState[]): TaskGain | undefined {
  const loss = subjects.find((subject) => subject.loss !== subject.repaired)?.loss;
  for (const subject of subjects) subject.repaired = subject.loss;
  if (!loss) return undefined;

  const open = model.losses.open.find(({ subject, result }) => subject === loss.subject && result === loss.result);
  return { kind: 'repair', from: loss.result.points, retestDay: open?.retestDay };
}

function recordSolve(model: StudyModel, task: TaskResult, subjects: readonly SubjectState[]): TaskGain | undefined {
  if (subjects.some(({ loss }) => loss && loss.result.at !== task.at)) {
    for (const subject of subjects) subject.solved ??= 'withHelp';
    return recordRepair(model, subjects);
  }
  if (subjects.every(({ solved }) => solved === 'alone') || isTooEasy(model, task)) return undefined;

  const isAlone = task.solved === 'alone';
  const gained = subjects.filter(({ solved }) => (isAlone ? solved !== 'alone' : !solved));
  for (const subject of gained) subject.solved = isAlone ? 'alone' : 'withHelp';

  const from = gained[0]?.from;
  if (from === undefined) return undefined;
  return isAlone ? { kind: 'solvedAlone', from } : { kind: 'solvedWithHelp', from: from === 'helped' ? 'new' : from };
}

/** A task has at most one gain, also if it has several subjects. */
function listTaskGains(model: StudyModel): Gain[] {
  const states = new Map<string, SubjectState>();
  const stateOf = (subject: string): SubjectState => {
    const state = states.get(subject) ?? { from: 'new' };
    states.set(subject, state);
    return state;
  };
  const closings = model.losses.retests.filter(({ hasClosed }) => hasClosed);
  const closed = Map.groupBy(closings, ({ result }) => result);
  const opened = Map.groupBy(model.losses.all, ({ result }) => result);

  return model.tasks.flatMap((task) => {
    const subjects = listSubjects(task.lab).map(stateOf);
    const won = closed.get(task)?.map(({ loss }) => loss) ?? [];
    for (const { subject } of won)
      Object.assign(stateOf(subject), { solved: 'alone', loss: undefined, repaired: undefined });

    const solve = isFailure(task) ? undefined : recordSolve(model, task, subjects);
    const gain: TaskGain | undefined = won[0] ? { kind: 'closedLoss', from: won[0].result.points } : solve;

    const from = task.isAided ? 'helped' : isTestResult(task) && isFailure(task) ? task.points : undefined;
    for (const subject of subjects)
      subject.from = from ?? (subject.from === 'new' && task.solved === 'withHelp' ? 'helped' : subject.from);
    for (const loss of opened.get(task) ?? []) stateOf(loss.subject).loss = loss;

    return gain ? { ...gain, result: task, title: task.lab.title, day: dayOf(model, task) } : [];
  });
}

/** A tutorial's result has the date of its latest run. Testing out shows what the user knew before, so it is no gain. */
const listFirstTutorialRuns = ({ sources, tutorialResults, progress, now }: StudyModel): PracticeResult[] =>
  sources.tutorials().flatMap((tutorial) => {
    const at = progress.tutorials?.[tutorial.id]?.firstFinishedAt;
    if (at === undefined) return tutorialResults.filter(({ id, isTestedOut }) => id === tutorial.id && !isTestedOut);
    return scoreTutorial(tutorial, Math.min(at, now));
  });

function listTutorialGains(model: StudyModel): Gain[] {
  const titles = new Map(model.sources.tutorials().map(({ id, title }) => [id, title]));
  const wasHelped = ({ id, at }: PracticeResult): boolean =>
    (model.progress.tutorials?.[id]?.challengeShownAt ?? Number.POSITIVE_INFINITY) <= at;
  return listFirstTutorialRuns(model).map((result) => ({
    kind: wasHelped(result) ? 'solvedWithHelp' : 'tutorial',
    result,
    title: titles.get(result.id) ?? result.id,
    day: dayOf(model, result),
    from: 'new',
  }));
}

/** The gains of all days, by kind and then by time. */
export const listGains = (model: StudyModel): Gain[] =>
  [...listTaskGains(model), ...listTutorialGains(model)].sort(
    (a, b) => gainKinds.indexOf(a.kind) - gainKinds.indexOf(b.kind) || a.result.at - b.result.at,
  );
