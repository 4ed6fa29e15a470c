// A tutorial, shown in the work screen: the next command to type and, once the step is done, an explanation of the
// result.
import type { TutorialView } from '#practice/session/labs/index.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import type { AppDeps } from '../../appDeps.ts';
import { renderCodeLines } from '../../text/code.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';
import { stripStyles } from '../../text/width.ts';
import { createLabCommandHandler, sandboxCommands } from '../lab/commands.ts';
import { ComponentsPanel } from '../components/panel.ts';
import { workScreen } from '../work/screen.tsx';
import { type Assignment, WorkScreenState } from '../work/state.ts';
import { createWorkTerminal } from '../work/workTerminal.ts';
import { finishedTutorialScreen } from './finished.tsx';
import { isOnWrongHost, renderStep, type StepActivity, stepText, tutorialText } from './text.ts';

class TutorialAssignment implements Assignment {
  private view: TutorialView;
  private watcher: ReturnType<AppDeps['watchTutorial']> | undefined;
  private readonly components: ComponentsPanel;
  private activity: StepActivity = { commands: 0 };
  work: WorkScreenState | undefined;
  readonly about = ['help.baseHost'];

  constructor(private readonly app: App) {
    this.components = new ComponentsPanel(app);
    this.view = app.session.tutorial.view();
  }

  /** Starts watching for completion of the step. */
  open(): void {
    this.watcher ??= this.app.deps.watchTutorial(() => this.refresh());
    this.refresh();
  }

  /** Stops watching when the screen is hidden. */
  hide(): void {
    this.watcher?.close();
    this.components.close();
    this.watcher = undefined;
  }

  ran(line: string, output: string): void {
    // Connecting to the step's host, or leaving another one, is not an attempt at the step.
    if (!/^\s*(ssh +\S+|exit)\s*$/.test(line) || this.view.step.type.includes(line.trim())) this.activity.commands += 1;
    this.app.session.tutorial.recordOutput(stripStyles(output).replaceAll('\r', ''));
    this.watcher?.recheck();
    this.refresh();
  }

  /** In a wide window, the components panel appears below the text. */
  panel(width: number, height: number, theme: Theme): readonly string[] {
    const text = [...this.lines(width, theme), ''];
    return [...text, ...this.components.draw(width, height - text.length, theme)];
  }

  private refresh(): void {
    this.view = this.app.session.tutorial.view();
    const { commands, help } = this.activity;
    const hasFeedback = commands > 0 || help || isOnWrongHost(this.view, this.work?.terminal.remoteHost);
    if (hasFeedback && !this.view.done) this.work?.showEnd();
    else this.work?.scroll(Number.NEGATIVE_INFINITY);
    this.app.changed();
  }

  get title(): string {
    const { tutorial, n, of } = this.view;
    const title = tutorialText(this.app.deps.translations, tutorial, 'title');
    return `cka-lab: ${this.app.translate('tutorial.title', { title, n, of })}`;
  }

  get text(): string {
    return stepText(this.app.deps.translations, this.view, 'instructions');
  }

  lines(width: number, theme: Theme): readonly string[] {
    const activity = { ...this.activity, remoteHost: this.work?.terminal.remoteHost };
    return renderStep(this.app.deps.translations, this.view, activity, width, theme);
  }

  /** The actions that help to complete the current step. */
  private stepActions(): Action[] {
    const { done, skip, step } = this.view;
    if (done) return [];
    if (skip) {
      const run = (): void => this.app.busy('...', () => this.watcher?.skip(skip));
      return [{ name: 'tutorial.skip', params: { seconds: skip }, letter: 's', keys: ['f5'], priority: 9, run }];
    }
    if (!step.hint) return [];
    const { help } = this.activity;
    const show = (kind: 'hint' | 'answer') => (): void => {
      this.activity.help = kind;
      this.refresh();
      if (this.work) this.work.expanded = 'all';
    };
    return [
      { name: 'tutorial.hint', letter: 'h', priority: help ? undefined : 9, run: show('hint') },
      { name: 'tutorial.answer', letter: 's', priority: help === 'hint' ? 9 : undefined, run: show('answer') },
    ];
  }

