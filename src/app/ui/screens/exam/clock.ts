// Tracks the exam in progress across all screens: shows its timer and warnings in the header, and finishes it when time
// is up.
import { type ExamTask, type ExamView, examWarnings } from '#practice/session/index.ts';
import type { App } from '../../context.ts';
import { formatClockDuration } from '../../text/duration.ts';
import { finishExam } from './grading.tsx';

const minute = 60_000;
/** How long a warning stays visible. */
const warningDuration = 30_000;
/** How often the exam is reloaded, since CLI commands may change it in the meantime. */
const reloadInterval = 5_000;

export class ExamClock {
  /** The exam as last read, or undefined if none is in progress. */
  view: ExamView | undefined;
  private readAt = 0;
  private checkedAt = 0;
  /** Whether the exam had time remaining at some point while the app was open. */
  private hasRun = false;
  /** The last warning threshold that was passed, in minutes. */
  private passed = Number.POSITIVE_INFINITY;
  private warnedAt: number | undefined;

  constructor(private readonly app: App) {
    this.refresh();
  }

  /** Reloads the exam. If it was finished in another window, the old view is kept until the next tick closes it. */
  refresh(view = this.app.session.exam.view()): void {
    const now = this.app.deps.now();
    this.checkedAt = view ? now : Number.NEGATIVE_INFINITY;
    if (!view) return;
    this.view = view;
    this.readAt = now;
  }

  /** Called when an exam screen opens. Throws if no exam is in progress. */
  enter(): void {
    this.refresh(this.app.session.exam.running());
  }

  /** Clears the state when the exam has ended. */
  stop(): void {
    this.view = undefined;
    this.hasRun = false;
    this.passed = Number.POSITIVE_INFINITY;
    this.warnedAt = undefined;
  }

  /** The current exam, for screens that exist only during an exam. */
  get running(): ExamView {
    return this.view as ExamView;
  }

  get current(): ExamTask | undefined {
    return this.view?.tasks.find(({ n }) => n === this.view?.current);
  }

  /** The exam time elapsed since the last read. */
  private get since(): number {
    return this.view?.state === 'running' ? Math.max(0, this.app.deps.now() - this.readAt) : 0;
  }

  private get remaining(): number {
    return Math.max(0, this.running.remaining - this.since);
  }

  timeOf(task: ExamTask): number {
    return task.time + (task.n === this.view?.current ? this.since : 0);
  }

  /** Called once per second. */
  tick(): void {
    const { app } = this;
    if (!this.view) return;
    if (this.remaining === 0) this.end();
    else {
      this.hasRun = true;
      if (!app.isSuspended) this.readExam();
      this.warn();
    }
    if (app.isSuspended && this.notice) app.showNotice(this.notice);
  }

  /**
   * Finishes the exam automatically. If it expired while the app was closed, this waits until the user opens an exam
   * screen.
   */
  private end(): void {
    const { app } = this;
    if (app.isSuspended) return;
    if (this.hasRun || app.screen.isOfExam) finishExam(app, app.translate('exam.clock.over'));
    else this.readExam();
  }

  private readExam(): void {
    const { app, view } = this;
    if (app.deps.now() - this.checkedAt < reloadInterval) return;
    const now = app.session.exam.view();
    if (!now) {
      this.stop();
      app.leaveExam('exams', app.translate('exam.finishedElsewhere'));
      return;
    }
    this.refresh(now);
    if (now.state === 'over') return;
    if (now.state !== view?.state) app.leaveExam('exam', app.translate('exam.continuedElsewhere'));
    else if (now.current !== view.current) app.showMessage(app.translate('exam.continuedElsewhere'));
  }

  /** Shows a warning when a new threshold is passed, unless the session has recorded it as seen. */
  private warn(): void {
    if (!this.view) return;
    const passed = Math.min(...this.behind);
    if (passed === this.passed) return;

    this.passed = passed;
    this.refresh();
    if (this.view?.warning === undefined) return;

    this.warnedAt = this.app.deps.now();
    this.app.session.exam.warningSeen();
  }

  private get behind(): readonly number[] {
    // An exam that is no longer than a threshold never passes it.
    return examWarnings.filter(
      (minutes) => this.remaining <= minutes * minute && minutes * minute < this.running.duration,
    );
  }

  private get notice(): string | undefined {
    const { app, warnedAt } = this;
    if (this.remaining === 0) return app.translate('exam.clock.over');
    if (warnedAt === undefined || app.deps.now() - warnedAt >= warningDuration) return undefined;
    return app.translate('exam.clock.warning', { count: Math.ceil(this.remaining / minute) });
  }

  /**
   * The header text, such as `1:29:41 left`, with one `!` per passed threshold and any current warning in front. Empty
   * if no exam is in progress.
   */
  get text(): string {
    if (!this.view) return '';
    const { app } = this;
    const { theme } = app;
    const time = theme.strong(formatClockDuration(this.remaining));
    const marks = '!'.repeat(this.behind.length);
    const left = [marks, app.translate('exam.clock.left', { time })].filter(Boolean).join(' ');
    if (this.view.state === 'paused') return app.translate('exam.clock.paused', { left });

    // While an editor is open, the notice is drawn over it.
    return this.notice && !app.isSuspended ? `${theme.warning(this.notice)}  ${left}` : left;
  }
}
