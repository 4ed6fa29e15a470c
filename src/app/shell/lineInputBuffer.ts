// Buffers the input that the user types while a command runs, and returns it line by line.

export class LineInputBuffer {
  private text = '';
  /** What was typed after Ctrl-D. It belongs to the prompt, even if the command is still reading the earlier lines. */
  private afterEnd = '';
  private ended = false;
  private waiting: (() => void) | undefined;

  add(text: string): void {
    if (this.ended) this.afterEnd += text;
    else this.text += text;
    this.waiting?.();
  }

  end(): void {
    this.ended = true;
    this.waiting?.();
  }

  /** Discards the buffered input. */
  forget(): void {
    this.text = '';
    this.afterEnd = '';
  }

  takeUnread(): string {
    return this.text + this.afterEnd;
  }

  /** Resolves to the next line, or to undefined at end of input or when the signal aborts. */
  async next(signal: AbortSignal): Promise<string | undefined> {
    const wake = (): void => this.waiting?.();
    signal.addEventListener('abort', wake);
    while (!this.text.includes('\n') && !this.ended && !signal.aborted) {
      await new Promise<void>((resolve) => {
        this.waiting = resolve;
      });
    }

    signal.removeEventListener('abort', wake);
    const end = this.text.indexOf('\n');
    if (end < 0 || signal.aborted) return undefined;

    const line = this.text.slice(0, end);
    this.text = this.text.slice(end + 1);
    return line;
  }
}
