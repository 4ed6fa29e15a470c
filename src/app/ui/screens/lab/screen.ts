// The open lab in the working view: checking, hints, the solution and reset, or submitting a test.
import { type DocsPage, type Lab, type LabScore, type OpenLab, taskHosts } from '#practice/session/labs/index.ts';
import type { PlanItem } from '#practice/study/index.ts';
import type { LabCommandResult } from '../../appDeps.ts';
import type { App, AppScreen } from '../../context.ts';
import { type Action, docsAction } from '../../frame/actions.ts';
import { extractScriptCommands } from '../../text/code.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { renderMarkdown } from '../../text/markdown.ts';
import { connectionNote, docsLinkLines, formatHintTitle } from '../../text/task.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { announceNextItem } from '../home/itemText.ts';
import { continueDay, findNextItem } from '../home/today.ts';
import { reviewAction } from '../review/screen.tsx';
import { scenarioScreen } from '../steps/scenario.ts';
import type { TaskNote } from '../work/fit.ts';
import { componentsAction, workScreen } from '../work/screen.tsx';
import { type Assignment, WorkScreenState } from '../work/state.ts';
import type { LabCommands } from './commands.ts';
import { hintNotes, scoreNote } from './notes.ts';
import { scorePage, solutionPage } from './pages.ts';
import { describeCheck, describeSubmission, disputeAction } from './result.ts';
import { resetAction } from './start.ts';

/** How often the timer is read, in milliseconds. It stops when the user is away. */
const timerInterval = 10_000;

/** A snapshot of the session's open lab, with a timer that keeps running between refreshes. */
class LabAssignment implements Assignment {
  private open: OpenLab;
  private readAt: number;
  private score: LabScore | undefined;
  /** What follows from the last check. */
  private summary = '';
  private isScoreNewest = false;
  /** The item of today's list that follows, once this one is done. */
  private nextItem: PlanItem | undefined;
  private hasShownSolution = false;
  readonly work: WorkScreenState;

  constructor(private readonly app: App) {
    this.open = app.session.opened();
    this.readAt = app.deps.now();
    this.work = new WorkScreenState(app, this, 'labs');
  }

  get title(): string {
    if (this.isTest) return `cka-lab: ${this.app.translate('test.title', { title: this.lab.title })}`;
    return `cka-lab: ${this.open.lab.title}${this.open.retry ? ` (${this.app.translate('review.practice')})` : ''}`;
  }

  get heading(): string {
    return this.open.lab.title;
  }

  refresh(): void {
    this.open = this.app.session.opened();
    this.readAt = this.app.deps.now();
    const { isAfterTest, lab } = this.open;
    const kind = isAfterTest ? 'test' : lab.incident ? 'incident' : 'lab';
    if (this.isDone) this.nextItem = findNextItem(this.app, { kind, id: lab.id });
  }

  /** After a test, the user can move on without solving its task. */
  private get isDone(): boolean {
    return this.open.solved || this.open.isAfterTest === true;
  }

  /** A command ends a pause. The lab may have been replaced, or submitted, in another window. */
  onCommand(): void {
    const open = this.app.session.current();
    this.readAt = this.app.deps.now();
    if (open?.lab.id !== this.lab.id) return;
    if (open.mode === this.open.mode && open.solved === this.open.solved) this.open = open;
    else this.refresh();
  }

  tick(): void {
    if (!this.open.solved && this.app.deps.now() - this.readAt >= timerInterval) this.onCommand();
  }

  get isTest(): boolean {
    return this.open.mode === 'test';
  }

  get lab(): Lab {
    return this.open.lab;
  }

  get status(): string {
    if (this.isTest) return this.app.translate('test.rules');
    return this.isDone ? announceNextItem(this.app, this.nextItem, 'F7') : '';
  }

  get text(): string {
    return this.open.lab.task;
  }

  lines({ width, theme, translations }: TextStyle): string[] {
    const { namespace, task } = this.lab;
    const header = [
      connectionNote(taskHosts(this.lab), translations),
      namespace && translations.format('lab.namespace', { namespace }),
    ];
    return [header.filter(Boolean).join(' '), task].flatMap((text) => renderMarkdown(text, width, theme));
  }

