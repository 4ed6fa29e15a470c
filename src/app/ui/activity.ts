// Records that the user is working without running a command, so that the timers do not take it for an absence.
import { tryOr } from '#lib/errors.ts';
import type { App } from './context.ts';

/** The minimum time between two recorded keys, in milliseconds. */
const sampleInterval = 20_000;

export class ActivityRecorder {
  private recordedAt: number;

  constructor(private readonly app: App) {
    this.recordedAt = app.deps.now();
  }

  keyPressed(): void {
    if (Math.abs(this.app.deps.now() - this.recordedAt) >= sampleInterval) this.record(false);
  }

  editorClosed(): void {
    this.record(true);
  }

  private record(wasInEditor: boolean): void {
    const { deps, screen } = this.app;
    this.recordedAt = deps.now();
    // Live is shown in front of the work.
    const work = screen.parent ?? screen;
    // A full disk must not swallow the key. The next command reports it.
    tryOr(
      () => (work.isOfLab || work.isOfExam ? deps.session.reviews.recordKey() : work.recordActivity?.({ wasInEditor })),
      undefined,
    );
  }
}
