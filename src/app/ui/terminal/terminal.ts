// The terminal: prompt, input, running command and output. It does not depend on React; `draw` returns the rows to
// display.
import { singleQuoted } from '#lib/formats/stringFormat.ts';
import type { RunnableBlock } from '#practice/session/labs/steps.ts';
import type { AppShell, LineCompletions, TerminalWindow } from '../appDeps.ts';
import type { KeyPress } from '../tty/keyboard.ts';
import { formatCandidates, TabCompletion } from './completion.ts';
import { TerminalDisplay, type TerminalFrame } from './display.ts';
import { ForegroundCommand } from './foreground.ts';
import { applyEditKey, insertText, sanitizePaste, startNewLine } from './lineEditor.ts';
import { PromptLineReader } from './lineReader.ts';

export interface TerminalOptions {
  shell: AppShell;
  /** Called for every change, except what a key changes on the terminal's own rows (see `subscribe`). */
  changed(): void;
  handOver: TerminalWindow['handOver'];
  edit: TerminalWindow['edit'];
  /** Called when the user exits the terminal with Ctrl-D or `exit`. */
  onExit(): void;
  /**
   * Called after a command line finishes. `keys` is the number of keystrokes used to type it, and `output` is the
   * end of what it printed.
   */
  onCommand?(line: string, keys: number, output: string): void;
}

/** A line queued until the running command exits. `isShown` is true if it has already been echoed. */
interface TypeaheadLine {
  text: string;
  isShown: boolean;
}

/** Number of output lines that are restored when the user returns. */
const keptLines = 200;

/** Number of characters of a command's output that are passed to `ran`. */
const keptOutput = 20_000;

export class Terminal {
  /** Returns what a full-screen editor shows on request. */
  reference: NonNullable<TerminalWindow['reference']> = () => undefined;
  private readonly promptReader: PromptLineReader;
  private readonly completion = new TabCompletion();
  private readonly foreground: ForegroundCommand;
  /** Lines that were entered while a command ran and that it did not read. */
  private typeahead: TypeaheadLine[] = [];
  /** Lines of a command that is still incomplete. */
  private pendingLines: string[] = [];
  /** Keystrokes since the last command line started running. */
  private typedKeys = 0;
  private output = '';
  private typedBlock: string | undefined;
  private readonly listeners = new Set<() => void>();
  /** Increases with every key that the terminal handles. */
  keyCount = 0;

  constructor(
    readonly options: TerminalOptions,
    private readonly display = new TerminalDisplay(),
  ) {
    const { shell, handOver, edit } = options;
    this.display.printed.isRestricted = shell.isUntrusted === true;
    this.display.printed.write(shell.screen ?? '');
    this.promptReader = new PromptLineReader(() => shell.history);
    this.foreground = new ForegroundCommand(shell, this.display, {
      write: (text) => {
        this.output = (this.output + text).slice(-keptOutput);
        this.print(text);
      },
      handOver,
      edit,
      discardTypeahead: () => void this.typeahead.splice(0),
      reference: () => this.reference(),
    });
  }

  get isBusy(): boolean {
    return this.foreground.isRunning;
  }

  get remoteHost(): string | undefined {
    return this.options.shell.remoteHost;
  }

  /** Whether the input line contains text that has not been entered. */
  get hasText(): boolean {
    return this.reader.text !== '';
  }

  /** Whether Enter would only print another prompt. */
  get isAtEmptyPrompt(): boolean {
    return !this.isBusy && !this.hasText && !this.isAwaitingKey && this.pendingLines.length === 0;
  }

  /** The exit status of the last command line. */
  get status(): number {
    return this.options.shell.status;
  }

  /** Whether a history search or a prefix key such as Ctrl-V is waiting for the next key. */
  get isAwaitingKey(): boolean {
    return this.reader.wantsKey || this.reader.searchPrompt !== undefined;
  }

  private get reader(): PromptLineReader {
    return this.foreground.reader ?? this.promptReader;
  }

  private get prompt(): string {
    if (this.isBusy) return '';
    return this.pendingLines.length > 0 ? this.options.shell.innerPrompt : this.options.shell.prompt;
  }

  /** Calls the listener after each key. Returns a function that removes it. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  /** Returns false if the key is not bound. */
  press(key: KeyPress): boolean {
    const isScroll = this.display.scroll(key.name);
    if (!isScroll) this.display.toNewest();
    const isBound = isScroll || this.handleKey(key);
    if (isBound && !isScroll) this.typedKeys += Math.max(1, key.text.length);
    this.keyCount += 1;
    for (const listener of this.listeners) listener();
    return isBound;
  }

  /** Inserts a word at the cursor. An immediately following call replaces it. */
  insertWord(word: string): void {
    this.display.toNewest();
    this.completion.reset();
    this.reader.insertWord(word);
    this.typedKeys += 1;
    this.options.changed();
  }