  links(style: TextStyle): string[] {
    return docsLinkLines(this.lab.docs, style);
  }

  notes(style: TextStyle): TaskNote[] {
    const { score, open } = this;
    const hints = hintNotes(open.hintsShown, open.lab.hints.length, style);
    if (!score) return hints;
    const result = scoreNote(score, this.summary, style);
    if (score.passed) return [result];
    return this.isScoreNewest ? [result, ...hints] : [...hints.slice(0, 1), result, ...hints.slice(1)];
  }

  /** The timer stops when the lab is solved. */
  get clock(): string {
    const { timeUsed, solved, isPaused, lab } = this.open;
    const used = timeUsed + (solved || isPaused ? 0 : Math.max(0, this.app.deps.now() - this.readAt));
    const state = solved ? 'solved' : isPaused ? 'paused' : used > lab.minutes * 60_000 ? 'over' : 'running';
    const time = this.app.theme.strong(formatClockDuration(used));
    return this.app.translate(`lab.clock.${state}`, { time, minutes: lab.minutes });
  }

  readonly about = ['help.modes', 'help.labCommands', 'help.baseHost'];

  actions(): Action[] {
    const { app } = this;
    const list = { name: 'lab.list', letter: 'l', keys: ['f6'], priority: 4, run: () => app.navigate('labs') };
    if (!this.isTest) return [...this.listPracticeActions(), list, componentsAction(app, 1)];
    const submit = (): void =>
      app.confirm(app.translate('test.submit'), () => app.busy(app.translate('lab.checking'), () => this.submit()));
    const refuse = (): void => app.showMessage(app.translate('test.noHelp'));
    return [
      { name: 'lab.submit', letter: 'c', keys: ['f2'], priority: 9, run: submit },
      { name: 'lab.noHelp', keys: ['f3', 'f4'], run: refuse },
      list,
    ];
  }

  private listPracticeActions(): Action[] {
    const { app, score } = this;
    const { hintsLeft, solved } = this.open;
    const details = score && { name: 'lab.details', letter: 'd', run: () => this.showDetails(score) };
    return [
      {
        name: 'lab.check',
        letter: 'c',
        keys: ['f2'],
        priority: 9,
        run: () => app.busy(app.translate('lab.checking'), () => this.check()),
      },
      {
        name: hintsLeft > 0 ? 'lab.hintsLeft' : 'lab.hint',
        params: { count: hintsLeft },
        letter: 'h',
        keys: ['f3'],
        priority: (hintsLeft > 0 || this.open.lab.incident) && !solved ? 7 : undefined,
        run: () => app.busy('', () => this.hint()),
      },
      ...(details ? [{ ...details, priority: score.passed ? undefined : 6 }] : []),
      { name: 'lab.solution', letter: 's', keys: ['f4'], priority: 5, run: () => this.solution() },
      reviewAction(app, () => app.session.reviews.findCurrent(), solved ? 9 : undefined),
      resetAction(app, this.lab, 1),
      { name: 'lab.next', letter: 'n', keys: ['f7'], priority: this.isDone ? 10 : undefined, run: () => this.next() },
      disputeAction(app, this.lab.id, () => app.session.reviews.findCurrent()),
    ];
  }

  /** The documentation pages related to this lab. */
  private get pages(): readonly DocsPage[] {
    return this.app.session.pages.for(this.open.lab);
  }

  /** On the score and solution pages, the documentation opens at the first related page. */
  private readonly pageActions = (): Action[] => [
    ...this.actions(),
    docsAction(() => this.app.docs.open(this.work, this.pages[0])),
  ];

  private next(): void {
    if (this.isDone) continueDay(this.app, this.nextItem);
    else this.app.showMessage(this.app.translate('lab.unsolved'));
  }

  private check(): LabScore {
    return this.showScore(this.app.session.check(), describeCheck);
  }

  private submit(): LabScore {
    return this.showScore(this.app.session.submit(), describeSubmission);
  }

