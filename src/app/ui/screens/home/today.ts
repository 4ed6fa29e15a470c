// The choices above the home screen's menu: today's list, or on the first start, the question about experience.
import { parseIncidentId } from '#practice/session/labs/index.ts';
import { isPending, type PlanItem, type StudyPlan } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { alignLeftRight, fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { startExam } from '../exams/start.ts';
import { startLab } from '../lab/start.ts';
import { openTutorial } from '../tutorial/open.ts';
import { tutorialText } from '../tutorial/text.ts';

export interface HomeRow {
  /** Renders the text after the selection marker. */
  render(width: number): string;
  /** Undefined if the row cannot be selected. */
  run?: (() => void) | undefined;
}

export const labelWidth = 12;

/** Narrower rows have no room for the reason. */
const widthForReasons = 70;

function openPlanItem(app: App, item: PlanItem): void {
  const { session } = app;
  const { kind, id } = item;
  const open = session.current();
  if (kind === 'page')
    app.docs.open(
      undefined,
      session.pages.all().find((page) => page.id === id),
    );
  else if (kind === 'tutorial') openTutorial(app, id);
  else if (kind === 'drill') startDrills(app, id);
  else if (kind === 'exam' && session.exam.isRunning) app.navigate('exam');
  else if (kind === 'exam') startExam(app, id, item.minutes, {});
  else if (open?.lab.id === id && !open.solved) app.busy('', () => app.work('lab', id));
  else startLab(app, item);
}

function titleOf(app: App, { kind, id, title, reason }: PlanItem): string {
  const incident = parseIncidentId(id);
  if (incident) return app.translate('home.incidentLevel', { level: incident.level });
  if (kind === 'drill' && reason === 'done') return app.translate('home.drillsDone');
  const found =
    kind === 'tutorial' ? app.session.tutorial.list().find(({ tutorial }) => tutorial.id === id) : undefined;
  return found ? tutorialText(app.deps.translations, found.tutorial, 'title') : title;
}

function planRow(app: App, item: PlanItem): HomeRow {
  const { theme } = app;
  const mark = isPending(item) ? '·' : item.reason === 'done' ? theme.success('✓') : theme.failure('✗');
  const label = theme.strong(fitToWidth(app.translate(`home.kinds.${item.kind}`), labelWidth));
  const name = `${mark}  ${label}${titleOf(app, item)}`;
  const reason = isPending(item) ? theme.quiet(app.translate(`home.reasons.${item.reason}`)) : '';
  const minutes = app.translate('home.minutes', { count: String(item.minutes).padStart(4) });
  return {
    render: (width) => alignLeftRight(name, ` ${width >= widthForReasons ? reason : ''}${minutes}`, width),
    run: isPending(item) ? () => openPlanItem(app, item) : undefined,
  };
}

export const listPlanRows = (app: App, { items }: StudyPlan): HomeRow[] => items.map((item) => planRow(app, item));

const answerWidth = 22;

export const listExperienceRows = (app: App): HomeRow[] =>
  (['new', 'some', 'exam-soon'] as const).map((experience) => ({
    render: () =>
      app.theme.strong(fitToWidth(app.translate(`home.experience.${experience}.label`), answerWidth)) +
      app.translate(`home.experience.${experience}.about`),
    run: () =>
      app.busy('', () => {
        app.session.progress.setGoal({ experience });
        app.navigate('home');
        if (experience === 'exam-soon') app.showMessage(app.translate('home.setDate'));
      }),
  }));