  /** Types a block from the task without entering it. It replaces the block that was typed before, or the input line. */
  typeBlock({ code, action }: Pick<RunnableBlock, 'code' | 'action'>): void {
    this.display.toNewest();
    if (action === 'interrupt' && this.isBusy) this.interrupt();

    // After an interrupt, the text waits at the prompt until the command has exited.
    const reader = action === 'interrupt' ? this.promptReader : this.reader;
    reader.endSearch();
    if (reader.text === this.typedBlock) reader.reset();
    else if (action !== 'copy') for (const name of ['ctrl-e', 'ctrl-u']) reader.press({ name, text: '' });
    reader.press({ name: 'paste', text: sanitizePaste(code) });
    this.typedBlock = reader.text;
    this.options.changed();
  }

  applyLoginChanges(): void {
    this.options.shell.applyLoginChanges?.();
  }

  /** Prints a message from the app rather than from a command. */
  printMessage(text: string): void {
    this.display.beginRow();
    this.display.printed.write(`${text}\n`);
    this.options.changed();
  }

  /** Emphasizes a line of the last command's output, and adds a mark to it. */
  markOutput(line: string, style: (text: string) => string, mark: string): void {
    this.display.printed.replaceOutputLine(line, `${line.trimEnd().replace(/\S.*/, (text) => style(text))}  ${mark}`);
  }

  clearScreen(): void {
    this.display.printed.clearScreen();
    this.options.changed();
  }

  /** Writes a file to the user's home directory on the current host and returns its path. */
  writeHomeFile(name: string, text: string): string {
    return this.options.shell.writeHomeFile(name, text);
  }

  close(): void {
    this.foreground.interrupt();
    this.display.beginRow();
    this.options.shell.close(this.display.printed.last(keptLines));
  }

  private handleKey(key: KeyPress): boolean {
    if (this.completion.question) {
      this.list(this.completion.handleConfirmationKey(key));
      return true;
    }
    if (key.name !== 'tab') this.completion.reset();
    if (key.name === 'paste') return this.paste(sanitizePaste(key.text));
    if (this.reader.prefixed === 'ctrl-x' && key.name === 'ctrl-e' && !this.isBusy) return this.editLine();
    const act = this.reader.wantsKey ? undefined : this.keys[key.name];
    act?.();
    return act !== undefined || this.reader.press(key);
  }

  /** Ctrl-X Ctrl-E: opens the line in an editor on the host and runs the result. */
  private editLine(): boolean {
    const text = [...this.pendingLines, this.reader.entered()].join('\n');
    this.pendingLines = [];
    const file = '/tmp/bash-fc.edit';
    // The leading space keeps this command out of the history.
    void this.execute(
      ` printf '%s\\n' ${singleQuoted(text)} > ${file}; \${VISUAL:-\${EDITOR:-vi}} ${file}; cat ${file}; . ${file}; rm -f ${file}`,
    );
    return true;
  }

  /** At the prompt, pasted text can be reviewed and edited first. A running command receives it line by line. */
  private paste(text: string): boolean {
    if (!this.isBusy) return this.reader.press({ name: 'paste', text });
    text.split('\n').forEach((line, index) => {
      if (index > 0) this.enter();
      this.reader.press({ name: 'paste', text: line });
    });
    return true;
  }

  private readonly keys: Readonly<Record<string, () => void>> = {
    enter: () => this.enter(),
    'ctrl-j': () => this.enter(),
    'ctrl-o': () => {
      this.reader.endSearch();
      this.reader.follow();
      this.enter();
    },
    'alt-#': () => {
      this.reader.line = insertText({ ...this.reader.line, cursor: 0 }, '#');
      this.enter();
    },
    tab: () => this.complete(),
    'ctrl-l': () => this.display.printed.clearScreen(),
    'ctrl-c': () => this.interrupt(),
    'ctrl-d': () => this.endOfInput(),
    'ctrl-z': () => this.suspend(),
  };

  private complete(): void {
    if (this.isBusy) return;
    const { reader } = this;
    reader.endSearch();
    const { line, list } = this.completion.tab(
      reader.line,
      this.options.shell.complete(reader.text.slice(0, reader.line.cursor)),
    );
    if (line) reader.line = line;
    this.list(list);
  }

  private list(candidates: LineCompletions | undefined): void {
    if (!candidates) return;
    this.display.echo(this.prompt, this.reader.text);
    for (const row of formatCandidates(candidates, this.display.size.width)) this.display.printed.write(`${row}\n`);
  }

  interrupt(): void {
    this.typeahead = [];
    this.reader.endSearch();
    this.display.echo(this.prompt, `${this.reader.text}^C`);
    this.foreground.interrupt();
    this.pendingLines = [];
    this.reader.reset();
  }

