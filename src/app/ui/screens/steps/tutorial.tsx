// A tutorial: one step with the commands to type and, once it is complete, an explanation. Every step has a hint and
// a solution, and can be restored or skipped. A user who knows the topic can test out at the challenge, without those.
import { useLayoutEffect, useRef, useState } from 'react';
import { type OpenTutorial, printable } from '#practice/session/index.ts';
import { tutorialStepAt, viewedPageOf } from '#practice/session/labs/steps.ts';
import { formatCause, formatSentence } from '#practice/why/format.ts';
import type { AppDeps } from '../../appDeps.ts';
import type { App, AppScreen, ScreenName } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { useTerminalValue } from '../../frame/terminalPane.tsx';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { stripStyles } from '../../text/width.ts';
import type { KeyPress } from '../../tty/keyboard.ts';
import { whyAction } from '../lab/why.ts';
import { finishTutorial } from '../results/tutorial.tsx';
import { runOrAsk } from '../tutorial/conflict.ts';
import { useStepPicture } from '../tutorial/picture.tsx';
import {
  answerHelp,
  describeStep,
  hintHelp,
  isAsking,
  type PredictionAnswers,
  type ShownStep,
  stepText,
  tutorialText,
} from '../tutorial/text.ts';
import { liveAction } from '../work/actions.ts';
import { formatStepPosition } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';

type TutorialWatcher = ReturnType<AppDeps['watchTutorial']>;

/** The answers to each tutorial's predictions, for its result. They outlive the screen, which a restored step replaces. */
const answersByApp = new WeakMap<App, Record<string, PredictionAnswers>>();

const readAnswers = (app: App, id: string): PredictionAnswers => answersByApp.get(app)?.[id] ?? {};

function saveAnswers(app: App, id: string, answers: PredictionAnswers): void {
  answersByApp.set(app, { ...answersByApp.get(app), [id]: answers });
}

/** Closes the terminals while `change` replaces the cluster. It returns false if the result is incomplete. */
function reopenAfter(app: App, id: string, change: () => boolean): void {
  runOrAsk(app, app.translate('steps.opening'), () => {
    app.closeWork();
    try {
      if (!change()) app.showMessage(app.translate('tutorial.notRestored'));
    } finally {
      app.work('tutorial', `tutorial/${id}`);
    }
  });
}

/** The actions that help to complete the step. The footer leads with those that fit its status. */
function listRecoveryActions(app: App, shown: ShownStep, panes: Panes, skipTime: (seconds: number) => void): Action[] {
  const { tutorial, step, status, unmet } = shown;
  const runner = app.session.tutorial;
  const skip = (): void => reopenAfter(app, tutorial.id, () => runner.skipStep());
  const seconds = unmet?.isPending ? step.skip : undefined;
  const skipAction: Action = seconds
    ? {
        name: 'tutorial.skip',
        params: { seconds },
        isMain: true,
        run: () => app.busy(app.translate('tutorial.skipping'), () => skipTime(seconds)),
      }
    : { name: 'tutorial.skipStep', run: () => app.confirm(app.translate('tutorial.confirmSkip'), skip) };
  if (shown.isTestingOut) {
    const run = (): void => reopenAfter(app, tutorial.id, () => runner.cancelTestOut());
    const teachMe: Action = { name: 'tutorial.teachMe', key: 'solution', priority: 7, run };
    return seconds ? [teachMe, { ...skipAction, key: 'skip' }] : [teachMe];
  }

  const hint: Action = { name: 'lab.hint', key: 'hint', priority: 8, run: () => panes.showHelp(hintHelp(app, shown)) };
  const showAnswer = (): void => {
    runner.recordShownAnswer();
    panes.showHelp(answerHelp(app, shown));
  };
  const needsWhy = status.kind === 'stalled' || (status.kind === 'broken' && status.subject !== undefined);
  return [
    needsWhy ? whyAction(app, panes, 8, status.kind === 'broken' ? status.subject : undefined) : hint,
    { name: 'lab.solution', key: 'solution', priority: 7, run: showAnswer },
    { ...skipAction, key: 'skip' },
  ];
}

const testOutAction = (app: App, id: string): Action => ({
  name: 'tutorial.testOut',
  key: 'grade',
  priority: 9,
  run: () => reopenAfter(app, id, () => app.session.tutorial.testOut()),
});

