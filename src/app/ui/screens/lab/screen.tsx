// The open lab: practice, with checks, hints and the solution, or a test, which is submitted once.
import { useMemo, useState } from 'react';
import { type Lab, type LabScore, type OpenLab, taskHosts } from '#practice/session/index.ts';
import type { LabCommandResult } from '../../appDeps.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { isWide } from '../../frame/panel.tsx';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { connectionNote, formatHintTitle } from '../../text/task.ts';
import { formatDomainTitle } from '../../text/titles.ts';
import { type NextRow, nextPlanRow } from '../results/next.tsx';
import { reviewAction } from '../review/screen.tsx';
import { scenarioScreen } from '../steps/scenario.tsx';
import { componentsAction } from '../work/actions.ts';
import type { TaskText } from '../work/fit.ts';
import { renderTaskLines } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { createTaskCommand, WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';
import type { LabCommands } from './commands.ts';
import { disputeAction } from './dispute.ts';
import { checkHelp, detailsHelp, hintHelp, revealSolution } from './help.ts';
import { useObjectsPanel } from './objects.tsx';
import { createLabResult, type LabOutcome, testResultScreen } from './result.tsx';
import { resetAction } from './start.ts';
import { whyAction } from './why.ts';

/** How often the timer is read, in seconds. It stops when the user is away. */
const timerInterval = 10;

interface LabContext {
  app: App;
  open: OpenLab;
  panes: Panes;
  outcome: LabOutcome | undefined;
  setOutcome(outcome: LabOutcome): void;
  /** Set once the user can move on. */
  next: NextRow | undefined;
}

function describeTask(app: App, lab: Lab): TaskText {
  const { namespace, task } = lab;
  const isUnnamed = namespace !== undefined && !task.includes(namespace) && !isWide(app.size);
  const lead = [
    connectionNote(taskHosts(lab), app.deps.translations),
    isUnnamed && app.translate('lab.namespace', { namespace }),
  ];
  return {
    markdown: task,
    note: namespace && `${app.theme.quiet(app.translate('work.notes.namespace'))} ${namespace}`,
    render: (style) => renderTaskLines(lead.filter(Boolean).join(' '), task, style),
  };
}

function formatClock({ deps, theme }: App, { timeUsed, solved, isPaused, lab }: OpenLab, readAt: number): string {
  const used = timeUsed + (solved || isPaused ? 0 : Math.max(0, deps.now() - readAt));
  const mark = solved ? renderMark('passed', theme) : used > lab.minutes * 60_000 && renderMark('partial', theme);
  const pause = isPaused && !solved && theme.quiet(deps.translations.format('lab.paused'));
  return [pause, mark, formatClockDuration(used), theme.quiet(`/ ${lab.minutes}:00`)].filter(Boolean).join(' ');
}

function check({ app, panes, outcome, setOutcome }: LabContext): LabScore {
  const score = app.session.check();
  const open = app.session.opened();
  const counts = score.passed && !open.retry;
  const changes = counts
    ? outcome?.score.passed
      ? outcome.changes
      : app.session.progress.changesOf({ kind: 'lab', id: open.lab.id })
    : undefined;
  setOutcome({ score, open, changes });
  panes.showHelp(score.passed ? undefined : checkHelp(app, score, open));
  if (score.passed) panes.change({ isPageOpen: false });
  return score;
}

function submit({ app, panes, setOutcome }: LabContext): LabScore {
  const score = app.session.submit();
  const open = app.session.opened();
  const { id } = open.lab;
  const outcome = { score, open, changes: app.session.progress.changesOf({ kind: 'test', id }) };
  const helps = {
    check: () => checkHelp(app, score, open),
    details: () => detailsHelp(app, score),
    solution: () => revealSolution(app, open),
  };
  const resume = (help: keyof typeof helps): void =>
    app.busy('', () => {
      if (app.session.current()?.lab.id !== id) throw new Error(app.translate('work.replaced'));
      panes.showHelp(helps[help]());
      app.work('lab', id);
    });
  setOutcome(outcome);
  app.show(testResultScreen(app, outcome, resume));
  // A second Enter was meant for the question or the prompt.
  app.terminalLeft();
  return score;
}

function hint({ app, panes }: LabContext): ReturnType<App['session']['hint']> {
  const revealed = app.session.hint();
  panes.showHelp(hintHelp(app, app.session.opened()));
  return revealed;
}

function listTestActions(context: LabContext): Action[] {
  const { app } = context;
  const run = (): void => app.busy(app.translate('lab.checking'), () => submit(context));
  const labels = {
    title: app.translate('test.submitTitle'),
    yes: app.translate('actions.lab.submit.label'),
    no: app.translate('test.keepWorking'),
  };
  const ask = (): void => app.confirm(app.translate('test.submit'), run, labels);
  return [{ name: 'lab.submit', key: 'grade', isMain: true, priority: 9, run: ask }];
}

function listPracticeActions(context: LabContext): Action[] {
  const { app, open, panes, outcome, next } = context;
  const { solved, helped, lab } = open;
  const unlessSolved = (priority: number): number | undefined => (solved ? undefined : priority);
  const show = (): void => app.busy('', () => panes.showHelp(revealSolution(app, open)));
  const solution = (): void => (solved || helped ? show() : app.confirm(app.translate('lab.showSolution'), show));
  const findAttempt = (): number | undefined => app.session.reviews.findCurrent();
  const goOn = (): void => (next ? next.run() : app.showMessage(app.translate('lab.unsolved')));
  const grade = (): void => app.busy(app.translate('lab.checking'), () => check(context));
  const details: Action[] = outcome
    ? [{ name: 'lab.details', key: 'details', run: () => panes.showHelp(detailsHelp(app, outcome.score)) }]
    : [];
  return [
    { name: 'lab.check', key: 'grade', isMain: !solved, priority: unlessSolved(9), run: grade },
    { name: 'lab.hint', key: 'hint', priority: unlessSolved(8), run: () => app.busy('', () => hint(context)) },
    whyAction(app, panes, unlessSolved(7)),
    reviewAction(app, findAttempt, solved ? 8 : undefined),
    { name: 'lab.solution', key: 'solution', priority: 6, run: solution },
    ...details,
    resetAction(app, lab),
    { name: 'lab.next', key: 'next', run: goOn, ...(solved && { keys: ['enter'], isMain: true }) },
    { ...disputeAction(app, lab.id, findAttempt), priority: solved ? 1 : undefined },
    componentsAction(app, unlessSolved(2)),
  ];
}

/** At a terminal, the commands show their results in the help panel. Redirected output gets the full text. */
function listCommands(context: LabContext, task: TaskText): LabCommands {
  const { app, open, panes, next } = context;
  const report = ({ points, passed }: LabScore): LabCommandResult => {
    const text = app.translate(passed ? 'lab.commands.solved' : 'check.total', { points });
    return { status: passed ? 0 : 1, stdout: `${text}\n` };
  };
  const inMode =
    (mode: OpenLab['mode'], command: LabCommands['check']): LabCommands['check'] =>
    (isTerminal) => {
      if (app.session.opened().mode === mode) return command(isTerminal);
      throw new Error(app.translate(open.mode === 'test' ? 'test.noHelpCommand' : 'test.none'));
    };
  return {
    check: inMode('practice', () => report(check(context))),
    submit: inMode('test', () => report(submit(context))),
    hint: inMode('practice', (isTerminal) => {
      const { text, number, of } = hint(context);
      const title = formatHintTitle(number, of, app.deps.translations);
      return { status: 0, stdout: `${title}\n${isTerminal ? '' : `${text.trimEnd()}\n`}` };
    }),
    task: createTaskCommand(app, panes, task),
    next: inMode('practice', () => {
      // An earlier command of the same line may have solved the lab.
      const row = next ?? findNextRow(app, app.session.opened());
      if (!row) throw new Error(app.translate('lab.unsolved'));
      row.run();
      return { status: 0 };
    }),
  };
}

/** After a test, the user can move on without solving its task. */
function findNextRow(app: App, { solved, isAfterTest, lab }: OpenLab): NextRow | undefined {
  const kind = isAfterTest ? 'test' : lab.incident ? 'incident' : 'lab';
  return solved || isAfterTest ? nextPlanRow(app, { kind, id: lab.id }) : undefined;
}

function LabScreen({ initial, terminals }: { initial: OpenLab; terminals: WorkTerminals }) {
  const app = useApp();
  const [open, readAt] = useSession(initial, (session) =>
    [session.current()].find((one) => one?.lab.id === initial.lab.id),
  );
  const { lab, solved, isAfterTest } = open;
  const isTest = open.mode === 'test';
  const panes = usePanes();
  const [outcome, setOutcome] = useState<LabOutcome>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: building the plan is slow, and only grading changes it
  const next = useMemo(() => findNextRow(app, open), [solved, isAfterTest, app.deps.translations]);
  const objects = useObjectsPanel(isTest ? undefined : lab);
  const context = { app, open, panes, outcome, setOutcome, next };
  const task = describeTask(app, lab);
  const clock = (): string => formatClock(app, open, readAt);
  const domain = (): string =>
    isWide(app.size) && !isTest ? `${formatDomainTitle(app.deps.translations, lab.domain)} · ` : '';
  const back: Action = { name: 'back', key: 'back', priority: isTest ? undefined : 2, run: () => app.returnToOrigin() };
  return (
    <WorkScreen
      {...{ terminals, panes, task, clock }}
      label={app.translate(isTest ? 'work.labels.test' : open.retry ? 'work.labels.retry' : 'work.labels.practice')}
      isGraded={isTest}
      title={lab.title}
      readTimer={() => app.theme.quiet(domain()) + clock()}
      result={outcome?.score.passed && next ? createLabResult(app, outcome, next) : undefined}
      side={objects.side}
      actions={[...(isTest ? listTestActions(context) : listPracticeActions(context)), ...objects.actions, back]}
      commands={listCommands(context, task)}
      about={['help.modes', 'help.labCommands', 'help.baseHost']}
    />
  );
}

/** The screen for the open lab. Starts the lab's timer. */
export function labScreen(app: App): AppScreen {
  const { session } = app;
  session.taskShown();
  const { steps, ...open } = session.opened();
  if (steps) return scenarioScreen(app, { ...open, steps });
  const terminals = openTerminals(app, 'labs');
  const attempt = session.reviews.findCurrent();
  let seconds = 0;
  return {
    tick() {
      seconds += 1;
      if (seconds % timerInterval === 0) app.sessionChanged();
    },
    showsCluster: true,
    isOfLab: true,
    view: () => <LabScreen initial={open} terminals={terminals} />,
    listPages: () => (session.current()?.mode === 'test' ? [] : session.pages.forTask(open.lab)),
    close() {
      terminals.tabs.close();
      if (attempt !== undefined) session.reviews.recordPresence('pause', attempt);
    },
  };
}
