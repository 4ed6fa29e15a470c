// Runs a lab shell directly in the user's terminal, without the app's screens or Ink.
import { findWorkingEditor } from '../../editor/vimSupport.ts';
import { withEditorDirectories } from '../../editor/windowsEditors.ts';
import type { AppShell, TerminalWindow } from '../appDeps.ts';
import { Terminal } from '../terminal/terminal.ts';
import { ActionRunner } from '../tty/actionRunner.ts';
import { Keyboard, type KeyPress } from '../tty/keyboard.ts';
import { RawTerminal, readWindowSize } from '../tty/rawTerminal.ts';
import { InlineDisplay } from './display.ts';
import { type InlineStatus, StatusDisplay } from './statusDisplay.ts';

/** The built-in editor needs the app's screens. */
function explainMissingEditor(): string {
  const working = findWorkingEditor(withEditorDirectories(process.env));
  const remedy = working
    ? `that editor is not available. Use ${working}`
    : 'no working editor was found on your computer. Install vim or nano';
  return `${remedy}, or run \`cka-lab\` and use the built-in editor.`;
}

const bracketedPasteOff = '\x1b[?2004l';

/** The output of a listener. */
export type InlineOutput = Pick<Terminal, 'printMessage' | 'clearScreen'>;

/** `onCommand` and `resume` run as actions that the user can cancel, so they must handle `CanceledError`. */
interface InlineListener {
  /** Called after each command line, with the keystrokes that it took. */
  onCommand(line: string, keys: number, output: InlineOutput): void;
  /** While this returns true, Enter calls `resume`, Ctrl-D exits, and other keys are ignored. */
  isPaused(): boolean;
  resume(output: InlineOutput): void;
  /** Called for F3 at the prompt. */
  showHint(output: InlineOutput): void;
}

/** Runs the shell until it exits. */
export const runInline = (
  shell: AppShell,
  listener?: InlineListener,
  readStatus?: () => InlineStatus | undefined,
): Promise<void> => new Promise((resolve) => new InlineSession(shell, resolve, listener).open(readStatus));

/** The terminal window for a command line that runs before the first prompt. */
export const plainOutlet: TerminalWindow = {
  get columns() {
    return readWindowSize().columns;
  },
  get rows() {
    return readWindowSize().rows;
  },
  write: (text) => void process.stdout.write(text),
  handOver: async (action) => action(),
  edit: () => Promise.reject(new Error(explainMissingEditor())),
};

class InlineSession {
  private readonly display = new InlineDisplay((text) => void process.stdout.write(text));
  private readonly keyboard = new Keyboard((key) => this.press(key));
  private readonly actions = new ActionRunner((keys) => {
    if (!this.isClosed) this.keyboard.feed(keys);
  }, bracketedPasteOff);
  private readonly window = new RawTerminal({
    feed: (chunk) => this.keyboard.feed(chunk),
    enter: () => process.stdout.write('\x1b[?2004h'),
    leave: () => process.stdout.write(bracketedPasteOff),
    redraw: () => this.changed(),
  });
  private readonly terminal: Terminal;
  private status: StatusDisplay | undefined;
  private waiting: NodeJS.Immediate | undefined;
  private isClosed = false;

  constructor(
    shell: AppShell,
    private readonly left: () => void,
    private readonly listener?: InlineListener,
  ) {
    this.terminal = new Terminal(
      {
        shell,
        changed: this.changed,
        handOver: this.window.handOver,
        edit: plainOutlet.edit,
        onExit: () => this.close(),
        onCommand: (line, keys) => {
          this.status?.update();
          if (listener) this.runAction(() => listener.onCommand(line, keys, this.terminal));
        },
      },
      this.display,
    );
    this.terminal.subscribe(this.changed);
    shell.setActionRunner?.((action) => this.actions.run(action));
  }

  open(readStatus?: () => InlineStatus | undefined): void {
    // While an editor has the terminal, Ctrl-C is meant for the editor.
    process.on('SIGINT', this.ignore).on('SIGHUP', this.terminate).on('SIGTERM', this.terminate);
    process.stdout.on('resize', this.changed);

    // A line that was typed ahead runs before the first frame.
    const { columns, rows } = readWindowSize();
    this.terminal.resize(columns, rows);
    this.window.acquire();
    this.status = readStatus && new StatusDisplay(readStatus, (text) => this.printNotice(text));
    this.status?.update();
    this.changed();
  }

  private printNotice(text: string): boolean {
    const isVisible = this.window.isAcquired && !this.display.printed.isAlternate;
    if (isVisible) this.terminal.printMessage(text);
    return isVisible;
  }

  private press(key: KeyPress): void {
    const { listener, terminal } = this;
    if (key.name === 'f3' && listener && !listener.isPaused() && !terminal.isBusy) listener.showHint(terminal);
    else if (!listener?.isPaused() || key.name === 'ctrl-d') terminal.press(key);
    else if (key.name === 'enter') this.runAction(() => listener.resume(terminal));
  }

  private runAction(action: () => void): void {
    try {
      this.actions.run(action);
    } finally {
      this.actions.releaseTerminal();
    }
  }

  private close(): void {
    this.isClosed = true;
    clearImmediate(this.waiting);
    this.waiting = undefined;
    this.display.erase();
    this.status?.close();
    this.window.release();
    this.actions.releaseTerminal();
    process.off('SIGINT', this.ignore).off('SIGHUP', this.terminate).off('SIGTERM', this.terminate);
    process.stdout.off('resize', this.changed);
    this.terminal.close();
    this.left();
  }

  /** Saves what an open editor has written, and then lets the signal end the process. */
  private readonly terminate = (signal: NodeJS.Signals): void => {
    this.terminal.close();
    this.status?.close();
    process.off(signal, this.terminate).kill(process.pid, signal);
  };
  private readonly ignore = (): void => {};
  private readonly changed = (): void => {
    if (this.isClosed) return;
    this.waiting ??= setImmediate(() => {
      this.waiting = undefined;
      const { columns, rows } = readWindowSize();
      this.terminal.resize(columns, rows);
      const drawing = this.terminal.draw(columns, rows);
      // A running command controls the cursor until the user types.
      if (this.terminal.isBusy && !this.terminal.hasText) this.display.erase();
      else this.display.paint(drawing);
    });
  };
}