/** Offers to restore the step, or to start the whole tutorial again. */
function restartAction(app: App, { lab, steps, status }: OpenTutorial): Action {
  const { tutorial } = app.session;
  const restore = (): void => reopenAfter(app, lab.id, () => tutorial.restoreStep());
  const restart = (): void =>
    reopenAfter(app, lab.id, () => {
      tutorial.restart(() => app.deps.newCluster());
      return true;
    });
  const question = app.translate(lab.hasOwnCluster ? 'tutorial.confirmRestartOwn' : 'tutorial.confirmRestart');
  const other = { label: app.translate('tutorial.wholeTutorial'), run: () => app.confirmDiscard(question, restart) };
  const labels = { yes: app.translate('tutorial.thisStep'), other };
  const run = steps.done
    ? other.run
    : () => app.confirmDiscard(app.translate('tutorial.confirmRestore'), restore, labels);
  const isStuck = !steps.done && (status.kind === 'broken' || status.kind === 'stalled');
  return { name: 'tutorial.restart', key: 'restart', priority: isStuck ? 6 : undefined, run };
}

/** Returns the cause from `why`, unless it only repeats an error. After a successful command, only a broken file counts. */
function explainFailure(app: App, hasFailed: boolean): string | undefined {
  const report = app.deps.openWhy()(undefined, true);
  if ('key' in report || !report.cause || report.cause.kind === 'echo') return undefined;

  const { translations } = app.deps;
  const isInFile = report.steps.some(({ file }) => file) && report.cause.where.every((place) => 'text' in place);
  if (isInFile) return formatCause(report.cause, translations);
  return hasFailed ? printable(formatSentence(report.cause.text, translations)) : undefined;
}

/** Shows the commands that restore anything the tutorial turned off, so that it does not surprise the user later. */
function leaveTutorial(app: App, to: ScreenName, title: string): void {
  app.session.tutorial.recordActivity();
  const lines = app.session.tutorial.repairs();
  app.navigate(to);
  if (lines.length === 0) return;
  app.read({
    title,
    lines: (width) => [
      ...renderMarkdown(app.translate('tutorial.repairs'), width, app.theme),
      '',
      ...renderCodeLines(lines, width, app.theme),
    ],
  });
}

/** `startedAt` is set if the user began the first step on this screen. */
function listNavigation(app: App, { lab, steps, testOut }: OpenTutorial, startedAt: number | undefined): Action[] {
  const { tutorial } = app.session;
  const { translations } = app.deps;
  const viewed = viewedPageOf(steps);
  const following = lab.steps[viewed];
  const finish = (keepsObjects = false): void => {
    if (lab.hasOwnCluster) app.closeWork();
    const time = startedAt === undefined ? undefined : app.deps.now() - startedAt;
    app.show(finishTutorial(app, { time, answers: readAnswers(app, lab.id) }, keepsObjects));
    saveAnswers(app, lab.id, {});
    app.closeWork();
  };
  const next: Action = following
    ? { name: 'tutorial.next', params: { title: stepText(translations, { tutorial: lab, step: following }, 'title') } }
    : { name: 'tutorial.finish' };
  const finishing = app.translate('tutorial.finishing');
  const keep = { label: app.translate('tutorial.keepAndFinish'), run: () => app.busy(finishing, () => finish(true)) };
  const goOn = (): void =>
    following
      ? runOrAsk(app, app.translate('steps.opening'), () => tutorial.move(1))
      : runOrAsk(app, finishing, finish, { other: keep });
  const leave = (to: ScreenName) => (): void =>
    app.busy('', () => leaveTutorial(app, to, tutorialText(translations, lab, 'title')));
  const previous: Action = {
    name: 'tutorial.previous',
    key: 'previous',
    run: () => app.busy('', () => tutorial.move(-1)),
  };
  const notYet = testOut === 'chosen' ? 'tutorial.testingOut.notYet' : 'tutorial.notYet';
  return [
    steps.done
      ? { ...next, key: 'next', keys: ['enter'], isMain: true, run: goOn }
      : { name: 'lab.next', key: 'next', run: () => app.showMessage(app.translate(notYet)) },
    ...(testOut === 'chosen' ? [] : [previous]),
    { name: 'tutorial.exit', key: 'finish', run: leave('tutorials') },
    liveAction(app, app.screen.requests?.latest),
    {
      name: 'back',
      key: 'back',
      priority: 1,
      run: leave('home'),
    },
  ];
}