  actions(): Action[] {
    const { app } = this;
    const { done, n, of } = this.view;
    const next = (): void => {
      if (!done) app.showMessage(app.translate('tutorial.notYet'));
      else if (n === of) this.finish();
      else this.move(1);
    };
    const restart = (): void => app.confirm(app.translate('tutorial.confirmRestart'), () => this.restart());
    const goTo = (name: 'dashboard' | 'parts') => (): void => app.busy('', () => app.navigate(name));
    const leaveFor = (name: 'home' | 'tutorials') => (): void => this.leave(() => app.navigate(name));
    const exit = (): void => this.leave(() => app.work('sandbox', 'sandbox'));
    // In the other steps, F5 skips a wait.
    const isAtAnEnd = n === 1 || (n === of && done !== undefined);
    const nextName = n === of ? 'tutorial.finish' : 'tutorial.next';
    return [
      { name: nextName, letter: 'n', keys: ['f4'], priority: done ? 9 : undefined, run: next },
      ...this.stepActions(),
      {
        name: 'tutorial.previous',
        letter: 'p',
        keys: ['f3'],
        priority: n > 1 ? 7 : undefined,
        run: () => this.move(-1),
      },
      { name: 'tutorial.exit', letter: 'x', keys: ['f7'], priority: 6, run: exit },
      { name: 'home', letter: 'b', keys: ['f6'], priority: 5, run: leaveFor('home') },
      { name: 'tutorial.list', letter: 'l', priority: 4, run: leaveFor('tutorials') },
      { name: 'tutorial.restart', letter: 'r', ...(isAtAnEnd ? { keys: ['f5'], priority: 1 } : {}), run: restart },
      { name: 'dashboard', letter: 'd', keys: ['f2'], priority: 4, run: goTo('dashboard') },
      { name: 'components', letter: 'v', keys: ['f9'], priority: 4, run: goTo('parts') },
    ];
  }

  /** Shows the commands that restore anything the tutorial turned off, so that it does not surprise the user later. */
  private leave(go: () => void): void {
    const { app } = this;
    app.busy('', () => {
      const lines = app.session.tutorial.repairs();
      go();
      if (lines.length > 0)
        app.read({
          title: this.title,
          lines: (width) => [
            ...renderMarkdown(app.translate('tutorial.repairs'), width, app.theme),
            '',
            ...renderCodeLines(lines, width, app.theme),
          ],
        });
    });
  }

  private restart(): void {
    const { app } = this;
    app.busy('...', () => {
      app.closeWork();
      app.deps.newCluster();
      app.session.tutorial.restart();
      app.work('tutorial', `tutorial/${this.view.tutorial.id}`);
    });
  }

  private move(by: -1 | 1): void {
    this.app.busy('', () => {
      this.app.session.tutorial.move(by);
      this.activity = { commands: 0 };
      this.refresh();
    });
  }

  private finish(): void {
    const { app } = this;
    app.busy('', () => {
      const { tutorial } = this.view;
      const isCleaned = app.session.tutorial.finish();
      app.show(finishedTutorialScreen(app, tutorial, isCleaned));
      app.closeWork();
    });
  }
}

/** Shows the tutorial that `openTutorial` entered. It runs on the user's own cluster and shares the sandbox's terminal. */
export function tutorialScreen(app: App): AppScreen {
  const assignment = new TutorialAssignment(app);
  const left = (): void => {
    app.closeWork();
    app.navigate('home');
  };
  const terminal = createWorkTerminal(app, left, {
    onCommand: (line, _, output) => assignment.ran(line, output),
    labCommand: createLabCommandHandler(sandboxCommands(app)),
  });
  const work = new WorkScreenState(assignment, terminal);
  assignment.work = work;
  return workScreen(app, work, {
    ticks: false,
    leads: true,
    shown: () => assignment.open(),
    hidden: () => assignment.hide(),
    close: () => terminal.close(),
  });
}
