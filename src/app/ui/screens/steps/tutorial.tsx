// A tutorial: one step with the commands to type and, once it is complete, an explanation. Every step has a hint and
// an answer, and can be restored or skipped.
import { useLayoutEffect, useRef } from 'react';
import type { OpenTutorial } from '#practice/session/index.ts';
import { tutorialStepAt, viewedPageOf } from '#practice/session/labs/steps.ts';
import type { AppDeps } from '../../appDeps.ts';
import type { App, AppScreen, ScreenName } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { useApp } from '../../frame/hooks.ts';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { stripStyles } from '../../text/width.ts';
import { whyAction } from '../lab/why.ts';
import { finishTutorial } from '../results/tutorial.tsx';
import { answerHelp, describeStep, hintHelp, type ShownStep, stepText, tutorialText } from '../tutorial/text.ts';
import { componentsAction } from '../work/actions.ts';
import { chooseComponentsPanel } from '../work/components.tsx';
import { formatStepPosition } from '../work/help.ts';
import { type Panes, usePanes } from '../work/panes.ts';
import { WorkScreen } from '../work/screen.tsx';
import { openTerminals, type WorkTerminals } from '../work/terminals.ts';
import { useSession } from '../work/useSession.ts';

type TutorialWatcher = ReturnType<AppDeps['watchTutorial']>;

/** Closes the terminals while `change` replaces the cluster. It returns false if the result is incomplete. */
function reopenAfter(app: App, id: string, change: () => boolean): void {
  app.busy(app.translate('steps.opening'), () => {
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
  const isBroken = status.kind === 'broken';
  const restore = (): void => reopenAfter(app, tutorial.id, () => runner.restoreStep());
  const skip = (): void => reopenAfter(app, tutorial.id, () => runner.skipStep());
  const seconds = unmet?.isPending ? step.skip : undefined;
  const skipAction: Action = seconds
    ? { name: 'tutorial.skip', params: { seconds }, isMain: true, run: () => app.busy('', () => skipTime(seconds)) }
    : { name: 'tutorial.skipStep', run: () => app.confirm(app.translate('tutorial.confirmSkip'), skip) };
  return [
    { name: 'tutorial.hint', key: 'hint', priority: 8, run: () => panes.showHelp(hintHelp(app, shown)) },
    { name: 'tutorial.answer', key: 'solution', priority: 6, run: () => panes.showHelp(answerHelp(app, shown)) },
    whyAction(app, panes, isBroken || status.kind === 'stalled' ? 9 : undefined, isBroken ? status.subject : undefined),
    {
      name: 'tutorial.restore',
      key: 'restart',
      priority: 9,
      run: () => app.confirm(app.translate('tutorial.confirmRestore'), restore),
    },
    { ...skipAction, key: 'skip', priority: 9 },
  ];
}

/** Shows the commands that restore anything the tutorial turned off, so that it does not surprise the user later. */
function leaveTutorial(app: App, to: ScreenName, title: string): void {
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
function listNavigation(app: App, { lab, steps }: OpenTutorial, startedAt: number | undefined): Action[] {
  const { tutorial } = app.session;
  const { translations } = app.deps;
  const viewed = viewedPageOf(steps);
  const following = lab.steps[viewed];
  const finish = (): void => {
    if (lab.hasOwnCluster) app.closeWork();
    app.show(finishTutorial(app, { time: startedAt === undefined ? undefined : app.deps.now() - startedAt }));
    app.closeWork();
  };
  const next: Action = following
    ? { name: 'tutorial.next', params: { title: stepText(translations, { tutorial: lab, step: following }, 'title') } }
    : { name: 'tutorial.finish' };
  const goOn = (): void => app.busy('', () => (following ? tutorial.move(1) : finish()));
  const restart = (): void =>
    reopenAfter(app, lab.id, () => {
      tutorial.restart(() => app.deps.newCluster());
      return true;
    });
  const leave = (to: ScreenName) => (): void =>
    app.busy('', () => leaveTutorial(app, to, tutorialText(translations, lab, 'title')));
  const question = app.translate(lab.hasOwnCluster ? 'tutorial.confirmRestartOwn' : 'tutorial.confirmRestart');
  return [
    steps.done
      ? { ...next, key: 'next', keys: ['enter'], isMain: true, run: goOn }
      : { name: 'lab.next', key: 'next', run: () => app.showMessage(app.translate('tutorial.notYet')) },
    {
      name: 'tutorial.previous',
      key: 'previous',
      priority: viewed > 1 ? 2 : undefined,
      run: () => app.busy('', () => tutorial.move(-1)),
    },
    { name: 'tutorial.exit', key: 'finish', run: leave('tutorials') },
    { name: 'tutorial.restart', key: 'startOver', run: () => app.confirm(question, restart) },
    componentsAction(app, 5),
    {
      name: 'back',
      key: 'back',
      priority: 1,
      run: leave('home'),
    },
  ];
}

interface TutorialProps {
  initial: OpenTutorial;
  terminals: WorkTerminals;
  startedAt: number | undefined;
}

function TutorialScreen({ initial, terminals, startedAt }: TutorialProps) {
  const app = useApp();
  const [open] = useSession(initial, (session) => session.tutorial.current());
  const { lab, steps, unmet, status } = open;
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
  const shown = { tutorial: lab, step, done, status, unmet: done ? undefined : unmet, remoteHost: terminal.remoteHost };
  const onCommand = (line: string, _keys: number, output: string): void => {
    app.session.tutorial.recordCommand({
      line,
      output: stripStyles(output).replaceAll('\r', ''),
      status: terminal.status,
    });
    watcher.current?.recheck();
  };
  const recovery = done
    ? [whyAction(app, panes)]
    : listRecoveryActions(app, shown, panes, (seconds) => watcher.current?.skip(seconds));
  return (
    <WorkScreen
      {...{ terminals, panes, onCommand }}
      label={app.translate('work.labels.tutorial')}
      title={tutorialText(app.deps.translations, lab, 'title')}
      note={() => formatStepPosition(app, viewed, done ? viewed : viewed - 1, count)}
      task={describeStep(app, shown)}
      side={chooseComponentsPanel(app, panes)}
      actions={[...recovery, ...listNavigation(app, open, startedAt)]}
      about={['help.baseHost']}
    />
  );
}

/** Shows the tutorial that `openTutorial` entered. */
export function tutorialScreen(app: App): AppScreen {
  const open = app.session.tutorial.current();
  const terminals = openTerminals(app, 'home');
  const startedAt = open.steps.page === 1 ? app.deps.now() : undefined;
  return {
    showsCluster: true,
    leads: true,
    view: () => <TutorialScreen initial={open} terminals={terminals} startedAt={startedAt} />,
    listPages: () => app.session.pages.forTask(open.lab),
    close: () => terminals.tabs.close(),
  };
}
