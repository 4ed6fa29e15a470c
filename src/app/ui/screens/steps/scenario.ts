// The open lab, if it has steps. The user checks each step, and the output of its scripts appears in the terminal, as it
// does on Killercoda.
import type { LabScore, OpenLab } from '#practice/session/labs/index.ts';
import { formatBlockLabel, labPageAt, type OpenSteps, type SetupReport } from '#practice/session/labs/steps.ts';
import { readScenarioOrCourse } from '../../../content/scenarios.ts';
import type { App, AppScreen } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { formatPreflight, formatSetupProblems } from '../../text/setup.ts';
import { renderStepScore } from '../../text/stepScore.ts';
import type { TextStyle } from '../../text/textStyle.ts';
import { stripStyles } from '../../text/width.ts';
import type { LabCommands } from '../lab/commands.ts';
import { resetAction } from '../lab/start.ts';
import { componentsAction, workScreen } from '../work/screen.tsx';
import { courseScreen } from './course.tsx';
import { PageView } from './page.ts';
import { StepsScreen } from './screen.ts';
import { wrapIndented } from './start.ts';

type OpenScenario = OpenLab & OpenSteps;

class ScenarioScreen extends StepsScreen<OpenScenario> {
  private readonly pages = new Map<number, PageView>();
  readonly about = ['help.steps'];

  /** `isNew` is false if the terminal was restored, and so already shows the output of the setup. */
  start(isNew: boolean): AppScreen {
    const follow = (): void => this.showSetup(this.refresh());
    this.showSetup(isNew);
    return workScreen(this.app, this.work, { isOfLab: true, shown: follow, tick: follow });
  }

  private get page(): PageView {
    const { viewed, open, app } = this;
    const known = this.pages.get(viewed);
    if (known) return known;
    const isEmptyFinish = viewed > this.steps.count && !open.lab.finish;
    const content = isEmptyFinish ? { text: app.translate('steps.done') } : labPageAt(open.lab, viewed);
    const unfolded = viewed === this.steps.page ? open.hintsShown.length : 0;
    const page = new PageView(content, app.translate('steps.folded'), unfolded);
    this.pages.set(viewed, page);
    return page;
  }

  get title(): string {
    return `cka-lab: ${this.open.lab.title}`;
  }

  get text(): string {
    return this.page.markdown;
  }

  lines(style: TextStyle): readonly string[] {
    return this.page.lines(style);
  }

  get clock(): string {
    const { viewed, app } = this;
    const { count, page } = this.steps;
    if (viewed === 0 || viewed > count) return app.translate(viewed === 0 ? 'steps.intro' : 'steps.finished');
    return app.translate(viewed < page ? 'steps.earlier' : 'steps.position', { n: viewed, of: count });
  }

  protected read(): OpenScenario | undefined {
    const open = this.app.session.exam.isRunning ? undefined : this.app.session.current();
    return open?.steps && open.lab.id === this.open.lab.id ? { ...open, steps: open.steps } : undefined;
  }

  private print(lines: readonly string[]): void {
    if (lines.length > 0) this.work.terminal.printMessage(lines.join('\n'));
  }

  private formatSetup({ output, problems }: SetupReport): string[] {
    return [
      ...(output === '' ? [] : [output]),
      ...formatSetupProblems(problems, this.app.deps.translations).map((line) => this.app.theme.warning(line)),
    ];
  }

  /** `isNew` is false if the terminal already shows the report from when the page opened. */
  private showSetup(isNew: boolean): void {
    if (!isNew) return;
    this.print(this.formatSetup(this.steps.setup));
    if (this.steps.setup.problems.length > 0) this.app.showMessage(this.app.translate('steps.setupFailed'));
  }

  /** Completes the current page if possible. Returns the lines to print. */
  private advance(): { passed: boolean; lines: string[] } {
    const { session, size } = this.app;
    this.refresh();
    const before = this.open;
    if (this.steps.isFinished) return { passed: true, lines: [] };
    const fromIntro = session.leaveIntro();
    const score: LabScore | undefined = fromIntro ? undefined : session.check();
    const hasMoved = this.refresh();
    const result = score?.results.length ? renderStepScore(score, before, this.app.textStyle(size.columns)) : [];
    const setup = hasMoved ? this.formatSetup(fromIntro ?? this.steps.setup) : [];
    if (!hasMoved) this.work.expanded = undefined;
    return { passed: hasMoved, lines: [...result, ...setup] };
  }

  private skip(): void {
    this.app.session.skipStep();
    this.showSetup(this.refresh());
  }

  private unfold(): void {
    const { page, work } = this;
    const count = page.toggleFold();
    if (this.viewed === this.steps.page && count > this.open.hintsShown.length) this.app.session.hint();
    this.refresh();
    if (count === 0) return;
    work.reveal(
      (lines) => lines.flatMap((line, i) => (stripStyles(line).startsWith('▾') ? [i] : [])).at(-1) ?? -1,
      true,
    );
    work.expanded = 'all';
  }

