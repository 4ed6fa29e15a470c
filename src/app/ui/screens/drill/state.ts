// The state of the drill screen: one terminal for the whole round, the current drill, and the last verdict.
import { errorMessage } from '#lib/errors.ts';
import type { DrillRound, DrillView } from '#practice/session/labs/index.ts';
import type { PlanItem } from '#practice/study/index.ts';
import type { App } from '../../context.ts';
import { DrillShell } from '../../terminal/drillShell.ts';
import { Terminal } from '../../terminal/terminal.ts';
import { renderNearMiss, renderVerdict } from '../../text/drillFeedback.ts';
import { extractTaskNames, renderMarkdown } from '../../text/markdown.ts';
import { createTheme } from '../../text/theme.ts';
import { findNextItem } from '../home/today.ts';
import { createEditorReference } from '../pages/editorReference.ts';

export class DrillScreenState {
  readonly terminal: Terminal;
  /** The drill that was last solved or given up. */
  verdict: DrillView | undefined;
  /** Set when the round is over. */
  finished: DrillRound | undefined;
  /** The item of today's list that follows the finished round. */
  next: PlanItem | undefined;
  /** The name from the goal that was last inserted at the prompt. */
  insertedName: string | undefined;
  private readonly shell: DrillShell;

  constructor(private readonly app: App) {
    this.shell = new DrillShell(app.session.drills, () => app.deps.openDrillShell());
    this.terminal = new Terminal({
      shell: this.shell,
      changed: app.changed,
      handOver: app.handOver,
      edit: app.edit,
      onExit: () => this.finish(),
      onCommand: (line, keys) => this.reportErrors(() => this.grade(line, keys)),
    });
    // Editors show the goal, and the solution that the user is practicing, without colors.
    this.terminal.reference = () => {
      const [theme, view] = [createTheme(0), app.session.drills.view()];
      const { columns } = app.size;
      const verdict = renderVerdict(view, { ...app.textStyle(columns), theme });
      return createEditorReference(app, [...renderMarkdown(view.goal, columns, theme), ...verdict]);
    };
  }

  /** The results so far. */
  get round(): DrillRound {
    return this.finished ?? this.app.session.drills.summary();
  }

  /** The current drill, or undefined if the round is over. */
  get drill(): DrillView | undefined {
    return this.finished ? undefined : this.app.session.drills.view();
  }

  get isPaused(): boolean {
    return this.shell.isPaused && !this.finished;
  }

  /** Continues after the user has read a result. */
  resume(): void {
    this.reportErrors(() => {
      this.advance();
      this.verdict = undefined;
    });
  }

  giveUp(): void {
    if (this.terminal.isBusy) this.app.showMessage(this.app.translate('drills.busy'));
    else this.reportErrors(() => this.showVerdict(this.shell.giveUp()));
  }

  /** Inserts the next name from the goal at the prompt, and copies it to the clipboard. */
  insertName(): void {
    const names = extractTaskNames(this.drill?.goal ?? '');
    this.insertedName = names[(names.indexOf(this.insertedName ?? '') + 1) % names.length];
    if (this.insertedName === undefined) return;
    this.terminal.insertWord(this.insertedName);
    this.app.copy(this.insertedName);
  }

  /** Ends the round. The screen stays open to show the summary, unless no drill was attempted. */
  finish(): void {
    const { app } = this;
    if (this.finished) return;
    this.terminal.close();
    this.finished = app.session.drills.stop();
    this.next = findNextItem(app, { kind: 'drill', id: this.finished.name });
    // The verdict of a skipped drill announces a repeat in this round, which can no longer happen.
    const announcesRepeat = this.verdict?.result?.done === false && !this.verdict.isRepeat;
    if (this.verdict?.phase === 'practicing' || announcesRepeat) this.verdict = undefined;
    app.terminalLeft();
    if (this.finished.results.length === 0) app.navigate('drills');
    app.changed();
  }

  close(): void {
    if (this.finished) return;
    this.finished = this.round;
    this.terminal.close();
  }

  private grade(line: string, keys: number): void {
    const { view, hasVerdict } = this.shell.grade(line, keys) ?? {};
    if (!view) return;
    if (hasVerdict) this.showVerdict(view);
    else
      for (const row of renderNearMiss(view, this.app.textStyle(this.terminal.width))) this.terminal.printMessage(row);
  }

  private showVerdict(view: DrillView): void {
    this.verdict = view;
    if (view.phase === 'finished' && !this.shell.pauseForReading(view)) this.advance();
  }

  private advance(): void {
    this.insertedName = undefined;
    if (this.shell.advance()) this.terminal.clearScreen();
    else this.finish();
  }

  private reportErrors(action: () => void): void {
    try {
      this.app.runAction(action);
    } catch (error) {
      this.app.showMessage(errorMessage(error));
    }
  }
}
