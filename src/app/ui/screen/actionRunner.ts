// Keeps the app interruptible while an action occupies its thread. The action pauses between slices of its work to read
// the keyboard. Node.js cannot run a signal handler there, so terminating signals have their default effect instead.
import { withCancellation } from '#lib/sim/index.ts';
import { printIfKilled, readTypedBytes } from '../../system/busyTerminal.ts';
import { monotonicNow } from '../../system/sleep.ts';
import { restoreSequence } from './screen.ts';

/** The time between two reads of the keyboard, in milliseconds. */
const sliceDuration = 50;

const ctrlC = '\x03';
/** Ctrl-C, and the keys that quit: F10 and Ctrl-G q. */
const cancelingKeys = [ctrlC, '\x1b[21~', '\x07q'];

/** The terminating signals and their exit statuses. */
const terminatingSignals = { SIGTERM: 143, SIGHUP: 129 } as const;

export interface ActionRunnerOwner {
  /** Receives the keys that were typed during an action, after it has ended. */
  feed(keys: string): void;
  /** Called on a terminating signal between actions. */
  terminate(status: number): void;
}

export class ActionRunner {
  private cancelRestore: (() => void) | undefined;
  private isRunning = false;
  private readonly handlers = Object.entries(terminatingSignals).map(
    ([signal, status]) => [signal, () => this.owner.terminate(status)] as const,
  );

  constructor(private readonly owner: ActionRunnerOwner) {}

  handleSignals(): void {
    for (const [signal, handler] of this.handlers) process.on(signal, handler);
  }

  /**
   * Throws a `CanceledError` if the user cancels the action. A signal ends the process at once, which is safe because an
   * action is saved in one transaction, and the lock of a dead process is free.
   */
  run<Result>(action: () => Result): Result {
    // A Windows console cannot be read without waiting.
    if (this.isRunning || process.platform === 'win32') return action();
    this.cancelRestore ??= printIfKilled(restoreSequence);
    let typed = Buffer.alloc(0);
    let sliceEnd = monotonicNow() + sliceDuration;
    const isCancelRequested = (): boolean => {
      if (monotonicNow() < sliceEnd) return false;
      sliceEnd = monotonicNow() + sliceDuration;
      typed = Buffer.concat([typed, readTypedBytes()]);
      return cancelingKeys.some((key) => typed.includes(key));
    };
    this.isRunning = true;
    for (const [signal, handler] of this.handlers) process.off(signal, handler);
    try {
      return withCancellation(isCancelRequested, action);
    } finally {
      this.handleSignals();
      this.isRunning = false;
      // As in a shell, Ctrl-C discards the keys before it.
      const keys = typed.subarray(typed.lastIndexOf(ctrlC) + 1).toString();
      if (keys !== '') queueMicrotask(() => this.owner.feed(keys));
    }
  }

  /** Call when the app has restored the screen itself. */
  releaseTerminal(): void {
    this.cancelRestore?.();
    this.cancelRestore = undefined;
  }
}
