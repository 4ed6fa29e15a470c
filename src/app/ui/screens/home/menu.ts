// The entries of the home screen's menu.
import type { StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { formatTaskTitle } from '../../text/titles.ts';
import { chooseIncidentLevel } from '../lab/incident.ts';
import { startLab } from '../lab/start.ts';
import { openSandbox, openTutorial } from '../sandbox/open.ts';
import { continueExam } from './today.ts';

export interface HomeMenuItem extends Action {
  letter: string;
  /** The description next to the label. */
  about: string;
  run(): void;
}

/** Returns a menu item to continue the exam or the unsolved lab, or else to start the recommended lab. */
function listContinueItems(app: App, { next }: StudyPlan): HomeMenuItem[] {
  const { session } = app;
  const exam = session.exam.view();
  if (exam) {
    const { current, tasks, state, remaining } = exam;
    const about = [
      app.translate(current === undefined ? 'home.openExam' : 'home.examTask', { n: current ?? 0, of: tasks.length }),
      // A running timer is already shown in the header.
      ...(state === 'running' ? [] : [app.translate(`home.${state}`, { time: formatClockDuration(remaining) })]),
    ].join(', ');
    return [{ name: 'continue', letter: 'c', about, run: () => app.busy('', () => continueExam(app, exam)) }];
  }
  const open = session.current();
  if (open && !open.solved) {
    const about = app.translate(open.mode === 'test' ? 'test.title' : 'home.lab', { title: open.lab.title });
    return [{ name: 'continue', letter: 'c', about, run: () => app.busy('', () => app.work('lab', open.lab.id)) }];
  }
  if (!next) return [];
  const { lab } = next;
  const about = app.translate('home.next', { title: formatTaskTitle(app.deps.translations, lab), count: lab.minutes });
  return [{ name: 'menu.next', letter: 'n', about, run: () => startLab(app, lab) }];
}

function createTutorialItem(app: App): HomeMenuItem {
  const { tutorial } = app.session;
  const describeProgress = (): string => {
    const { page, count } = tutorial.current().steps;
    return app.translate('tutorial.goOn', { n: page, of: count });
  };
  return {
    name: 'tutorial',
    letter: 't',
    about: tutorial.isOffered && tutorial.lastState !== 'new' ? describeProgress() : app.translate('tutorial.home'),
    run: () => openTutorial(app),
  };
}

export function buildMenu(app: App, plan: StudyPlan): HomeMenuItem[] {
  const { session } = app;
  const item = (name: string, letter: string, run: () => void): HomeMenuItem => ({
    name: `menu.${name}`,
    letter,
    about: app.translate(`home.${name}`),
    run,
  });
  const first = listContinueItems(app, plan);
  // The tutorial comes first for a user who has not finished it and has no other activity.
  const isTutorialFirst = first[0]?.name !== 'continue' && session.tutorial.isOffered;
  return [
    ...(isTutorialFirst ? [createTutorialItem(app)] : []),
    ...first,
    item('labs', 'l', () => app.navigate('labs')),
    item('exam', 'e', () => app.navigate(session.exam.isRunning ? 'exam' : 'exams')),
    item('drills', 'd', () => app.load('drills')),
    item('progress', 'p', () => app.load('progress')),
    item('sandbox', 's', () => openSandbox(app)),
    item('incident', 'i', () => chooseIncidentLevel(app)),
    ...(isTutorialFirst ? [] : [createTutorialItem(app)]),
    item('settings', 'g', () => app.navigate('settings')),
  ];
}
