// The result of a tutorial: the skills that it has taught, the missed predictions, its commands, and what to do next.
import type { Tutorial } from '#practice/labs/index.ts';
import type { Readiness, SkillChange } from '#practice/progress/study/index.ts';
import { commandsOf } from '#practice/session/labs/steps.ts';
import type { App, AppScreen } from '../../context.ts';
import { homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { describeTutorialCount, renderCourseEnd } from '../../text/course.ts';
import { formatSpokenDuration } from '../../text/duration.ts';
import { renderSegments } from '../../text/glyphs.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { toLossRow } from '../home/rows.ts';
import { openLab } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';
import { type PredictionAnswers, renderMissedPredictions, tutorialText } from '../tutorial/text.ts';
import { type NextRow, nextPlanRow, useNextPanel } from './next.tsx';
import { renderSummary, type Summary } from './summary.tsx';

interface TutorialOutcome {
  tutorial: Tutorial;
  /** Milliseconds. Undefined if the tutorial was resumed. */
  time: number | undefined;
  /** Whether the objects of the tutorial were deleted. */
  isCleaned: boolean;
  /** The user passed only the challenge. */
  isSkipped: boolean;
  skills: readonly SkillChange[];
  answers: PredictionAnswers;
  rows: readonly NextRow[];
  /** Set if this was the last unfinished tutorial. */
  courseEnd: Readiness | undefined;
}

const programs = ['kubectl', 'helm', 'kubeadm', 'etcdctl', 'etcdutl', 'crictl', 'systemctl'];

/** The program of a command line, also if it runs on another host or in a container. */
const programPattern = /^(?:ssh \S+ |sudo |kubectl exec .*? -- )*([a-z][\w-]*)(?= )/gm;

/** One entry per program with the subcommands that the steps run, and one for all other programs. */
function renderCommands({ steps }: Tutorial, { theme, width, translations }: TextStyle): string[] {
  const script = steps.flatMap(({ solution }) => commandsOf(solution)).join('\n');
  const patterns = new Map(
    programs.map((program) => [program, new RegExp(`\\b${program}(?: -n \\S+| --\\S+)* ([a-z][a-z-]*)(?=\\s|$)`, 'g')]),
  );
  patterns.set(translations.format('tutorial.otherPrograms'), programPattern);
  return [...patterns].flatMap(([program, pattern]) => {
    const verbs = [...new Set([...script.matchAll(pattern)].map(([, verb = '']) => verb))].filter(
      (verb) => !programs.includes(verb),
    );
    const lines = wrapText(verbs.join(' '), width - 12 - 2 * verbs.length).map((line) => line.replaceAll(' ', '   '));
    return verbs.length === 0 ? [] : hangIndent(`  ${fitToWidth(program, 10)}`, lines.map(theme.code));
  });
}

/** The lost task whose result has offered the tutorial. Call it before the tutorial is finished. */
function listLostTaskRows(app: App, tutorial: Tutorial): NextRow[] {
  const { progress } = app.session;
  const task = progress.findTaskBehindLesson(tutorial.id);
  const loss =
    task && progress.snapshot().losses.find((one) => one.next === 'repair' && one.findTask()?.id === task.id);
  if (!loss) return [];

  const { title, run } = toLossRow(app, loss);
  return [{ kind: 'lab', title, minutes: task.minutes, run }];
}

/** The lost task comes first, and then today's next item. The tutorial's drills, its lab and the next tutorial follow, each only once. */
function listNextRows(app: App, tutorial: Tutorial, lost: readonly NextRow[]): NextRow[] {
  const { translations } = app.deps;
  const following = app.session.tutorial.following(tutorial.id);
  const title = tutorialText(translations, tutorial, 'title');
  const rows: NextRow[] = [
    ...lost,
    nextPlanRow(app, { kind: 'tutorial', id: tutorial.id }),
    { kind: 'drill', title, run: () => startDrills(app, `tutorial-${tutorial.id}`) },
  ];
  const lab = app.session.tutorial.followUp(tutorial);
  if (lab) rows.push({ kind: 'lab', title: lab.title, minutes: lab.minutes, run: () => openLab(app, lab) });
  if (following) {
    const run = (): void => openTutorial(app, following.id);
    rows.push({
      kind: 'tutorial',
      title: tutorialText(translations, following, 'title'),
      minutes: following.minutes,
      run,
    });
  }

  return rows.filter((row, i) => rows.findIndex(({ kind, title }) => kind === row.kind && title === row.title) === i);
}

/** Keeps the panels that have content and fit, with precedence for the earlier ones. */
function fitPanels<Content extends { lines: readonly string[] }>(
  panels: readonly Content[],
  height: number,
): Content[] {
  let spare = height;
  return panels.filter(({ lines }) => {
    const fits = lines.length > 0 && panelRows + lines.length <= spare;
    if (fits) spare -= panelRows + lines.length;
    return fits;
  });
}

function TutorialResult({
  tutorial,
  time,
  isCleaned,
  isSkipped,
  skills,
  answers,
  rows,
  courseEnd,
  position,
}: TutorialOutcome & { position: string }) {
  const app = useApp();
  const { size, theme } = app;
  const next = useNextPanel(rows);
  const { length: count } = tutorial.steps;
  const style = app.textStyle(size.columns - 2);
  const cleaned = isCleaned ? wrapText(app.translate('tutorial.finished.cleaned'), style.width - 2) : [];
  const details = [...renderCommands(tutorial, style), ...cleaned.map((line) => `  ${theme.quiet(line)}`)];
  const finished =
    time === undefined
      ? app.translate('result.finished')
      : app.translate('result.finishedIn', { time: formatSpokenDuration(time, app.deps.translations) });
  const summary: Summary = isSkipped
    ? { mark: 'passed', verdict: app.translate('result.skippedTutorial'), lines: [position] }
    : { mark: 'passed', verdict: finished, lines: [position], skills };
  const courseSummary: Summary = { mark: 'passed', verdict: app.translate('course.end.verdict'), lines: [position] };
  const heading = renderSummary(app, courseEnd ? courseSummary : summary);
  const panels = [
    { title: app.translate('course.end.learned'), lines: courseEnd ? renderCourseEnd(courseEnd, style) : [] },
    { title: app.translate('result.missedPredictions'), lines: renderMissedPredictions(tutorial, answers, style) },
    { title: app.translate('result.commands'), lines: details },
  ];
  return (
    <Screen
      label={app.translate('work.labels.tutorial')}
      title={tutorialText(app.deps.translations, tutorial, 'title')}
      note={`${renderSegments(count, count, Math.floor(size.columns / 3) + 2, theme)} ${count}/${count}`}
      actions={[next.action, homeAction(app)]}
    >
      <Lines lines={heading} marginLeft={2} />
      {fitPanels(panels, bodyHeight(size) - heading.length - next.height).map(({ title, lines }) => (
        <Panel key={title} title={title}>
          <Lines lines={lines} />
        </Panel>
      ))}
      {next.panel}
    </Screen>
  );
}

/** Records the open tutorial as finished, and returns its result. */
export function finishTutorial(
  app: App,
  { time, answers = {} }: Partial<Pick<TutorialOutcome, 'time' | 'answers'>> = {},
  keepsObjects = false,
): AppScreen {
  const { session } = app;
  const { lab: tutorial, testOut } = session.tutorial.current();
  const isSkipped = testOut === 'chosen';
  const lost = listLostTaskRows(app, tutorial);
  const before = session.progress.countTutorials();
  const isCleaned = session.tutorial.finish({ keepsObjects });
  const { skills } = session.progress.changesOf({ kind: 'tutorial', id: tutorial.id });
  const outcome = { tutorial, time, isCleaned, isSkipped, skills, answers, rows: listNextRows(app, tutorial, lost) };
  const after = session.progress.countTutorials();
  const position = describeTutorialCount(after, app.deps.translations);
  const courseEnd =
    before.count < after.count && after.count === after.total ? session.progress.readiness() : undefined;
  return { view: () => <TutorialResult {...outcome} courseEnd={courseEnd} position={position} /> };
}
