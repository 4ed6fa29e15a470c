// Today's list: how its items are opened, and how one leads to the next.
import type { ExamView } from '#practice/session/labs/index.ts';
import { isPending, type PlanItem, type StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { startDrills } from '../drill/start.ts';
import { startExam } from '../exam/actions.ts';
import { openLab } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';

/** Reading is not part of the saved progress, so the app remembers the planned pages that it has opened. */
const openedPages = new WeakMap<App, readonly { day: string; item: PlanItem }[]>();

export const isToDo = (item: PlanItem): boolean => isPending(item) || item.cause.kind === 'in-progress';

/** The plan, in which the opened pages are done and the open lab is in progress. */
export function readToday(app: App): StudyPlan {
  const plan = app.session.progress.plan();
  const open = app.session.current();
  const pages = (openedPages.get(app) ?? []).filter(({ day }) => day === plan.today).map(({ item }) => item);
  const others = plan.items
    .filter(({ kind, id }) => kind !== 'page' || !pages.some((page) => page.id === id))
    .map((item): PlanItem => {
      const isOpen = isPending(item) && open?.lab.id === item.id && !open.solved;
      return isOpen ? { ...item, cause: { kind: 'in-progress' } } : item;
    });
  return { ...plan, items: [...others.filter((item) => !isToDo(item)), ...pages, ...others.filter(isToDo)] };
}

/** Reopens the current task. Shows the task list instead if no task is open, the exam is paused, or time is up. */
export function continueExam(app: App, { current, state }: ExamView): void {
  if (current === undefined || state !== 'running') app.navigate('exam');
  else app.work('examTask', `exam/${current}`);
}

/** Closing the page reveals the home screen, where the next item is selected. */
function openPage(app: App, item: PlanItem): void {
  const { session } = app;
  const done: PlanItem = { ...item, reason: 'done', cause: { kind: 'done' } };
  if (isToDo(item))
    openedPages.set(app, [...(openedPages.get(app) ?? []), { day: session.progress.plan().today, item: done }]);
  app.navigate('home');
  app.docs.open(
    undefined,
    session.pages.all().find(({ id }) => id === item.id),
  );
}

export function openPlanItem(app: App, item: PlanItem): void {
  const { session } = app;
  const { kind, id } = item;
  if (kind === 'page') openPage(app, item);
  else if (kind === 'tutorial') openTutorial(app, id);
  else if (kind === 'drill') startDrills(app, id);
  else if (kind === 'exam' && session.exam.isRunning) app.navigate('exam');
  else if (kind === 'exam' && !isToDo(item)) app.navigate('exams');
  else if (kind === 'exam') startExam(app, id, item.minutes, {});
  else if (session.current()?.lab.id === id) app.busy('', () => app.work('lab', id));
  else openLab(app, item);
}

/** Call when the user has finished something. Opens the next item of today's list, or else the day's summary. */
export function continueDay(app: App): void {
  app.busy('', () => {
    const { items } = readToday(app);
    const next = items.find(({ cause }) => cause.kind === 'in-progress') ?? items.find(isToDo);
    if (next) openPlanItem(app, next);
    else app.navigate('summary');
  });
}

export const continueDayAction = (app: App, keys: readonly string[] = ['enter']): Action & { letter: string } => ({
  name: 'continueDay',
  letter: 'c',
  keys,
  priority: 10,
  run: () => continueDay(app),
});
