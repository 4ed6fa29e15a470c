// Suggests practice after an exam: the labs that lost the most points, with related documentation pages and drills.

import { type Lab, type LabOutline, type Tutorial, worksOffline } from '../../labs/index.ts';
import { type ExamRecord, type TaskRecord, wasAttempted } from '../../progress/index.ts';
import {
  buildStudyPlan,
  type ExamWork,
  findExamWork,
  findLesson,
  listAvailableDrills,
  rankBySkills,
  rankLostTasks,
  type StudyModel,
} from '../../progress/study/index.ts';
import type { ReportCause } from './advice.ts';

/** A lab has the fields of `ExamWork` if restarting it would drop the work of an exam. */
export interface PracticeSuggestion extends Partial<ExamWork> {
  kind: 'lab' | 'tutorial' | 'page' | 'drill';
  /** For `cka-lab start`, `cka-lab tutorial`, `cka-lab docs` or `cka-lab drill`. */
  id: string;
  title: string;
  why: string;
  cause: ReportCause;
}

/** The content that suggestions are chosen from. */
export interface PracticeSources {
  labs: readonly Lab[];
  model: StudyModel;
  /** Returns the goal of the drill's next run. */
  goalOf(drill: string): string;
}

/** The maximum number of suggestions of each kind. */
const most = { labs: 4, tutorials: 2, pages: 2, drills: 2 };

const lostBy = (task: TaskRecord): number => task.weight * (100 - task.points);

/** Returns the tasks that lost points, largest loss first. */
export const tasksWithLostPoints = ({ tasks }: ExamRecord): TaskRecord[] =>
  tasks.filter(({ points }) => points < 100).sort((a, b) => lostBy(b) - lostBy(a));

function explainLoss(task: TaskRecord, lost: number): Pick<PracticeSuggestion, 'why' | 'cause'> {
  const { weight, opened } = task;
  if (wasAttempted(task))
    return { why: `${lost} of ${weight} points lost`, cause: { kind: 'lost-points', lost, weight } };

  return opened
    ? { why: `${weight} points, not attempted`, cause: { kind: 'not-attempted', lost, weight } }
    : { why: `${weight} points, never opened`, cause: { kind: 'never-opened', lost, weight } };
}

/** For each lab, picks the first match that has not been picked yet. */
function pickOnePerLab<Found extends { id: string }>(
  labs: readonly LabOutline[],
  find: (lab: LabOutline) => readonly Found[],
  most: number,
): { lab: LabOutline; found: Found }[] {
  const chosen: { lab: LabOutline; found: Found }[] = [];
  for (const lab of labs) {
    const found = find(lab).find(({ id }) => !chosen.some((one) => one.found.id === id));
    if (found) chosen.push({ lab, found });
  }
  return chosen.slice(0, most);
}

export function suggestPractice(record: ExamRecord, { model, goalOf }: PracticeSources): PracticeSuggestion[] {
  const pages = model.sources.pages();
  const drills = listAvailableDrills(model.sources).filter(worksOffline);
  const chosen = rankLostTasks(model, record).slice(0, most.labs);
  if (chosen.length === 0) {
    const { next } = buildStudyPlan(model);
    if (!next) return [];

    const { id, title } = next.lab;
    return [{ kind: 'lab', id, title, why: 'recommended', cause: { kind: 'recommended' }, ...findExamWork(model, id) }];
  }

  // A page or a drill would reveal the cause of a fault that the user has not looked for.
  const own = chosen
    .filter(({ task }) => wasAttempted(task) || task.domain !== 'troubleshooting')
    .map(({ lab }) => lab);
  const numberOf = (lab: LabOutline): number => chosen.find((one) => one.lab === lab)?.task.n ?? 0;
  const listLostSkills = (lab: LabOutline): readonly string[] => {
    const { lostSkills = [] } = chosen.find((one) => one.lab === lab)?.task ?? {};
    return lostSkills.length > 0 ? lostSkills : model.skillsOf(lab);
  };
  const listTutorials = ({ id }: LabOutline): Tutorial[] => {
    const result = model.tasks.find((one) => one.id === id && one.startedAt === record.startedAt);
    const lesson = result && findLesson(model, result);
    return lesson ? [lesson.tutorial] : [];
  };
  const { exams } = model.progress;
  const examNumber = exams.findIndex(({ startedAt }) => startedAt === record.startedAt) + 1;
  const isLatest = examNumber === exams.length;
  return [
    ...chosen.map(
      ({ task, lab, lost }): PracticeSuggestion => ({
        kind: 'lab',
        id: lab.id,
        title: lab.title,
        ...explainLoss(task, lost),
        ...(wasAttempted(task) && { continues: task.n, ...(!isLatest && { exam: examNumber }) }),
      }),
    ),
    ...pickOnePerLab(
      chosen.map(({ lab }) => lab),
      listTutorials,
      most.tutorials,
    ).map(
      ({ lab, found }): PracticeSuggestion => ({
        kind: 'tutorial',
        id: found.id,
        title: found.title,
        why: `if task ${numberOf(lab)} was new to you`,
        cause: { kind: 'new-topic', n: numberOf(lab) },
      }),
    ),
    ...pickOnePerLab(own, (lab) => rankBySkills(pages, listLostSkills(lab)), most.pages).map(
      ({ lab, found }): PracticeSuggestion => ({
        kind: 'page',
        id: found.id,
        title: found.title,
        why: `helps with task ${numberOf(lab)}`,
        cause: { kind: 'related', n: numberOf(lab) },
      }),
    ),
    ...pickOnePerLab(own, (lab) => rankBySkills(drills, listLostSkills(lab)), most.drills).map(
      ({ lab, found }): PracticeSuggestion => ({
        kind: 'drill',
        id: found.id,
        title: goalOf(found.id),
        why: `related to task ${numberOf(lab)}`,
        cause: { kind: 'related', n: numberOf(lab) },
      }),
    ),
  ];
}