  private showScore(score: LabScore, describe: typeof describeCheck): LabScore {
    this.refresh();
    this.score = score;
    this.summary = describe(this.app, score, this.open);
    this.showNotes(true);
    return score;
  }

  private hint(): { text: string; number: number; of?: number } {
    const hint = this.app.session.hint();
    this.refresh();
    // A passing score is shown without the hints.
    if (this.score?.passed) this.score = undefined;
    this.showNotes(false);
    return hint;
  }

  private showNotes(isScoreNewest: boolean): void {
    this.isScoreNewest = isScoreNewest;
    this.app.closePage();
    this.work.expanded = 'notes';
    this.work.keptPage = undefined;
    this.app.changed();
  }

  private showDetails(score: LabScore): void {
    this.app.read({ ...scorePage(this.app, this.open, score), actions: this.pageActions });
  }

  /** At a terminal, the commands show their results in the task pane. Redirected output gets the full text. */
  commands(): LabCommands {
    const { app } = this;
    const report = ({ points, passed }: LabScore): LabCommandResult => {
      const text = app.translate(passed ? 'lab.commands.solved' : 'check.total', { points });
      return { status: passed ? 0 : 1, stdout: `${text}\n` };
    };
    const requireMode = (mode: OpenLab['mode']): void => {
      if (this.open.mode !== mode) throw new Error(app.translate(this.isTest ? 'test.noHelpCommand' : 'test.none'));
    };
    return {
      check: () => {
        requireMode('practice');
        return report(this.check());
      },
      submit: () => {
        requireMode('test');
        return report(this.submit());
      },
      hint: (isTerminal) => {
        requireMode('practice');
        const { text, number, of } = this.hint();
        const title = formatHintTitle(number, of, app.deps.translations);
        return { status: 0, stdout: `${title}\n${isTerminal ? '' : `${text.trimEnd()}\n`}` };
      },
      task: (isTerminal) => this.work.taskCommand(isTerminal),
      next: () => {
        requireMode('practice');
        if (!this.isDone) throw new Error(app.translate('lab.unsolved'));
        this.next();
        return { status: 0 };
      },
    };
  }

  private solution(): void {
    const { app } = this;
    const show = (): void => {
      const solution = app.session.solution();
      this.hasShownSolution = true;
      this.refresh();
      const actions = (): Action[] => [...this.scriptActions(solution.script), ...this.pageActions()];
      app.read({ ...solutionPage(app, this.lab, solution, this.pages), actions });
    };
    if (this.open.solved || this.hasShownSolution) app.busy('', show);
    else app.confirm(app.translate('lab.showSolution'), () => app.busy('', show));
  }

  /** Long lines are wrapped on the solution page, so selecting them there would not yield working commands. */
  private scriptActions(script: string): Action[] {
    const { app } = this;
    const text = extractScriptCommands(script).join('\n');
    const { terminal } = this.work;
    const copy = (): void => {
      app.copy(text);
      app.showMessage(app.translate('app.copied'));
    };
    const paste = (): void => {
      app.closePage();
      terminal.press({ name: 'paste', text });
    };
    return [
      ...(terminal.isBusy ? [] : [{ name: 'pages.paste', letter: 'p', priority: 8, run: paste }]),
      { name: 'lab.copy', letter: 'y', priority: 8, run: copy },
    ];
  }
}

/** The screen for the open lab. Starts the lab's timer. */
export function labScreen(app: App): AppScreen {
  app.session.taskShown();
  const { steps, ...open } = app.session.opened();
  if (steps) return scenarioScreen(app, { ...open, steps });
  const assignment = new LabAssignment(app);
  const screen = workScreen(app, assignment.work, { isOfLab: true, shown: () => assignment.refresh() });
  const { reviews } = app.session;
  const attempt = reviews.findCurrent();
  return {
    ...screen,
    tick: () => assignment.tick(),
    close: () => {
      screen.close?.();
      if (attempt !== undefined) reviews.recordPresence('pause', attempt);
    },
  };
}