/** A digit at an empty prompt answers the step's prediction. Any command skips it, except one that prints a file. */
function usePrediction(
  { tutorial, step, done }: Pick<ShownStep, 'tutorial' | 'step' | 'done'>,
  terminal: WorkTerminals['tabs']['current'],
) {
  const app = useApp();
  const [answers, setAnswers] = useState<PredictionAnswers>({});
  const answer = answers[step.id];
  const save = (value: ShownStep['answer']): void => setAnswers((before) => ({ [step.id]: value, ...before }));
  const digits = isAsking({ step, done, answer }) ? (step.prediction?.choices.map((_, i) => String(i + 1)) ?? []) : [];
  const actions: Action[] =
    digits.length > 0 ? [{ name: 'live.choose', keyLabel: digits.join(' '), isMain: true }] : [];
  const onKey = ({ name, text }: KeyPress): boolean => {
    const isAnswer = name === 'text' && digits.includes(text) && terminal.isAtEmptyPrompt;
    if (!isAnswer) return false;
    save(digits.indexOf(text));
    saveAnswers(app, tutorial.id, { ...readAnswers(app, tutorial.id), [step.id]: digits.indexOf(text) });
    return true;
  };
  const skip = (line: string): void => void (/^\s*(cat\s|$)/.test(line) || save('skipped'));
  return { answer, actions, onKey, skip };
}

interface TutorialProps {
  initial: OpenTutorial;
  terminals: WorkTerminals;
  startedAt: number | undefined;
}

function TutorialScreen({ initial, terminals, startedAt }: TutorialProps) {
  const app = useApp();
  const [open] = useSession(initial, (session) => session.tutorial.current());
  const { lab, steps, unmet, status, testOut } = open;
  const { done, count } = steps;
  const viewed = viewedPageOf(steps);
  // A new step and its explanation are shown whole, until the next command.
  const panes = usePanes(`${viewed} ${done}`, { isTaskWhole: true });
  const watcher = useRef<TutorialWatcher>(undefined);
  useLayoutEffect(() => {
    watcher.current = app.deps.watchTutorial(app.sessionChanged);
    return () => watcher.current?.close();
  }, [app]);
  const terminal = terminals.tabs.current;
  const step = tutorialStepAt(lab, viewed);
  const [failure, setFailure] = useState<{ viewed: number; cause: string | undefined }>();
  const prediction = usePrediction({ tutorial: lab, step, done }, terminal);
  const isRetrying = useTerminalValue(terminal, () => failure !== undefined && terminal.isBusy);
  const shown = {
    answer: prediction.answer,
    failure: failure?.viewed === viewed && !isRetrying ? failure : undefined,
    tutorial: lab,
    step,
    done,
    status,
    unmet: done ? undefined : unmet,
    remoteHost: terminal.remoteHost,
    isTestingOut: testOut === 'chosen',
  };
  const onCommand = (line: string, _keys: number, output: string): void => {
    prediction.skip(line);
    app.session.tutorial.recordCommand({
      line,
      output: stripStyles(output).replaceAll('\r', ''),
      status: terminal.status,
    });

    const hasFailed = terminal.status !== 0;
    const readsManifest = step.checks.some((check) => 'as' in check && check.as === 'yaml');
    const cause = !done && (hasFailed || readsManifest) ? explainFailure(app, hasFailed) : undefined;
    setFailure(!done && (hasFailed || cause) ? { viewed, cause } : undefined);
    watcher.current?.recheck();
  };
  const recovery = done
    ? [whyAction(app, panes)]
    : listRecoveryActions(app, shown, panes, (seconds) => watcher.current?.skip(seconds));
  const task = describeStep(app, shown);
  const picture = useStepPicture(step, task, panes);
  return (
    <WorkScreen
      terminals={terminals}
      task={task}
      onCommand={onCommand}
      {...picture}
      onKey={prediction.onKey}
      label={app.translate('work.labels.tutorial')}
      title={tutorialText(app.deps.translations, lab, 'title')}
      note={() => formatStepPosition(app, viewed, done ? viewed : viewed - 1, count)}
      actions={[
        ...prediction.actions,
        ...(testOut === 'possible' ? [testOutAction(app, lab.id)] : []),
        ...recovery,
        restartAction(app, open),
        ...listNavigation(app, open, startedAt),
      ]}
      about={['help.baseHost']}
    />
  );
}

/** Shows the tutorial that `openTutorial` entered. */
export function tutorialScreen(app: App): AppScreen {
  const open = app.session.tutorial.current();
  const terminals = openTerminals(app);
  const startedAt = open.steps.page === 1 ? app.deps.now() : undefined;
  return {
    showsCluster: true,
    requests: terminals.requests,
    leads: true,
    view: () => <TutorialScreen initial={open} terminals={terminals} startedAt={startedAt} />,
    listPages: () => app.session.pages.forTask(open.lab),
    recordActivity: (activity) => app.session.tutorial.recordActivity(activity),
    close: () => terminals.tabs.close(),
  };
}