  private typeBlock(direction: -1 | 1): void {
    const { work } = this;
    const block = this.page.selectBlock(direction, this.lines(this.app.textStyle(work.width)).slice(work.first));
    if (!block) return;
    work.reveal((lines) => lines.findIndex((line) => line.includes(formatBlockLabel(block.number))));
    work.expanded = undefined;
    work.terminal.typeBlock(block);
    if (block.action === 'copy') this.app.copy(block.code);
  }

  /** The action that leads on: to the next page, or after the last one, back to the course. */
  private forwardAction(): Action {
    const { app, viewed } = this;
    const { page, isFinished } = this.steps;
    const keys = { letter: 'n', keys: ['f7'], priority: 10 };
    if (viewed < page) return { name: 'steps.next', ...keys, run: () => this.view(viewed + 1) };
    if (isFinished) return { ...this.leaveAction(), letter: 'n', priority: 10 };
    const isCheck = this.open.lab.checks.length > 0;
    const run = (): void =>
      app.busy(app.translate(isCheck ? 'lab.checking' : 'steps.opening'), () => this.print(this.advance().lines));
    return isCheck
      ? { name: 'steps.check', letter: 'c', keys: ['f2'], priority: 10, run }
      : { name: 'steps.next', ...keys, run };
  }

  private leaveAction(): Action {
    const { app } = this;
    const directory = this.open.lab.source?.course;
    const showCourse = (): void => {
      const found = directory === undefined ? undefined : readScenarioOrCourse(directory);
      if (found && 'course' in found) app.show(courseScreen(app, found.course));
      else app.navigate('home');
    };
    const name = directory === undefined ? 'home' : 'steps.course';
    return { name, letter: 'b', keys: ['f6'], priority: 4, run: () => app.busy('', showCourse) };
  }

  private pageActions(): Action[] {
    const { app, page } = this;
    const blocks = [
      { name: 'steps.type', letter: 'e', keys: ['alt-e'], priority: 9, run: () => this.typeBlock(1) },
      { name: 'steps.typePrevious', letter: 'u', run: () => this.typeBlock(-1) },
    ];
    const fold = {
      name: page.hasFolded ? 'steps.unfold' : 'steps.fold',
      letter: 'h',
      keys: ['f3'],
      priority: page.hasFolded ? 8 : undefined,
      run: () => app.busy('', () => this.unfold()),
    };
    return [...(page.hasBlocks ? blocks : []), ...(page.foldCount > 0 ? [fold] : [])];
  }

  actions(): Action[] {
    const { app, viewed } = this;
    const { lab } = this.open;
    const skip = (): void => app.busy(app.translate('steps.opening'), () => this.skip());
    const notes = [
      ...(lab.source ? formatPreflight(lab.source, app.deps.translations) : []),
      ...formatSetupProblems(this.steps.setup.problems, app.deps.translations),
    ];
    const showNotes = (): void => app.read({ title: lab.title, lines: (width) => ['', ...wrapIndented(notes, width)] });
    const previous = (): void => this.view(viewed - 1);
    return [
      this.forwardAction(),
      ...this.pageActions(),
      ...(viewed > (lab.intro ? 0 : 1)
        ? [{ name: 'steps.previous', letter: 'p', keys: ['f5'], priority: 5, run: previous }]
        : []),
      ...(viewed === this.steps.page && lab.checks.length > 0
        ? [{ name: 'steps.skip', letter: 's', run: () => app.confirm(app.translate('steps.skip'), skip) }]
        : []),
      ...(notes.length > 0 ? [{ name: 'steps.warnings', letter: 'd', run: showNotes }] : []),
      resetAction(app, lab),
      { ...this.leaveAction(), ...(viewed > this.steps.count ? { priority: undefined } : {}) },
      componentsAction(app),
    ];
  }

  commands(): LabCommands {
    const advance: LabCommands['check'] = (isTerminal) => {
      const { passed, lines } = this.advance();
      const stdout = lines.map((line) => `${line}\n`).join('');
      return { status: passed ? 0 : 1, stdout: isTerminal ? stdout : stripStyles(stdout) };
    };
    const hint: LabCommands['hint'] = () => {
      if (!this.page.hasFolded) throw new Error(this.app.translate('steps.noHints'));
      this.unfold();
      return { status: 0 };
    };
    return { check: advance, next: advance, hint, task: (isTerminal) => this.work.taskCommand(isTerminal) };
  }
}

export function scenarioScreen(app: App, open: OpenScenario): AppScreen {
  const isNew = app.session.terminal() === undefined;
  return new ScenarioScreen(app, open).start(isNew);
}
