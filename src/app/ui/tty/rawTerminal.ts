// Keeps the user's terminal in raw mode, and gives it up for an editor or for the shell's job control.
import { hasTerminalClosed } from '../../system/busyTerminal.ts';
import type { TerminalWindow } from '../appDeps.ts';

interface RawTerminalOptions {
  /** Receives the user's input. */
  feed(chunk: string): void;
  /** Sets the terminal's other modes. */
  enter(): void;
  /** Restores them. */
  leave(): void;
  /** Called before the terminal is taken back from another program, which may have resized or overwritten it. */
  redraw(): void;
}

export const readWindowSize = () => ({ columns: process.stdout.columns || 80, rows: process.stdout.rows || 24 });

export class RawTerminal {
  isAcquired = false;

  constructor(private readonly options: RawTerminalOptions) {}

  acquire(): void {
    this.isAcquired = true;
    process.stdin.setRawMode(true).setEncoding('utf8').on('data', this.options.feed).resume();
    this.options.enter();
    if (process.platform !== 'win32') process.on('SIGTSTP', this.suspend).on('SIGCONT', this.resume);
  }

  /** Also ends the job control, so that an editor or pager can stop together with this process. */
  release(): void {
    this.isAcquired = false;
    process.off('SIGTSTP', this.suspend).off('SIGCONT', this.resume);
    this.options.leave();
    process.stdin.off('data', this.options.feed).pause();
    process.stdin.setRawMode(false);
  }

  readonly handOver: TerminalWindow['handOver'] = async (action) => {
    this.release();
    try {
      return await action();
    } finally {
      // If the terminal closes, only its foreground process group may get the signal, and Emacs creates its own.
      if (hasTerminalClosed()) process.emit('SIGHUP', 'SIGHUP');
      this.retake();
    }
  };

  private retake(): void {
    // A stopped process misses the signal, on which Node.js reads the size of the window.
    process.emit('SIGWINCH', 'SIGWINCH');
    this.options.redraw();
    this.acquire();
  }

  private readonly suspend = (): void => {
    this.release();
    // Returns once the process has been continued.
    process.kill(process.pid, 'SIGSTOP');
    this.retake();
  };

  /** After a SIGSTOP from another process, the shell has reset the terminal modes without notifying Node.js. */
  private readonly resume = (): void => {
    this.release();
    this.retake();
  };
}
