// The foreground command, which owns the window and the keyboard until it exits.
import type { AppShell, RunningCommandLine, TerminalWindow } from '../appDeps.ts';
import type { TerminalDisplay } from './display.ts';
import type { EditedLine } from './lineEditor.ts';
import { PromptLineReader } from './lineReader.ts';

/** Input typed while the command ran: complete lines that it did not read, and the unfinished line. */
export interface UnreadInput {
  lines: string[];
  begun: EditedLine;
}

export class ForegroundCommand {
  private running: RunningCommandLine | undefined;
  /** Lines entered while the command runs, which the arrow keys can recall. */
  private answers: string[] = [];
  /** Whether input is hidden, as for a password. */
  isConcealed = false;
  /** The line editor for the command's input. */
  reader: PromptLineReader | undefined;

  constructor(
    private readonly shell: AppShell,
    private readonly display: TerminalDisplay,
    private readonly window: Pick<TerminalWindow, 'write' | 'handOver' | 'edit' | 'reference' | 'discardTypeahead'>,
  ) {}

  get isRunning(): boolean {
    return this.running !== undefined;
  }

  /** `early` holds lines typed before the command started. They are passed to its standard input. */
  async run(command: string, early: readonly string[]): Promise<UnreadInput> {
    const { display } = this;
    display.printed.commandBegins();
    this.running = this.shell.run(command, {
      ...this.window,
      conceal: (isHidden) => {
        this.isConcealed = isHidden;
      },
      // Getters, because the window can be resized while the command runs.
      get columns() {
        return display.size.width;
      },
      get rows() {
        return display.size.height;
      },
    });

    this.answers = [];
    const reader = new PromptLineReader(() => this.answers);
    this.reader = reader;
    for (const line of early) this.running.input(`${line}\n`);

    const { unread } = await this.running.done;
    this.running = undefined;
    this.reader = undefined;
    display.printed.commandEnds();
    return { lines: unread.split('\n').slice(0, -1), begun: reader.line };
  }

  answer(lines: readonly string[]): void {
    this.answers.push(...lines);
    for (const line of lines) this.running?.input(`${line}\n`);
  }

  interrupt(): void {
    this.display.printed.restoreScreen();
    this.running?.interrupt();
  }

  suspend(): void {
    this.display.printed.restoreScreen();
    this.running?.suspend();
  }

  endInput(): void {
    this.running?.endInput();
  }
}
