// The shell of a drill round, shared by the app and `cka-lab drill`. It stays the same for the terminal while the
// cluster and the shell behind it are replaced for each drill.
import { EffectLog } from '#lib/effects.ts';
import type { DrillRunner, DrillView } from '#practice/session/index.ts';
import type { AppShell, RunningCommandLine, TerminalWindow } from '../appDeps.ts';

/** Whether the line is the request to give up. It is not passed to bash. */
const isGiveUp = (line: string): boolean => line.trim() === '?';

const isHintRequest = (line: string): boolean => /^(cka-lab +)?hint$/.test(line.trim());

const ignore = (): void => {};

/** In milliseconds. An answer in two steps is usually complete by then. */
const reminderDelay = 4000;

export class DrillShell implements AppShell {
  private shell: AppShell;
  private isRoundOver = false;
  /** Of the last command line. */
  private effects = new EffectLog();
  /** The user is reading a result. No timer runs, and command lines are ignored until `advance` is called. */
  isPaused = false;
  private reminder: NodeJS.Timeout | undefined;

  constructor(
    private readonly drills: DrillRunner,
    private readonly open: () => AppShell,
  ) {
    this.shell = open();
  }

  /**
   * Call after each command line. `hasVerdict` is true if the line solved the drill or gave up on it. Returns undefined
   * if the line ended the shell or was ignored. The caller takes the hint that a line asks for.
   */
  grade(line: string, keys?: number): { view: DrillView; hasVerdict: boolean; wantsHint?: true } | undefined {
    if (this.hasExited || this.isPaused) return undefined;
    if (isGiveUp(line)) return { view: this.giveUp(), hasVerdict: true };
    if (isHintRequest(line)) return { view: this.drills.view(), hasVerdict: false, wantsHint: true };
    const view = this.drills.ran(line, this.effects.summarize(this.shell.status), keys);
    if (this.drills.needsRestore()) {
      this.reopenAfter(() => this.drills.restore());
      return { view: { ...view, isRestored: true }, hasVerdict: false };
    }
    return { view, hasVerdict: view.phase === 'finished' };
  }

  /** Calls `remind` after a pause, unless another line runs or the drill ends first. */
  remindLater(remind: () => void): void {
    this.reminder = setTimeout(() => {
      this.drills.markReminded();
      remind();
    }, reminderDelay).unref();
  }

  giveUp(): DrillView {
    return this.reopenAfter(() => this.drills.giveUp());
  }

  /** Call when a drill has ended. Pauses if its result shows a solution or a correction, so that reading it costs no time. */
  pauseForReading({ result, isSprint }: DrillView): boolean {
    this.isPaused = result?.done === true && (result.solution ?? result.correction) !== undefined && !isSprint;
    return this.isPaused;
  }

  /** Pauses before the user's first drill, so that the timer starts only when they are ready. */
  pauseForStart(): boolean {
    this.isPaused = this.drills.view().isWaiting === true;
    return this.isPaused;
  }

  /** Starts the next drill, or the first one if it is waiting. At the end of the round, returns undefined and the shell exits. */
  advance(): DrillView | undefined {
    const isFirst = this.drills.view().isWaiting;
    if (isFirst) this.drills.startTimer();
    const view = isFirst ? this.drills.view() : this.reopenAfter(() => this.drills.next());
    this.isRoundOver = view === undefined;
    this.isPaused = false;
    return view;
  }

  /** Replaces a shell that the user has exited. Returns false if the round is over. */
  reopen(): boolean {
    if (!this.isRoundOver) this.reopenAfter(ignore);
    return !this.isRoundOver;
  }

  /** A shell must be closed before its cluster is replaced. */
  private reopenAfter<Result>(replaceCluster: () => Result): Result {
    clearTimeout(this.reminder);
    this.shell.close();
    try {
      return replaceCluster();
    } finally {
      this.shell = this.open();
    }
  }

  run(line: string, window: TerminalWindow): RunningCommandLine {
    clearTimeout(this.reminder);
    if (!isGiveUp(line) && !isHintRequest(line) && !this.isPaused) return this.runWithTimerHeld(line, window);
    const done = Promise.resolve({ status: 0, unread: '' });
    return { input: ignore, endInput: ignore, interrupt: ignore, suspend: ignore, done };
  }

  /** The timer continues when the line ends, or as soon as the user types into the command or an editor. */
  private runWithTimerHeld(line: string, window: TerminalWindow): RunningCommandLine {
    const release = <Result>(action: () => Result): Result => {
      this.drills.holdTimer(false);
      return action();
    };
    const editing: Pick<TerminalWindow, 'handOver' | 'edit'> = {
      handOver: (action) => release(() => window.handOver(action)),
      edit: (...args) => release(() => window.edit(...args)),
    };
    this.drills.holdTimer(true);
    this.effects = new EffectLog();
    // The size of the window can change while the command runs, so it is inherited and not copied.
    const running = this.shell.run(line, Object.assign(Object.create(window), editing), {
      line,
      effects: this.effects,
    });
    const done = running.done.finally(() => this.drills.holdTimer(false));
    return { ...running, done, input: (text) => release(() => running.input(text)) };
  }

  get hasExited(): boolean {
    return this.isRoundOver || this.shell.hasExited;
  }

  get prompt(): string {
    return this.isPaused ? '' : this.shell.prompt;
  }

  get innerPrompt(): string {
    return this.shell.innerPrompt;
  }

  get status(): number {
    return this.shell.status;
  }

  get history(): readonly string[] {
    return this.shell.history;
  }

  readonly wantsMore: AppShell['wantsMore'] = (text) => this.shell.wantsMore(text);
  readonly expand: AppShell['expand'] = (line, begun) => this.shell.expand(line, begun);
  readonly complete: AppShell['complete'] = (text) => this.shell.complete(text);
  readonly notices: AppShell['notices'] = (write) => this.shell.notices(write);
  readonly endOfInput: AppShell['endOfInput'] = (write) => this.shell.endOfInput(write);
  readonly writeHomeFile: AppShell['writeHomeFile'] = (name, text) => this.shell.writeHomeFile(name, text);

  /** Ends the round. A command line that is still running is not graded. */
  close(): void {
    this.isRoundOver = true;
    clearTimeout(this.reminder);
    this.shell.close();
  }
}
