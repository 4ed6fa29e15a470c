// A round of drills: the goal, the last verdict and the terminal.
import { useLayoutEffect } from 'react';
import type { DrillRound, DrillView } from '#practice/session/index.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, enterAction } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { DrillShell } from '../../terminal/drillShell.ts';
import { TerminalTabs } from '../../terminal/tabs.ts';
import { Terminal } from '../../terminal/terminal.ts';
import { renderTip } from '../../text/drillCommands.ts';
import {
  formatStillMissing,
  renderDrillHint,
  renderNearMiss,
  renderVerdict,
  translateRoundTitle,
} from '../../text/drillFeedback.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderBar } from '../../text/glyphs.ts';
import { describeError } from '../../text/promptCommands.ts';
import { formatSprintPace, renderSprintMarks } from '../../text/sprint.ts';
import { formatDrillTitle } from '../../text/titles.ts';
import { roundResultScreen } from '../results/round.tsx';
import { sprintResultScreen } from '../results/sprint.tsx';
import { optionalRank } from '../work/fit.ts';
import { renderTaskLines } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { WorkScreen } from '../work/screen.tsx';
import type { WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';

interface RoundContext {
  app: App;
  shell: DrillShell;
  terminals: WorkTerminals;
  /** Ends the round and shows its result. */
  finish(): void;
}

/** The timer is read this often, in milliseconds, which is once for each tick of the app. */
const timerInterval = 500;

function runReportingErrors(app: App, action: () => void): void {
  try {
    app.runAction(action);
  } catch (error) {
    app.showMessage(describeError(app.deps.translations, error));
  }
}

function advance({ shell, terminals, finish }: RoundContext): void {
  if (shell.advance()) terminals.tabs.current.clearScreen();
  else finish();
}

function showVerdict(context: RoundContext, panes: Panes, view: DrillView): void {
  const { app, shell } = context;
  // The header of a sprint has the marks.
  if (view.isSprint) {
    panes.showHelp(undefined);
    advance(context);
    return;
  }

  const name = formatDrillTitle(app.deps.translations, view);
  const goesOn = view.phase === 'finished' && !shell.pauseForReading(view);

  // Below the next goal, the verdict must not look like that goal's.
  const title = goesOn ? app.translate('drill.previousDrill', { title: name }) : name;
  const hasDiff = [view.result?.solution, view.result?.correction?.right].some((shown) =>
    shown?.some(({ diff }) => diff),
  );
  const mustEdit = hasDiff && view.phase === 'practicing';
  panes.showHelp({
    title,
    borrowsRows: mustEdit,
    render: (style) => {
      // A long diff scrolls, so that it does not replace the goal. Commands that must be typed are shown whole.
      const bold = { ...style, theme: { ...style.theme, hasBoldNames: true } };
      const lines = renderVerdict(view, bold);
      // The tip gives way to the context of a change, which precedes its added lines.
      const hasContext = mustEdit && view.result?.solution?.some(({ diff }) => diff && !diff[0]?.startsWith('+'));
      const tip = hasContext && view.result ? renderTip(view.result, bold) : [];
      const essential = hasDiff && !mustEdit ? 5 : lines.length;
      return lines.map((line, index) => ({
        lines: [line],
        rank: index < essential && !tip.includes(line) ? 0 : optionalRank,
      }));
    },
  });

  if (goesOn) advance(context);
}

function showHint(app: App, panes: Panes, { isSprint }: DrillView): void {
  const hint = app.session.drills.takeHint();
  if (!hint) {
    app.showMessage(app.translate('drill.noHint'));
    return;
  }

  panes.showHelp({
    title: app.translate('actions.drill.hint.label'),
    note: app.translate(isSprint ? 'sprint.hintCost' : 'drill.hintCost'),
    render: (style) => [{ lines: renderDrillHint(hint, style), rank: 0 }],
  });
}

function grade(context: RoundContext, panes: Panes, line: string, keys: number): void {
  const { app, shell, terminals } = context;
  const terminal = terminals.tabs.current;
  const { view, hasVerdict, wantsHint } = shell.grade(line, keys) ?? {};
  if (view && wantsHint) showHint(app, panes, view);
  else if (view && hasVerdict) showVerdict(context, panes, view);
  else if (view?.stillMissing)
    shell.remindLater(() => terminal.printMessage(formatStillMissing(view, app.textStyle(terminal.width))));
  else if (view) for (const row of renderNearMiss(view, app.textStyle(terminal.width))) terminal.printMessage(row);
}

function listActions(context: RoundContext, panes: Panes, drill: DrillView): Action[] {
  const { app, shell, terminals, finish } = context;
  const end: Action = { name: 'drill.end', key: 'finish', run: finish };
  const back: Action = { name: 'back', key: 'back', run: finish };
  const resume = (): void =>
    runReportingErrors(app, () => {
      panes.showHelp(undefined);
      advance(context);
    });
  if (shell.isPaused && !drill.isWaiting && !app.session.drills.hasNext())
    return [enterAction(finish, 'drill.end'), back];
  if (shell.isPaused) return [enterAction(resume, drill.isWaiting ? 'start' : 'drill.next'), end, back];

  const run = (): void => {
    if (terminals.tabs.current.isBusy) app.showMessage(app.translate('drills.busy'));
    else runReportingErrors(app, () => showVerdict(context, panes, shell.giveUp()));
  };
  const giveUp: Action =
    drill.phase === 'practicing'
      ? { name: 'drill.skip', key: 'skip' }
      : { name: drill.isSprint ? 'drill.giveUp' : 'drill.solution', key: 'solution' };

  // The solution that the user has to type can be opened again.
  const help: Action =
    drill.phase === 'practicing'
      ? {
          name: 'lab.solution',
          key: 'solution',
          priority: panes.help ? undefined : 9,
          run: () => showVerdict(context, panes, drill),
        }
      : {
          name: 'drill.hint',
          key: 'hint',
          ...(drill.hasHint ? { priority: 9 } : { isUnlisted: true }),
          run: () => runReportingErrors(app, () => showHint(app, panes, drill)),
        };

  // Giving up twice skips a drill.
  const skip = (): void => {
    if (!terminals.tabs.current.isBusy) runReportingErrors(app, () => shell.giveUp());
    run();
  };
  const canSkip = drill.needsInternet && drill.phase !== 'practicing';
  const skipActions: Action[] = canSkip ? [{ name: 'drill.skip', key: 'skip', priority: 9, run: skip }] : [];
  return [help, { ...giveUp, priority: 9, run }, ...skipActions, end, back];
}

/** The bar fills up until the target time. */
function formatStatus(app: App, drill: DrillView, { sprint }: DrillRound): string {
  const { theme } = app;
  const position = sprint
    ? formatSprintPace(sprint, app.deps)
    : drill.remaining === undefined
      ? `${drill.n}${theme.quiet(`/${drill.of}`)}`
      : app.translate('drill.timeLeft', { time: formatClockDuration(drill.remaining) });
  if (drill.phase !== 'solving' || drill.isWaiting) return theme.quiet('') + position;
  const fraction = drill.elapsed / (drill.par * 1000);
  const target = theme.quiet(`/ ${app.translate('drill.seconds', { seconds: drill.par })}`);
  const bar = renderBar(
    fraction,
    app.size.columns < (sprint ? 100 : 80) ? 4 : 14,
    theme,
    fraction > 1 ? theme.warning : theme.accent,
  );
  return `${bar} ${String(Math.floor(drill.elapsed / 1000)).padStart(2)} ${target}   ${position}`.trimEnd();
}

function Round({ context, initial }: { context: RoundContext; initial: { drill: DrillView; round: DrillRound } }) {
  const app = useApp();
  const { shell, terminals } = context;
  const [{ drill, round }] = useSession(
    initial,
    ({ drills }) => (shell.hasExited ? undefined : { drill: drills.view(), round: drills.summary() }),
    timerInterval,
  );
  const panes = usePanes();
  useLayoutEffect(() => {
    if (!shell.hasExited && !shell.isPaused) app.session.drills.startTimer();
  });

  const markdown = drill.isWaiting ? app.translate(drill.isSprint ? 'drill.sprintIntro' : 'drill.intro') : drill.goal;
  const lead = drill.isRepeat ? app.translate('drill.repeat') : '';

  // A round of one drill has the drill's title, which names the command.
  const title = round.name === drill.id && !drill.result ? '' : translateRoundTitle(round, app.deps.translations);
  return (
    <WorkScreen
      terminals={terminals}
      panes={panes}
      label={app.translate(round.sprint ? 'work.labels.sprint' : 'work.labels.drills')}
      title={round.sprint ? renderSprintMarks(round, app.theme) : title}
      note={() => formatStatus(app, drill, round)}
      task={{ markdown, render: (style) => renderTaskLines(lead, markdown, style) }}
      isPaused={shell.isPaused}
      onCommand={(line, keys) => runReportingErrors(app, () => grade(context, panes, line, keys))}
      actions={listActions(context, panes, drill)}
      about={['help.drill']}
    />
  );
}

/** The round has one terminal, whose shell is replaced for each drill. */
export function drillScreen(app: App): AppScreen {
  const { drills } = app.session;
  const shell = new DrillShell(drills, () => app.deps.openDrillShell());
  shell.pauseForStart();

  let isFinished = false;
  const finish = (): void => {
    if (isFinished) return;
    isFinished = true;
    app.closeWork();
    const round = drills.stop();
    if (round.results.length === 0) app.returnToOrigin();
    else app.show(round.sprint ? sprintResultScreen(app, round, round.sprint) : roundResultScreen(app, round));
    app.terminalLeft();
  };
  const { changed, handOver } = app;
  const terminal = new Terminal({
    shell,
    changed,
    handOver,
    edit: (name, text, requested) => app.edit(name, text, terminals.tabs.reference(), requested),
    onExit: () => (shell.reopen() ? app.showMessage(app.translate('work.exited')) : finish()),
    onCommand: (...args) => terminals.handlers.onCommand?.(...args),
  });
  const terminals: WorkTerminals = { tabs: new TerminalTabs(() => ({ terminal, discard() {} }), 1), handlers: {} };
  const context = { app, shell, terminals, finish };
  const initial = { drill: drills.view(), round: drills.summary() };
  const close = (): void => {
    isFinished = true;
    terminal.close();
  };
  return { ticks: true, view: () => <Round context={context} initial={initial} />, close };
}
