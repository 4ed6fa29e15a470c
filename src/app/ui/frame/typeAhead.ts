// Decides what happens to keys that the user types faster than the screens change.
import type { App } from '../context.ts';
import { slowActionTime } from '../tty/actionRunner.ts';
import type { KeyPress } from '../tty/keyboard.ts';

export class TypeAhead {
  /** Set while the user may still be typing for a terminal that has closed. */
  private timer: NodeJS.Timeout | undefined;
  private pendingActions = 0;
  private pendingSince = 0;
  private queue: KeyPress[] = [];

  constructor(
    private readonly app: Pick<App, 'deps' | 'changed' | 'input'>,
    private readonly deliver: (key: KeyPress) => void,
  ) {}

  get ignoresTyping(): boolean {
    return this.timer !== undefined;
  }

  press(key: KeyPress): void {
    if (this.pendingActions > 0) this.queue.push(key);
    else if (!this.isForClosedTerminal(key)) this.deliver(key);
  }

  /** Runs the action after the current frame, and after `awaited`. Keys wait until then, so that each applies to the result of the last. */
  schedule(action: () => void, awaited?: Promise<unknown>): void {
    if (this.pendingActions === 0) this.pendingSince = this.app.deps.now();
    this.pendingActions += 1;
    const run = (): void => {
      action();
      this.pendingActions -= 1;
      if (this.app.deps.now() - this.pendingSince > slowActionTime) this.app.input.dropRepeats();
      for (const key of this.queue.splice(0)) this.press(key);
    };
    if (awaited) void awaited.then(() => setTimeout(run));
    else setTimeout(run);
  }

  terminalLeft(): void {
    const { typing } = this.app.deps.typeAheadDelays;
    const end = (): void => {
      this.timer = undefined;
      this.app.changed();
    };
    clearTimeout(this.timer);
    this.timer = typing > 0 ? setTimeout(end, typing) : undefined;
  }

  discard(): void {
    this.queue = [];
    clearTimeout(this.timer);
  }

  private isForClosedTerminal({ name }: KeyPress): boolean {
    const isTyped = this.ignoresTyping && ['text', 'paste', 'enter', 'tab', 'backspace'].includes(name);
    if (isTyped) this.terminalLeft();
    return isTyped;
  }
}