  private suspend(): void {
    if (!this.isBusy) return;
    this.display.echo('', `${this.reader.text}^Z`);
    this.reader.reset();
    this.foreground.suspend();
  }

  private endOfInput(): void {
    const { reader } = this;
    if (reader.text !== '') reader.line = applyEditKey(reader.line, 'delete') ?? reader.line;
    else if (this.isBusy) this.foreground.endInput();
    else if (this.pendingLines.length > 0) this.interrupt();
    else {
      this.display.printed.write(this.prompt);
      this.options.shell.endOfInput((text) => this.print(text));
      this.display.beginRow();
      this.checkExited();
    }
  }

  private checkExited(): void {
    if (this.options.shell.hasExited) this.options.onExit();
  }

  private enter(): void {
    this.reader.endSearch();
    const lines = this.reader.entered().split('\n');
    // All pasted lines are echoed when the first one is entered.
    if (!this.foreground.isConcealed) this.display.echo(this.prompt, lines.join('\n'));
    // An empty last line only means that the text ended with a newline.
    if (lines.length > 1 && lines.at(-1) === '') lines.pop();
    if (this.isBusy) this.foreground.answer(lines);
    else {
      this.typeahead.push(...lines.map((text) => ({ text, isShown: true })));
      this.next();
    }
  }

  private next(): void {
    this.options.changed();
    const [first, ...rest] = this.typeahead;
    this.typeahead = rest;
    if (first && !first.isShown) this.display.echo(this.prompt, first.text);
    if (first) this.submit(first.text);
    else this.promptReader.resume();
  }

  /** Submits a line at the prompt and runs the command once it is complete. */
  private submit(line: string): void {
    const text = this.expanded(line);
    if (text === undefined) {
      this.next();
      return;
    }

    const whole = [...this.pendingLines, text].join('\n');
    const wantsMore = whole.trim() !== '' && this.options.shell.wantsMore(whole);
    this.pendingLines = wantsMore ? [...this.pendingLines, text] : [];
    if (!wantsMore && whole.trim() !== '') {
      this.execute(whole);
      return;
    }

    if (!wantsMore) this.options.shell.notices((more) => this.print(more));
    this.next();
  }

  /** Applies history expansion, such as `!!`, and echoes the result. Returns undefined if the line must not run. */
  private expanded(line: string): string | undefined {
    const found = this.options.shell.expand(line, this.pendingLines);
    if ('error' in found) {
      this.display.printed.write(`-bash: ${found.error}\n`);
      return undefined;
    }
    if (found.changed) this.display.printed.write(`${found.text}\n`);
    return found.onlyShown ? undefined : found.text;
  }

  private async execute(command: string): Promise<void> {
    // The key that submitted the line is counted only after its handler returns, so add it here.
    const keys = this.typedKeys + 1;
    this.typedKeys = -1;

    // Lines pasted at the prompt stay queued for the prompt instead of going to the command.
    const early = this.typeahead.filter(({ isShown }) => !isShown).map(({ text }) => text);
    this.typeahead = this.typeahead.filter(({ isShown }) => isShown);
    this.output = '';

    const { lines, begun } = await this.foreground.run(command, early);
    if (begun.text !== '') this.promptReader.line = startNewLine(this.promptReader.line, begun.text, begun.cursor);
    this.typeahead.push(...lines.map((text) => ({ text, isShown: false })));
    this.options.onCommand?.(command, keys, this.output);
    if (this.options.shell.hasExited && this.typeahead.splice(0).some(({ text }) => text.trim() !== ''))
      this.print('cka-lab: the remaining lines were not run, because the shell has exited.\n');
    this.next();
    this.checkExited();
  }

  private print(text: string): void {
    this.display.printed.isRestricted = this.options.shell.isUntrusted === true;
    this.display.printed.write(text);
    this.options.changed();
  }

  /** The rows of newer output below those that the user has scrolled to. */
  get rowsBelow(): number {
    return this.display.scrolled;
  }

  showNewest(): void {
    this.display.toNewest();
  }

  countRowsAbove(width: number, height: number): number {
    return this.display.countOverflow(width, height) - this.display.scrolled;
  }

  get width(): number {
    return this.display.size.width;
  }

  /** Sets the size that programs see. */
  resize(width: number, height: number): void {
    this.display.resize(width, height);
  }

  draw(width: number, height: number): TerminalFrame {
    const { reader, completion } = this;
    const before = reader.searchPrompt ?? this.prompt;
    if (this.foreground.isConcealed) return this.display.draw(width, height, '', 0);
    const text = before + reader.text;
    if (completion.question === undefined)
      return this.display.draw(width, height, text, before.length + reader.line.cursor);
    const textWithQuestion = `${text}\n${completion.question}`;
    return this.display.draw(width, height, textWithQuestion, textWithQuestion.length);
  }
}
