// Decides what happens to keys that the user types faster than the screens change.
import type { KeyPress } from '../tty/keyboard.ts';

/** The longest pause between keys that still counts as continuous typing, in milliseconds. */
const typeAheadWindow = 700;

export class TypeAhead {
  /** The time of the last key press that was intended for a terminal that has since closed. */
  private typedAt: number | undefined;
  private pendingActions = 0;
  private queue: KeyPress[] = [];

  constructor(private readonly deliver: (key: KeyPress) => void) {}

  press(key: KeyPress): void {
    if (this.pendingActions > 0) this.queue.push(key);
    else if (!this.isForClosedTerminal(key)) this.deliver(key);
  }

  /** Runs the action after the current frame. Keys wait until then, so that each applies to the result of the last. */
  schedule(action: () => void): void {
    this.pendingActions += 1;
    setTimeout(() => {
      action();
      this.pendingActions -= 1;
      for (const key of this.queue.splice(0)) this.press(key);
    });
  }

  terminalLeft(): void {
    this.typedAt = performance.now();
  }

  discard(): void {
    this.queue = [];
  }

  private isForClosedTerminal({ name }: KeyPress): boolean {
    if (this.typedAt === undefined) return false;
    const now = performance.now();
    const goesOn = now - this.typedAt < typeAheadWindow;
    this.typedAt = goesOn ? now : undefined;
    return goesOn && ['text', 'paste', 'enter', 'tab', 'backspace'].includes(name);
  }
}
