// The places at which a command can open the app. Each behaves like the corresponding item of the home screen.

import type { Lab } from '#practice/labs/index.ts';
import type { Course } from '#practice/labs/scenarios/course.ts';
import type { App } from '../../context.ts';
import { openLab } from '../lab/start.ts';
import { openSandbox, openTutorial } from '../sandbox/open.ts';
import { courseScreen } from '../steps/course.tsx';
import { startScenario } from '../steps/start.ts';
import { continueExam } from './today.ts';

function continueCurrentWork(app: App): void {
  const exam = app.session.exam.view();
  const open = app.session.current();
  if (exam) app.busy('', () => continueExam(app, exam));
  else if (open) app.busy('', () => app.work('lab', open.lab.id));
  else app.showMessage(app.translate('lab.nothingOpen'));
}

const hasSameSource = ({ source: saved }: Lab, { source: loaded }: Lab): boolean =>
  saved?.directory === loaded?.directory && (saved?.checksum === undefined || saved.checksum === loaded?.checksum);

/** Opens a course, or starts a scenario. A scenario that is in progress is continued, unless its files have changed. */
function openPlayed(app: App, subject: Exclude<EntrySubject, string>): void {
  const open = app.session.current();
  if ('course' in subject) app.show(courseScreen(app, subject.course));
  else if (!subject.lab.source) openLab(app, subject.lab);
  else if (open?.solved === false && hasSameSource(open.lab, subject.lab)) {
    app.work('lab', open.lab.id);
    app.showMessage(app.translate('steps.continued'));
  } else startScenario(app, subject.lab);
}

export type EntryPoint = 'current' | 'play' | 'sandbox' | 'tutorial';

/** The ID of a tutorial, or what to play. */
export type EntrySubject = string | { lab: Lab } | { course: Course };

export const entryPoints: Record<EntryPoint, (app: App, subject?: EntrySubject) => void> = {
  current: continueCurrentWork,
  sandbox: (app) => openSandbox(app),
  play: (app, subject) => typeof subject === 'object' && openPlayed(app, subject),
  tutorial: (app, id) => openTutorial(app, typeof id === 'string' ? id : undefined),
};
