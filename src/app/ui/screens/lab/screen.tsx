// The open lab, with checks, hints and the solution, or a test, which is submitted once.

import { useRef } from 'react';
import { joinLines } from '#lib/strings.ts';
import { type Lab, type LabScore, taskHosts } from '#practice/labs/index.ts';
import type { RequestTrace } from '#practice/live/trace/index.ts';
import type { KnownHelp } from '#practice/session/hints/choose.ts';
import { formatHint } from '#practice/session/hints/text.ts';
import { canMoveOn, type OpenLab, type RevealedHint, rulesOf } from '#practice/session/index.ts';
import type { ReviewJob, ReviewJobResult } from '#practice/session/review/index.ts';
import type { ItemMark } from '#practice/session/ticks/marks.ts';
import type { GradedWork } from '#practice/session/ticks/outdated.ts';
import { LiveWork, type LiveWorkDeps } from '../../../session/liveWork.ts';
import type { LabCommandResult } from '../../appDeps.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMark } from '../../text/glyphs.ts';
import { connectionNote, formatHintTitle } from '../../text/task.ts';
import { formatLabTitle } from '../../text/titles.ts';
import { stripStyles } from '../../text/width.ts';
import { ConnectionPicture, hidesConnection } from '../components/connection.tsx';
import { renderCompleteScore } from '../pager/failures.ts';
import { completeInBackground } from '../results/background.ts';
import { submitFinalCheck } from '../results/finalCheck.tsx';
import { nextRowAfter } from '../results/next.tsx';
import { scenarioScreen } from '../steps/scenario.tsx';
import { liveAction } from '../work/actions.ts';
import type { TaskText } from '../work/fit.ts';
import { renderTaskLines } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { createTaskCommand, WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';
import type { LabCommands } from './commands.ts';
import { disputeAction } from './dispute.ts';
import { checkHelp, hintHelp } from './help.ts';
import { TaskObjects } from './objects.tsx';
import { type LabOutcome, showLabResult } from './result.ts';
import { revealSolutionStep, solutionAction } from './solution.ts';
import { goBackInOpenLab, listGoBackActions, resetAction, stopAction } from './start.ts';
import { followCheck, followHint, useTicks } from './ticks.ts';
import { runWhenPrepared } from './waiting.ts';

/** How often the timer is read, in seconds. It stops when the user is away. */
const timerInterval = 10;

const liveRows = 10;

interface LabContext {
  app: App;
  open: OpenLab;
  panes: Panes;
  /** Of the last check. */
  outcome: { current: LabOutcome | undefined };
  grader: LiveWork;
  /** Of the latest command, unless its picture would give the fault away. */
  request: RequestTrace | undefined;
}

function describeTask(
  app: App,
  { lab, kind, knowsSolution }: OpenLab,
  marks: readonly ItemMark[] | undefined,
): TaskText {
  const { namespace, task } = lab;
  const lead = [
    kind === 'finalCheck' && app.translate('finalCheck.lead'),
    knowsSolution && app.translate('lab.knowsSolution'),
    connectionNote(taskHosts(lab), app.deps.translations),
    namespace !== undefined && !task.includes(namespace) && app.translate('lab.namespace', { namespace }),
  ];
  return { markdown: task, render: (style) => renderTaskLines(lead.filter(Boolean).join(' '), task, style, marks) };
}

function formatClock({ deps, theme }: App, { timeUsed, solved, isPaused, lab }: OpenLab, readAt: number): string {
  const used = timeUsed + (solved || isPaused ? 0 : Math.max(0, deps.now() - readAt));
  const mark = solved ? renderMark('passed', theme) : used > lab.minutes * 60_000 && renderMark('partial', theme);
  const pause = isPaused && !solved && theme.quiet(deps.translations.format('lab.paused'));
  return [pause, mark, formatClockDuration(used), theme.quiet(`/ ${lab.minutes}:00`)].filter(Boolean).join(' ');
}

/** From the result, the user can return to the terminal, where a test continues as a lab. */
function showResult({ app, panes }: LabContext, outcome: LabOutcome): void {
  const { score, open, diagnosis } = outcome;
  showLabResult(app, outcome, (withSolution) =>
    app.busy(withSolution ? app.translate('lab.preparingSolution') : '', () => {
      if (app.session.current()?.lab.id !== open.lab.id) throw new Error(app.translate('work.replaced'));
      app.work('lab', open.lab.id);
      panes.showHelp(score.passed ? undefined : checkHelp(app, outcome));
      if (withSolution) revealSolutionStep(app, panes);
      completeInBackground(app, diagnosis);
    }),
  );
  // A second Enter was meant for a question or the prompt.
  app.terminalLeft();
}

function keepOutcome(
  { app, grader, outcome }: LabContext,
  graded: GradedWork,
  about: Pick<LabOutcome, 'open' | 'changes' | 'isTest'>,
): LabOutcome {
  const { score } = graded;
  const diagnosis = app.session.reviews.openDiagnosis(score);

  outcome.current = { ...about, score, diagnosis, readCurrent: followCheck(grader, graded, diagnosis) };
  return outcome.current;
}

/** The first result after a solve shows what that has gained. */
function showCheck(context: LabContext, graded: GradedWork, wasSolved: boolean): void {
  const { app, panes, grader } = context;
  const { passed } = graded.score;
  const open = app.session.opened();
  const isNew = passed && (!wasSolved || grader.unseenSolve) && rulesOf(open).saves !== 'nothing';
  const changes = isNew ? app.session.progress.changesOf({ kind: 'lab', id: open.lab.id }) : undefined;
  // A diagnosis that is already known must be saved before the outcome looks for it.
  const help = grader.requestDiagnosis(graded.score);
  const outcome = keepOutcome(context, graded, { open, changes, isTest: false });

  panes.showHelp(passed ? undefined : checkHelp(app, outcome));
  if (passed) {
    grader.unseenSolve = undefined;
    showResult(context, outcome);
    return;
  }

  const runJob = async (job: ReviewJob): Promise<ReviewJobResult> =>
    (await help) ?? app.deps.background.runReviewJob(job);
  completeInBackground(app, outcome.diagnosis, { runJob });
}

function check(context: LabContext, known = context.grader.findCurrentScore()): LabScore {
  const { session } = context.app;
  const wasSolved = session.opened().solved;
  const graded = context.grader.adopt(() => session.check(known));

  showCheck(context, graded, wasSolved);
  return graded.score;
}

/** Checks the work first, unless there is a result that still applies. */
function openResult(context: LabContext, known?: LabScore): void {
  const { grader, outcome } = context;
  const last = outcome.current;

  if (grader.unseenSolve) showCheck(context, { score: grader.unseenSolve, changes: undefined }, true);
  else if (last && (last.isTest || last.score.passed || last.readCurrent())) showResult(context, last);
  else if (!check(context, known).passed) showResult(context, outcome.current as LabOutcome);
}

function submit(context: LabContext): LabScore {
  const { session } = context.app;
  if (context.open.kind === 'finalCheck')
    return context.grader.adopt(() =>
      submitFinalCheck(context.app, () => revealSolutionStep(context.app, context.panes)),
    ).score;

  const graded = context.grader.adopt(() => session.submit());
  const { open } = graded.score;
  const changes = session.progress.changesOf({ kind: 'test', id: open.lab.id });
  showResult(context, keepOutcome(context, graded, { open, changes, isTest: true }));
  return graded.score;
}

function hint({ app, panes, grader }: LabContext, known: KnownHelp | undefined): RevealedHint {
  const revealed = app.session.hint(app.deps.translations, known);
  const open = app.session.opened();
  const help = hintHelp(app, revealed, revealed.checks ? open.hintsShown.slice(0, -1) : []);

  panes.showHelp({ ...help, isOutdated: followHint(grader, open, revealed) });
  return revealed;
}

function runWhenGraded(context: LabContext, run: (known: LabScore | undefined) => void): void {
  const known = context.grader.requestGrade();
  runWhenPrepared(context, { title: 'actions.lab.check.label', message: 'lab.checking', known, run });
}

function requestHint(context: LabContext): void {
  runWhenPrepared(context, {
    title: 'actions.lab.hint.label',
    message: 'lab.findingHint',
    known: context.grader.requestHints(),
    run: (known) => hint(context, known),
  });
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

function listLabActions(context: LabContext): Action[] {
  const { app, open, panes, outcome, grader } = context;
  const { lab } = open;
  const solved = open.solved && grader.latest?.score.passed !== false;
  const grade = (): void => runWhenGraded(context, (known) => check(context, known));
  const onEnter = solved && { keys: ['enter'], isMain: true };
  const goOn: Action[] = canMoveOn(open)
    ? [
        {
          name: 'lab.next',
          key: 'next',
          run: () => moveOn(app, open),
          ...(grader.unseenSolve ? { priority: 7 } : onEnter),
        },
      ]
    : 'repair' in open
      ? [{ name: 'lab.skip', key: 'next', priority: 7, run: () => moveOn(app, open) }]
      : [];
  return [
    { name: 'lab.check', key: 'grade', isMain: !solved, priority: solved ? undefined : 9, run: grade },
    {
      name: 'lab.hint',
      key: 'hint',
      priority: solved ? undefined : 8,
      run: () => requestHint(context),
    },
    ...listGoBackActions(panes.help?.retry, (command) => goBackInOpenLab(app, command)),
    solutionAction(app, panes),
    {
      name: 'lab.result',
      key: 'result',
      isUnlisted: !open.solved,
      run: () => runWhenGraded(context, (known) => openResult(context, known)),
      ...(grader.unseenSolve && onEnter),
    },
    ...goOn,
    liveAction(app, context.request),
    ...(outcome.current || open.solved ? [disputeAction(app, lab.id, () => app.session.reviews.findCurrent())] : []),
    resetAction(app, lab),
  ];
}

/** At a terminal, the commands show their results in the help panel. Redirected output gets the full text. */
function listCommands(context: LabContext, task: TaskText): LabCommands {
  const { app, open, panes } = context;
  const report = (score: LabScore, isBrief: boolean): LabCommandResult => {
    const { points, passed } = score;
    const checks = isBrief ? [] : renderCompleteScore(score, open.lab.task, app.textStyle(app.size.columns - 2));
    const text = app.translate(passed ? 'lab.commands.solved' : 'check.total', { points });
    return { status: passed ? 0 : 1, stdout: joinLines([...checks.map(stripStyles), text]) };
  };
  const inMode =
    (mode: 'practice' | 'test', command: LabCommands['check']): LabCommands['check'] =>
    (isTerminal) => {
      const { isGraded } = rulesOf(app.session.opened());
      if (isGraded === (mode === 'test')) return command(isTerminal);
      throw new Error(app.translate(isGraded ? 'test.noHelpCommand' : 'test.none'));
    };
  return {
    check: inMode('practice', (isBrief) => report(check(context), isBrief)),
    submit: inMode('test', (isBrief) => report(submit(context), isBrief)),
    hint: inMode('practice', (isTerminal) => {
      const revealed = hint(context, context.grader.readHints());
      const title = formatHintTitle(revealed.number, revealed.of, app.deps.translations, revealed.topic);
      const text = formatHint(revealed, app.deps.translations);
      return { status: 0, stdout: `${title}\n${isTerminal ? '' : `${text.trimEnd()}\n`}` };
    }),
    task: createTaskCommand(app, panes, task),
    review: (command) =>
      inMode('practice', () => {
        if (command === undefined) openResult(context);
        else goBackInOpenLab(app, command);
        return { status: 0 };
      })(true),
    reset() {
      goBackInOpenLab(app, 0);
      return { status: 0 };
    },
    next: inMode('practice', () => {
      // An earlier command of the same line may have solved the lab.
      const latest = app.session.opened();
      if (!canMoveOn(latest) && !('repair' in latest)) throw new Error(app.translate('lab.unsolved'));
      moveOn(app, latest);
      return { status: 0 };
    }),
  };
}

const moveOn = (app: App, open: OpenLab): void => nextRowAfter(app, open).run();

interface LabScreenProps extends Pick<LabContext, 'grader'> {
  initial: OpenLab;
  terminals: WorkTerminals;
}

function LabScreen({ initial, terminals, grader }: LabScreenProps) {
  const app = useApp();
  const [open, readAt] = useSession(initial, (session) =>
    [session.current()].find((one) => one?.lab.id === initial.lab.id),
  );
  const { lab } = open;
  const isTest = rulesOf(open).isGraded;
  const panes = usePanes();
  const outcome = useRef<LabOutcome>(undefined);
  const request = hidesConnection(open) ? undefined : terminals.requests?.latest;
  const viewLive = (rows: number) =>
    request ? <ConnectionPicture request={request} rows={rows} /> : <TaskObjects lab={initial.lab} rows={rows} />;
  const context = { app, open, panes, outcome, grader, request };
  const { marks, bar, status } = useTicks(context, outcome.current);
  const task = describeTask(app, open, marks);
  const clock = (): string => formatClock(app, open, readAt);
  const leave = (): void => app.returnToOrigin();
  return (
    <WorkScreen
      terminals={terminals}
      panes={panes}
      task={task}
      clock={clock}
      status={status}
      label={app.translate(`work.labels.${isTest ? open.kind : 'lab'}`)}
      isGraded={isTest}
      title={formatLabTitle(lab)}
      readTimer={() => bar + clock()}
      onCommand={() => grader.poll()}
      allowsBoxes
      live={isTest ? undefined : { rows: liveRows, view: viewLive }}
      actions={[
        ...(isTest ? listTestActions(context) : listLabActions(context)),
        stopAction(app, open, leave),
        { name: 'back', key: 'back', priority: 2, run: leave },
      ]}
      commands={listCommands(context, task)}
      about={['help.modes', 'help.labCommands', 'help.baseHost']}
    />
  );
}

function followWork(app: App, lab: Lab): LiveWork {
  const { deps } = app;
  const onPass = (isNew: boolean): void => {
    // The user may have left right after the last command, and Home has loaded its progress by then.
    const { scope, menu, question } = app.input;
    if (isNew && scope.section === 'home' && !menu && !question) app.navigate('home');
    app.sessionChanged();
  };
  const jobs: LiveWorkDeps = {
    now: () => deps.now(),
    catchUp: () => deps.catchUp(),
    runTickJob: (job) => deps.background.runTickJob(job),
    runHelpJob: (job, isUrgent) => deps.background.runHelpJob(job, isUrgent),
    onChange: () => app.changed(),
    onPass,
  };
  return new LiveWork(jobs, lab, app.session.reviews.openTicks(lab));
}

/** The screen for the open lab. Starts the lab's timer. */
export function labScreen(app: App): AppScreen {
  const { session } = app;
  session.taskShown();

  const { steps, ...open } = session.opened();
  if (steps) return scenarioScreen(app, { ...open, steps });

  const terminals = openTerminals(app);
  const attempt = session.reviews.findCurrent();
  const grader = followWork(app, open.lab);
  let seconds = 0;
  return {
    shown: () => grader.poll(),
    tick() {
      grader.poll();
      grader.prepareHelp();
      seconds += 1;
      if (terminals.tabs.current.isBusy && terminals.requests?.poll()) app.changed();
      if (seconds % timerInterval === 0) app.sessionChanged();
    },
    showsCluster: true,
    requests: terminals.requests,
    isOfLab: true,
    liveTask: open.lab,
    view: () => <LabScreen initial={open} terminals={terminals} grader={grader} />,
    listPages() {
      const current = session.current();
      return current && (rulesOf(current).isGraded || current.keepsSecret) ? [] : session.pages.forTask(open.lab);
    },
    findPassage() {
      const current = session.current();
      if (!current || rulesOf(current).isGraded) return undefined;
      return session.pages.findOpenPassage(open.lab, grader.latest?.score.results, !current.keepsSecret);
    },
    close() {
      grader.close();
      terminals.tabs.close();
      if (attempt !== undefined) session.reviews.recordPresence('pause', attempt);
    },
  };
}
