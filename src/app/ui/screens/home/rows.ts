// The rows of the home screen's lists: today's items, and the exercises for one skill.
import type { ProgressSnapshot, SkillDetail } from '#practice/session/index.ts';
import type { PlanItem, StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { formatMonthDay } from '../../text/dates.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { type MarkName, renderCell, renderMark } from '../../text/glyphs.ts';
import { outcomeMarkOf } from '../../text/planItem.ts';
import { formatShortName } from '../../text/skillMap.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { fitToWidth } from '../../text/width.ts';
import { formatLocalDate } from '../../../system/localTime.ts';
import { startDrills } from '../drill/start.ts';
import { openLab, openTest } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';
import { tutorialText } from '../tutorial/text.ts';
import { describeItem, formatItemTitle } from './itemText.ts';
import { continueExam, isToDo, openPlanItem } from './today.ts';

export interface HomeRow {
  kind: string;
  title: string;
  /** The time, the date or the outcome. */
  right: string;
  mark?: MarkName | undefined;
  isFinished?: boolean;
  /** Whether the row is selected at first. The first such row applies. */
  isNext?: boolean;
  /** The cell and the name of the skill that the row can change. */
  skill?: string;
  /** Shown below the list while the row is selected. */
  about?: string;
  run(): void;
}

const formatMinutes = (app: App, count: number): string => app.translate('home.minutes', { count });

function describeSkills(app: App, item: PlanItem, snapshot: ProgressSnapshot): string {
  const { cause } = item;
  const ids = snapshot.listSkillsOf(item);
  const skill = snapshot.readiness.skills.find(({ id }) => id === ('skill' in cause ? cause.skill : ids[0]));
  if (!skill || ids.length === 0) return '';
  const name =
    item.kind === 'tutorial' && ids.length > 1
      ? app.translate('map.skills', { count: ids.length })
      : item.kind === 'test' && isToDo(item) && 'skill' in cause
        ? app.translate(`progress.states.${skill.state}`)
        : formatShortName(app.deps.translations, skill);
  return fitToWidth(renderCell(skill.state, app.theme), 3) + app.theme.quiet(name);
}

function toItemRow(app: App, item: PlanItem, snapshot: ProgressSnapshot): HomeRow {
  const { cause, kind, target } = item;
  const mark = outcomeMarkOf(item);
  // Only tasks and exams record the time that was spent.
  const minutes = isToDo(item) || kind === 'exam' ? item.minutes : item.spent;
  const outcome = mark && cause.kind !== 'done' ? app.translate(`home.states.${cause.kind}`, { ...cause }) : '';
  return {
    kind: app.translate(`home.kinds.${kind}`),
    title: formatItemTitle(app, item),
    right: outcome || (minutes === undefined ? '' : formatMinutes(app, minutes)),
    mark,
    isFinished: !isToDo(item),
    skill: describeSkills(app, item, snapshot),
    about: describeItem(app, item) + (target ? ` ${app.translate('home.target', { count: target })}` : ''),
    run: () => openPlanItem(app, item),
  };
}

/** The exam or the unsolved task that is in progress. A submitted test can be continued from its own row. */
function findOpenWork(app: App): HomeRow | undefined {
  const [exam, open] = [app.session.exam.view(), app.session.current()];
  const row = (kind: string, title: string, right: string, run: () => void): HomeRow => ({
    ...{ kind: app.translate(`home.kinds.${kind}`), title, right, mark: 'current', isNext: true },
    about: app.translate('home.causes.in-progress'),
    run: () => app.busy('', run),
  });
  const inProgress = app.translate('home.states.in-progress');
  if (exam) {
    const { current, tasks, state, remaining } = exam;
    const title = app.translate(current === undefined ? 'home.openExam' : 'home.examTask', {
      n: current ?? 0,
      of: tasks.length,
    });
    const right =
      state === 'running' ? inProgress : app.translate(`home.${state}`, { time: formatClockDuration(remaining) });
    return row('exam', title, right, () => continueExam(app, exam));
  }
  if (!open || open.solved || open.isAfterTest) return undefined;
  const title = formatTaskTitle(app.deps.translations, open.lab);
  return row(open.mode === 'test' ? 'test' : 'lab', title, inProgress, () => app.work('lab', open.lab.id));
}

/** Work in progress gets a row unless it is on the list. A finished list offers the result of the day and another lab. */
export function listTodayRows(app: App, { items, next }: StudyPlan, snapshot: ProgressSnapshot): HomeRow[] {
  const inProgress = items.find(({ cause }) => cause.kind === 'in-progress');
  const first = inProgress ?? items.find(isToDo);
  const open = inProgress ? undefined : findOpenWork(app);
  const rows = [
    ...(open ? [open] : []),
    ...items.map((item) => ({ ...toItemRow(app, item, snapshot), isNext: item === first })),
  ];
  if (first) return rows;
  rows.push({
    ...{ kind: app.translate('home.kinds.summary'), title: app.translate('home.summary'), right: '', isNext: true },
    about: app.translate('home.summaryReady'),
    run: () => app.load('summary'),
  });
  if (next && !open) {
    const { id, title } = next.lab;
    const minutes = snapshot.minutesFor(next.lab.minutes);
    const row = toItemRow(app, { ...next, kind: 'lab', id, title, minutes }, snapshot);
    rows.push({ ...row, kind: app.translate('home.kinds.extra') });
  }
  return rows;
}

export const markOf = (app: App, { mark }: HomeRow): string | undefined => mark && renderMark(mark, app.theme);

/** The exercises for a skill, in the order of its states. The labs that are still to do come first. */
export function listSkillRows(app: App, snapshot: ProgressSnapshot, skill: string, { step }: SkillDetail) {
  const { session, deps } = app;
  const row = (kind: string, id: string, title: string, minutes: number | undefined, run: () => void): HomeRow => ({
    ...{ kind: app.translate(`home.kinds.${kind}`), title, run },
    right: minutes === undefined ? '' : formatMinutes(app, minutes),
    isNext: step?.kind === kind && step.id === id,
  });
  const finished = { mark: 'passed', isFinished: true } as const;
  const tutorials = session.tutorial
    .list()
    .filter(({ tutorial }) => tutorial.skills.includes(skill))
    .map(({ tutorial, state, finishedAt }): HomeRow => {
      const { id, minutes } = tutorial;
      const base = row('tutorial', id, tutorialText(deps.translations, tutorial, 'title'), minutes, () =>
        openTutorial(app, id),
      );
      const right =
        finishedAt === undefined ? base.right : formatMonthDay(formatLocalDate(finishedAt), deps.translations);
      return state === 'finished' ? { ...base, ...finished, right } : base;
    });
  const own = session.labs().filter(({ lab }) => lab.skills?.includes(skill) || lab.id === step?.id);
  const labs = own
    .toSorted((a, b) => a.lab.difficulty - b.lab.difficulty)
    .map(({ lab, record }): HomeRow => {
      const base = row('lab', lab.id, lab.title, snapshot.minutesFor(lab.minutes), () => openLab(app, lab));
      return record?.best === 100 ? { ...base, ...finished } : base;
    })
    .sort((a, b) => Number(b.isNext) - Number(a.isNext) || Number(a.isFinished ?? 0) - Number(b.isFinished ?? 0));
  const drills = session.progress.drillsFor(skill);
  const drillMinutes = Math.ceil(drills.reduce((sum, { par }) => sum + par, 0) / 60);
  const drillTitle = app.translate('map.drills', { count: drills.length });
  const test = step?.kind === 'test' ? step : undefined;
  // Drawing a test is slow, so it waits for Enter unless it is the next step.
  const startTest = (): void =>
    app.busy('', () => openTest(app, test ?? session.progress.pickTest({ subject: skill }).task));
  const others = [
    ...(drills.length > 0
      ? [row('drill', skill, drillTitle, drillMinutes, () => startDrills(app, `skill-${skill}`))]
      : []),
    row('test', test?.id ?? '', app.translate('map.test'), test && snapshot.minutesFor(test.minutes), startTest),
  ];
  return { tutorials, labs, others };
}
