// The rows of the home screen's lists: the items of a day, and the exercises for one skill.

import { type Tutorial, topicExamId } from '#practice/labs/index.ts';
import type { SlipKind } from '#practice/labs/slips.ts';
import { type PlanItem, targetOf } from '#practice/progress/study/index.ts';
import {
  canMoveOn,
  isFinalCheck,
  type LossView,
  type ProgressSnapshot,
  type SkillDetail,
} from '#practice/session/index.ts';
import { formatLocalTime } from '../../../system/localTime.ts';
import type { App } from '../../context.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { type MarkName, renderMark } from '../../text/glyphs.ts';
import type { ListRow } from '../../text/listRows.ts';
import { describeNextStep } from '../../text/losses.ts';
import { outcomeMarkOf } from '../../text/planItem.ts';
import { formatReportedTitle } from '../../text/report.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { startDrills } from '../drill/start.ts';
import { startSet } from '../exam/actions.ts';
import { openLab, openRepair, openTest } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';
import { tutorialText } from '../tutorial/text.ts';
import { describeItem, formatItemTitle, labelOf } from './itemText.ts';
import { continueExam, isToDo, openPlanItem } from './today.ts';

export interface HomeRow {
  kind: string;
  title: string;
  /** The time or the outcome. */
  right: string;
  mark?: MarkName | undefined;
  isFinished?: boolean;
  /** Whether the row is selected at first. The first such row applies. */
  isNext?: boolean;
  /** Why it is on the list, as a sentence below it. */
  about?: string;
  /** Set if the row practices a slip, whose habit Home shows first. */
  slip?: SlipKind;
  /** The item cannot count yet, so the row is not offered. */
  isWaiting?: boolean;
  isOptional?: boolean | undefined;
  /** Set if the row is a tutorial, whose page Docs then opens. */
  tutorial?: Pick<Tutorial, 'id'>;
  run(): void;
}

export interface RepairsRow extends HomeRow {
  /** Whether its exam has ended today. */
  isOfToday: boolean;
}

export const formatMinutes = (app: App, count: number | undefined): string =>
  count === undefined ? '' : app.translate('home.minutes', { count });

function describeWait(app: App, { opensAt }: PlanItem): Partial<HomeRow> {
  if (opensAt === undefined) return {};
  if (opensAt === 'tomorrow')
    return {
      isWaiting: true,
      right: app.translate('home.waits.tomorrow'),
      about: app.translate('home.waits.day'),
    };

  const time = formatLocalTime(Math.ceil(opensAt / 60_000) * 60_000).slice(-'HH:MM'.length);
  return {
    isWaiting: true,
    right: app.translate('home.waits.from', { time }),
    about: app.translate('home.waits.solution', { time }),
  };
}

export function toItemRow(app: App, item: PlanItem): HomeRow {
  const { cause, kind } = item;
  const mark = outcomeMarkOf(item);
  const isStarted =
    kind === 'tutorial' &&
    app.session.tutorial.list().some(({ tutorial, state }) => tutorial.id === item.id && state === 'started');
  const points = 'points' in cause ? cause.points : 0;
  const state = cause.kind === 'lost-test' && cause.isRepaired ? 'repaired' : cause.kind;
  const outcome = mark && cause.kind !== 'done' ? app.translate(`home.states.${state}`, { points }) : '';
  const time = app.translate(item.optional ? 'home.optional' : 'home.minutes', { count: targetOf(item) });
  return {
    kind: app.translate(`home.kinds.${labelOf(item)}`),
    title: formatItemTitle(app, item),
    right: outcome || (mark ? '' : isStarted ? app.translate('home.states.in-progress') : time),
    mark,
    isFinished: !isToDo(item),
    isOptional: item.optional,
    isNext: cause.kind === 'in-progress',
    about: describeItem(app, item),
    ...(cause.kind === 'slip-habit' && { slip: cause.slip }),
    ...(kind === 'tutorial' && { tutorial: item }),
    ...describeWait(app, item),
    run: () => openPlanItem(app, item),
  };
}

/** The exam or the unsolved task that is in progress. A submitted test is in progress once the user has continued it. */
export function findOpenWork(app: App): HomeRow | undefined {
  const exam = app.session.exam.view();
  const open = app.session.current();
  const row = (kind: string, title: string, right: string, run: () => void): HomeRow => ({
    kind: app.translate(`home.kinds.${kind}`),
    title,
    right,
    mark: 'current',
    isNext: true,
    about: app.translate('home.causes.in-progress'),
    run: () => app.busy(app.translate('app.opening'), run),
  });
  const inProgress = app.translate('home.states.in-progress');
  if (exam) {
    const { current, tasks, state, remaining } = exam;
    const name = state === 'over' ? 'gradeExam' : current === undefined ? 'openExam' : 'examTask';
    const title = app.translate(`home.${name}`, { n: current ?? 0, of: tasks.length });
    const right =
      state === 'running' ? inProgress : app.translate(`home.${state}`, { time: formatClockDuration(remaining) });
    const about = state === 'over' && { about: app.translate('home.examOver') };
    return { ...row('exam', title, right, () => continueExam(app, exam)), ...about };
  }

  if (!open || (canMoveOn(open) && !app.session.hasUnsavedWork())) return undefined;
  const task = formatTaskTitle(app.deps.translations, open.lab);
  const title = isFinalCheck(open) ? `${app.translate('drills.groups.final-check')}: ${task}` : task;
  const kind = isFinalCheck(open) ? 'drill' : open.kind === 'test' ? 'test' : 'lab';
  return row(kind, title, inProgress, () => app.work('lab', open.lab.id));
}

