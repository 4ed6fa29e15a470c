// Today's list: how its items are opened, and how one leads to the next.

import {
  finalCheckItem,
  findExamMinutes,
  isPending,
  type PlanItem,
  type StudyPlan,
} from '#practice/progress/study/index.ts';
import { type ExamView, isAttemptAt } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { startDrills } from '../drill/start.ts';
import { showExamTask, startExam } from '../exam/actions.ts';
import { openFinalCheck, openLab, openRepair, openTest } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';

export const isToDo = (item: PlanItem): boolean => isPending(item) || item.cause.kind === 'in-progress';

/** The day is done without an optional item, and no result leads to one. */
export const isLeft = (item: PlanItem): boolean => isToDo(item) && !item.optional;

/** A lab that the user has left unsolved, perhaps after reading its solution, is neither done nor to do today. */
export const isUnsolved = ({ cause }: PlanItem): boolean => cause.kind === 'unsolved';

export const isDone = (item: PlanItem): boolean => !isToDo(item) && !isUnsolved(item);

/** The plan, in which the open lab is in progress. */
export function readToday(app: App, plan: StudyPlan = app.session.progress.plan()): StudyPlan {
  const open = app.session.current();
  const items = plan.items.map((item): PlanItem => {
    const isOpen = isPending(item) && open?.solved === false && isAttemptAt(open, item);
    // A task that the user has started keeps the day open, also after the daily time.
    const { opensAt: _, optional, ...rest } = item;
    const started = optional && item.kind === 'tutorial' ? { ...rest, optional } : rest;
    return isOpen ? { ...started, cause: { kind: 'in-progress' } } : item;
  });
  return { ...plan, items };
}

/** Reopens the current task. Shows the task list instead if no task is open, the exam is paused, or time is up. */
export function continueExam(app: App, { current, state }: ExamView): void {
  if (current === undefined || state !== 'running') app.navigate('exam');
  else showExamTask(app);
}

/** Closing the page reveals the home screen, where the next item is selected. */
function openPage(app: App, item: PlanItem): void {
  const { session } = app;
  session.progress.recordPageRead(item.id);
  app.navigate('home');
  app.docs.open(
    undefined,
    session.pages.all().find(({ id }) => id === item.id),
  );
}

/** A row that is to do never opens a solved attempt. */
function openPlannedTask(app: App, item: PlanItem): void {
  const { session } = app;
  const open = session.current();
  const { repairs } = session.reviews;
  const lost = repairs.findWork(item.cause) ?? repairs.findLostToday(item.id);
  if (open && isAttemptAt(open, item) && !(open.solved && isToDo(item)))
    app.busy(app.translate('app.opening'), () => app.work('lab', item.id));
  else if (item.kind === 'test' && isToDo(item)) openTest(app, item);
  else if (lost) openRepair(app, lost);
  else openLab(app, item);
}

export function openPlanItem(app: App, item: PlanItem): void {
  const { session } = app;
  const { kind, id } = item;
  const minutes = findExamMinutes(item);
  if (kind === 'page') openPage(app, item);
  else if (kind === 'tutorial') openTutorial(app, id);
  else if (id === finalCheckItem.id) openFinalCheck(app);
  else if (kind === 'drill') startDrills(app, id);
  else if (kind === 'exam' && session.exam.isRunning) app.navigate('exam');
  else if (kind === 'exam' && !isToDo(item)) app.navigate('exams');
  else if (kind === 'exam') startExam(app, id, item.minutes, minutes ? { minutes } : {});
  else openPlannedTask(app, item);
}

/**
 * The item that follows the one that the user is leaving, or undefined if the list is done. The list
 * continues from there, so that an item which the user has passed over comes last.
 */
export function findNextItem(items: readonly PlanItem[], left: Pick<PlanItem, 'kind' | 'id'>): PlanItem | undefined {
  const position = items.findIndex(({ kind, id }) => kind === left.kind && id === left.id);
  const others = [...items.slice(position + 1), ...items.slice(0, Math.max(0, position))];
  return (
    others.find(({ cause }) => cause.kind === 'in-progress') ?? others.find((item) => isLeft(item) && !item.opensAt)
  );
}

/** Opens the result of `findNextItem`, which the screen must have announced. */
export function continueDay(app: App, next: PlanItem | undefined): void {
  app.busy('', () => (next ? openPlanItem(app, next) : app.navigate('home')));
}
