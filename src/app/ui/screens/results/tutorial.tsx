// The result of a tutorial: its commands, the skills that it has taught, and what to do next.
import type { Tutorial } from '#practice/session/index.ts';
import { commandsOf } from '#practice/session/labs/steps.ts';
import type { ProgressChanges } from '#practice/study/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { homeAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { Panel, panelRows } from '../../frame/panel.tsx';
import { bodyHeight, Screen } from '../../frame/screen.tsx';
import { Lines } from '../../frame/text.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderSegments } from '../../text/glyphs.ts';
import { hangIndent, type TextStyle, wrapText } from '../../text/textStyle.ts';
import { fitToWidth } from '../../text/width.ts';
import { startDrills } from '../drill/start.ts';
import { openLab } from '../lab/start.ts';
import { openTutorial } from '../sandbox/open.ts';
import { tutorialText } from '../tutorial/text.ts';
import { type NextRow, nextPlanRow, useNextPanel } from './next.tsx';
import { describeSkillChanges, ResultSummary, type Summary } from './summary.tsx';

interface TutorialOutcome {
  tutorial: Tutorial;
  /** Milliseconds. Undefined if the tutorial was resumed. */
  time: number | undefined;
  /** Whether the objects of the tutorial were deleted. */
  isCleaned: boolean;
  /** Undefined if the tutorial had been finished before. */
  changes: ProgressChanges | undefined;
  rows: readonly NextRow[];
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

/** Today's next item comes first. The tutorial's drills, its lab and the next tutorial follow, each only once. */
function listNextRows(app: App, tutorial: Tutorial): NextRow[] {
  const { translations } = app.deps;
  const following = app.session.tutorial.following(tutorial.id);
  const title = tutorialText(translations, tutorial, 'title');
  const rows: NextRow[] = [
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

function TutorialResult({
  tutorial,
  time,
  isCleaned,
  changes,
  rows,
  position,
}: TutorialOutcome & { position: string }) {
  const app = useApp();
  const { size, theme } = app;
  const next = useNextPanel(rows);
  const { length: count } = tutorial.steps;
  const style = app.textStyle(size.columns - 2);
  const cleaned = isCleaned ? wrapText(app.translate('tutorial.finished.cleaned'), style.width - 2) : [];
  const details = [...renderCommands(tutorial, style), ...cleaned.map((line) => `  ${theme.quiet(line)}`)];
  const hasDetails = details.length > 0 && bodyHeight(size) - 4 - next.height >= panelRows + details.length;
  const summary: Summary = {
    mark: 'passed',
    verdict:
      time === undefined
        ? app.translate('result.finished')
        : app.translate('result.finishedIn', { time: formatClockDuration(time) }),
    lines: [position],
    side: changes ? describeSkillChanges(app, changes, tutorial.skills[0]) : [],
  };
  return (
    <Screen
      label={app.translate('work.labels.tutorial')}
      title={tutorialText(app.deps.translations, tutorial, 'title')}
      note={`${renderSegments(count, count, Math.floor(size.columns / 3) + 2, theme)} ${count}/${count}`}
      actions={[next.action, homeAction(app)]}
    >
      <ResultSummary summary={summary} />
      {hasDetails && (
        <Panel title={app.translate('result.commands')}>
          <Lines lines={details} />
        </Panel>
      )}
      {next.panel}
    </Screen>
  );
}

/** Records the open tutorial as finished, and returns its result. */
export function finishTutorial(app: App, { time }: { time?: number | undefined } = {}): AppScreen {
  const { session } = app;
  const tutorial = session.tutorial.current().lab;
  const all = session.tutorial.list();
  const index = all.findIndex((one) => one.tutorial.id === tutorial.id);
  const isCleaned = session.tutorial.finish();
  const isRepeat = all[index]?.finishedAt !== undefined;
  const changes = isRepeat ? undefined : session.progress.changesOf({ kind: 'tutorial', id: tutorial.id });
  const outcome = { tutorial, time, isCleaned, changes, rows: listNextRows(app, tutorial) };
  const position = app.translate('result.tutorialPosition', { n: index + 1, of: all.length });
  return { view: () => <TutorialResult {...outcome} position={position} /> };
}