export const toListRows = ({ theme }: App, rows: readonly HomeRow[]): ListRow<HomeRow>[] =>
  rows.map((item) => ({
    item,
    mark: item.mark && renderMark(item.mark, theme),
    isFinished: item.isFinished,
    cells: [item.kind, item.title, item.right],
  }));

/** A repair continues the open lab or the exam's work, if there is any. */
function openLoss(app: App, loss: LossView): void {
  const { repairs } = app.session.reviews;
  const task = loss.findTask();
  const lost = loss.work && repairs.findWork(loss.work);

  if (!task) app.showMessage(app.translate('losses.noRetest'));
  else if (lost) openRepair(app, lost);
  else if (loss.next === 'repair') openLab(app, task);
  else openTest(app, task);
}

export const toLossRow = (app: App, loss: LossView): HomeRow => ({
  kind: app.translate(`home.kinds.${loss.next === 'repair' ? 'lab' : 'retest'}`),
  title: formatReportedTitle(loss),
  right: describeNextStep(loss, app.deps.translations),
  mark: 'failed',
  isWaiting: !loss.canStart,
  run: () => app.busy(app.translate('app.opening'), () => openLoss(app, loss)),
});

/** The exercises for a skill, in the order of its states. The labs that are still to do come first. */
export function listSkillRows(app: App, snapshot: ProgressSnapshot, skill: string, detail: SkillDetail) {
  const { session, deps } = app;
  // An open loss has its own row, which is the next step unless the user needs the tutorial first.
  const step = detail.losses.length > 0 && detail.step?.kind !== 'tutorial' ? undefined : detail.step;
  const losses = detail.losses.map((loss) => ({ ...toLossRow(app, loss), isNext: !step && loss.canStart }));
  const row = (kind: string, id: string, title: string, minutes: number | undefined, run: () => void): HomeRow => ({
    kind: app.translate(`home.kinds.${kind}`),
    title,
    run,
    right: formatMinutes(app, minutes),
    isNext: step?.kind === kind && step.id === id,
  });
  const finished = { mark: 'passed', isFinished: true } as const;
  const tutorials = session.tutorial
    .list()
    .filter(({ tutorial }) => tutorial.skills.includes(skill))
    .map(({ tutorial, state, isSkipped }): HomeRow => {
      const { id, minutes } = tutorial;
      const title = tutorialText(deps.translations, tutorial, 'title');
      return {
        ...row('tutorial', id, title, minutes, () => openTutorial(app, id)),
        tutorial,
        ...(isSkipped ? { right: app.translate('home.states.skipped') } : state === 'finished' && finished),
      };
    });
  const labs = session
    .labs()
    .filter(({ lab }) => lab.skills?.includes(skill) || lab.id === step?.id)
    .sort((a, b) => a.lab.difficulty - b.lab.difficulty)
    .map(
      ({ lab, record }): HomeRow => ({
        ...row('lab', lab.id, lab.title, lab.minutes, () => openLab(app, lab)),
        ...(record?.best === 100 && finished),
      }),
    )
    .sort((a, b) => Number(b.isNext) - Number(a.isNext) || Number(a.isFinished ?? 0) - Number(b.isFinished ?? 0));
  const drills = session.progress.drillsFor(skill);
  const drillMinutes = Math.ceil(drills.reduce((sum, { par }) => sum + par, 0) / 60);
  const drillTitle = app.translate('map.drills', { count: drills.length });
  const test = step?.kind === 'test' ? step : undefined;

  // Drawing a test is slow, so it waits for Enter unless it is the next step.
  const startTest = (): void =>
    app.busy(app.translate('app.opening'), () => {
      const task = test ?? snapshot.findTest(skill);
      if (task) openTest(app, task);
      else app.showMessage(app.translate('map.noTest'));
    });
  const others = [
    ...(drills.length > 0
      ? [row('drill', skill, drillTitle, drillMinutes, () => startDrills(app, `skill-${skill}`))]
      : []),
    row('test', test?.id ?? '', app.translate('map.test'), test?.minutes, startTest),
    row('exam', skill, app.translate('map.set'), undefined, () => startSet(app, topicExamId, { skill: [skill] })),
  ];
  return { losses, tutorials, labs, others };
}
