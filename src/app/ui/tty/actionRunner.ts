// Keeps the app interruptible while an action occupies its thread. The action pauses between slices of its work to read
// the keyboard. Node.js cannot run a signal handler there, so terminating signals have their default effect instead.
import { withCancellation } from '#lib/sim/index.ts';
import { printIfKilled, readTypedBytes } from '../../system/busyTerminal.ts';
import { monotonicNow } from '../../system/sleep.ts';

/** The time between two reads of the keyboard, in milliseconds. */
const sliceDuration = 50;

/** An action that takes longer than this many milliseconds makes the user wait. */
export const slowActionTime = 200;

const ctrlC = '\x03';
/** Ctrl-C, and the keys that quit: F10 and Ctrl-G q. */
const cancelingKeys = [ctrlC, '\x1b[21~', '\x07q'];

/** Gives the signal its default effect until the returned function is called. Ink has a listener too. */
function suspendListeners(signal: NodeJS.Signals): () => void {
  const listeners = process.listeners(signal);
  for (const listener of listeners) process.off(signal, listener);
  return () => {
    for (const listener of listeners) process.on(signal, listener);
  };
}

export class ActionRunner {
  private cancelRestore: (() => void) | undefined;
  private isRunning = false;

  /**
   * `feed` receives the keys that were typed during an action, after it has ended. `restoreSequence` is printed if the
   * process dies.
   */
  constructor(
    private readonly feed: (keys: string) => void,
    private readonly restoreSequence: string,
  ) {}

  /**
   * Throws a `CanceledError` if the user cancels the action. A signal ends the process at once, which is safe because an
   * action is saved in one transaction, and the lock of a dead process is free. `showWait` is called once the action is
   * slow, and returns a function that removes its notice.
   */
  run<Result>(action: () => Result, showWait?: () => () => void): Result {
    // A Windows console cannot be read without waiting.
    if (this.isRunning || process.platform === 'win32') return action();
    this.cancelRestore ??= printIfKilled(this.restoreSequence);

    let typed = Buffer.alloc(0);
    let sliceEnd = monotonicNow() + sliceDuration;
    const slowAt = monotonicNow() + slowActionTime;
    let hideWait: (() => void) | undefined;
    const isCancelRequested = (): boolean => {
      if (monotonicNow() < sliceEnd) return false;
      sliceEnd = monotonicNow() + sliceDuration;
      if (monotonicNow() >= slowAt) hideWait ??= showWait?.();
      typed = Buffer.concat([typed, readTypedBytes()]);
      return cancelingKeys.some((key) => typed.includes(key));
    };
    this.isRunning = true;

    const suspended = [suspendListeners('SIGTERM'), suspendListeners('SIGHUP')];
    try {
      return withCancellation(isCancelRequested, action);
    } finally {
      for (const resume of suspended) resume();
      this.isRunning = false;
      hideWait?.();
      // As in a shell, Ctrl-C discards the keys before it.
      const keys = typed.subarray(typed.lastIndexOf(ctrlC) + 1).toString();
      if (keys !== '') queueMicrotask(() => this.feed(keys));
    }
  }

  /** Call when the app has restored the screen itself. */
  releaseTerminal(): void {
    this.cancelRestore?.();
    this.cancelRestore = undefined;
  }
}
