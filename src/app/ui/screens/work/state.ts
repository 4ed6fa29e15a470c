// State of the work screen: the assignment, its terminals, and the size and scroll position of the task pane.
import type { Lab } from '#practice/session/labs/index.ts';
import type { ShellOptions } from '../../appDeps.ts';
import type { App, DocsTarget, KeptPage, ScreenName } from '../../context.ts';
import type { Action } from '../../frame/actions.ts';
import { bodyHeight } from '../../frame/screen.tsx';
import { TerminalTabs } from '../../terminal/tabs.ts';
import { Terminal, type TerminalOptions } from '../../terminal/terminal.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import { type TextStyle, wrapText } from '../../text/textStyle.ts';
import type { Theme } from '../../text/theme.ts';
import { stripStyles } from '../../text/width.ts';
import { cutAtSentence } from '../../text/wrap.ts';
import { createLabCommandHandler, type LabCommands } from '../lab/commands.ts';
import { renderNotes, type TaskNote } from './fit.ts';
import { minTerminalRows, minWideColumns, wideTaskWidth } from './layout.ts';

/** The work screen's interface to a lab, an exam task, a tutorial, or the sandbox. */
export interface Assignment extends Pick<ShellOptions, 'follow'>, Pick<TerminalOptions, 'onCommand'> {
  readonly title: string;
  /** The task in Markdown. Names in it can be inserted at the prompt. */
  readonly text: string;
  /** Selects the pages at which the documentation opens. */
  readonly lab?: Pick<Lab, 'pages' | 'competency' | 'skills'>;
  /** A test has no help: `why` is not offered, and the user must find the right page. */
  readonly isTest?: boolean;
  /** True if there is no task to solve. */
  readonly isFree?: boolean;
  /** The first line of the task in a full-screen editor, where the header is not visible. Defaults to the title. */
  readonly heading?: string;
  /** Renders the full text. */
  lines(style: TextStyle): readonly string[];
  /** Renders links that follow the text. They are the first part to be hidden. */
  links?(style: TextStyle): readonly string[];
  /** Renders the notes, the most recent first. */
  notes?(style: TextStyle): readonly TaskNote[];
  /** Shortens or omits the links of a text that includes them. Used when the pane is too short. */
  compactLines?(style: TextStyle, height: number): readonly string[];
  /** Shows the components below the text in the side-by-side layout, if the text fits and the pane is wide enough. */
  readonly showsComponents?: boolean;
  /** A sentence above the footer, such as the next item of the day. */
  readonly status?: string;
  /** Text for the right end of the header. */
  readonly clock?: string;
  /** The work screen adds its own actions, which use the letters `a`, `i`, `o`, `t`, `w`, `y` and the digits. */
  actions(): readonly Action[];
  /** Returns the subcommands of `cka-lab` at the prompt. Without it, the program does not exist. */
  commands?(): LabCommands;
  /** The keys of the messages that the help page shows below the shortcuts. */
  readonly about: readonly string[];
}

/** The part of the text that is in the viewport. */
interface TaskTextLayout {
  lines: readonly string[];
  first: number;
  height: number;
  /** The scroll position after a name or a line has been revealed. */
  scrolled: number | undefined;
  /** Whether the whole text is visible, although perhaps not all of its links. */
  isComplete: boolean;
}

/** Minimum, maximum and step of the task pane's share of the window, in percent. */
const [narrowest, widest, step] = [15, 80, 5];

/** Returns the line of the heading `Task`, or in a pane of few rows, the first line after it. */
function findRequirements(lines: readonly string[], height: number): number {
  const heading = lines.findIndex((line) => stripStyles(line) === 'Task');
  return heading >= 0 && height < 8 ? lines.findIndex((line, index) => index > heading && line !== '') : heading;
}

function openTerminals(app: App, assignment: Assignment, exitTo: ScreenName): TerminalTabs {
  const commands = assignment.commands?.();
  const shells = app.deps.openTabs({
    follow: assignment.follow?.bind(assignment),
    labCommand: commands && createLabCommandHandler(app, commands),
  });
  const tabs = new TerminalTabs((tab) => {
    const { shell, discard } = shells.open();
    if (tab.isFirst) app.workShell = shell;
    const onExit = (): void => {
      if (!tab.close()) {
        app.closeWork();
        app.navigate(exitTo);
        app.terminalLeft();
        app.showMessage(app.translate('work.exited'));
      }
      app.changed();
    };
    const terminal = new Terminal({
      shell,
      changed: app.changed,
      handOver: (work) => tab.whenSelected().then(() => app.handOver(work)),
      edit: (name, text) => tab.whenSelected().then(() => app.edit(name, text)),
      onExit,
      onCommand: (line, keys, output) => assignment.onCommand?.(line, keys, output),
    });
    return { terminal, discard };
  });
  while (shells.hasUnopened() && tabs.canOpen) tabs.open();
  tabs.select(0);
  return tabs;
}

/** Outlives the screen's components, as the terminals do, and commands at the prompt change it. */
export class WorkScreenState implements DocsTarget {
  /** The documentation page that replaces the task in the side-by-side layout. */
  keptPage: KeptPage | undefined;
  /** Undefined until the user resizes the task pane. */
  share: number | undefined;
  /** The task pane's share of the window in the last frame, in percent. */
  private shownShare = 0;
  /** What takes precedence over the terminal's output until the user enters the next command. */
  expanded: 'all' | 'notes' | undefined;
  /** The first visible line. Undefined until the text is scrolled. */
  private scrolled: number | undefined;
  /** The first line that the last frame showed. */
  first = 0;
  private height = 1;
  /** Zero-based index of the name that was inserted last. */
  private insertedIndex: number | undefined;
  private isNameWanted = false;
  private wanted: { find(lines: readonly string[]): number; isAtTop: boolean } | undefined;

  readonly tabs: TerminalTabs;

  /** Opens the terminals. The app navigates to `exitTo` when the user exits the last shell. */
  constructor(
    private readonly app: App,
    readonly assignment: Assignment,
    exitTo: ScreenName,
  ) {
    this.tabs = openTerminals(app, assignment, exitTo);
  }

  /** The terminal of the selected tab. */
  get terminal(): Terminal {
    return this.tabs.current;
  }

  keepPage(page: KeptPage): void {
    this.keptPage = page;
  }

  get isWide(): boolean {
    return this.app.size.columns >= minWideColumns;
  }

  /** The width of the task pane. */
  get width(): number {
    const { columns } = this.app.size;
    return this.isWide ? wideTaskWidth(columns, this.share) : columns - 2;
  }

  get statusLines(): string[] {
    const { status } = this.assignment;
    return status ? wrapText(status, this.app.size.columns - 2) : [];
  }

  /** The rows for the task pane, the tab bar and the terminal. */
  get rows(): number {
    return bodyHeight(this.app.size) - this.statusLines.length;
  }

  /** Returns the lines of the text and its links. */
  textLines(style: TextStyle): string[] {
    return [...this.assignment.lines(style), ...(this.assignment.links?.(style) ?? [])];
  }

  /** Returns the lines of the text, its links and its notes. */
  allLines(style = this.app.textStyle(this.width)): string[] {
    return [...this.textLines(style), ...renderNotes(this.assignment.notes?.(style) ?? [], style)];
  }

  /** Shows the whole task with its notes: in the task pane if they fit, and otherwise as a page. */
  showWholeTask(): void {
    const { app } = this;
    this.keptPage = undefined;
    if (this.allLines().length <= this.rows - (this.isWide ? 0 : 1 + minTerminalRows)) this.expanded = 'all';
    else
      app.read({
        title: this.assignment.title,
        lines: (width) => this.allLines(app.textStyle(width)),
        actions: () => [{ name: 'back', keys: ['ctrl-t'], run: () => app.closePage() }],
      });
  }

  /** `cka-lab task` shows the task on the screen, and prints it only if the output is redirected. */
  readonly taskCommand: LabCommands['task'] = (isTerminal) => {
    if (isTerminal) this.showWholeTask();
    const text = stripStyles(this.assignment.lines(this.app.textStyle(80)).join('\n'));
    return { status: 0, stdout: isTerminal ? '' : `${text}\n` };
  };

  /** If the pane `isCrowded`, the context is hidden before the requirements are. */
  layOutText(height: number, isCrowded: boolean): TaskTextLayout {
    const { theme } = this.app;
    const render = (marking: Theme): readonly string[] => {
      const style = this.app.textStyle(this.width, marking);
      const all = this.textLines(style);
      if (all.length <= height || this.scrolled !== undefined) return all;
      return this.assignment.compactLines?.(style, height) ?? this.assignment.lines(style);
    };
    const plain = render(theme);
    const { name } = this;
    const lines = name === undefined ? plain : render({ ...theme, marked: name });
    const named = this.isNameWanted ? lines.findIndex((line, index) => line !== plain[index]) : -1;
    const scrolled = this.findScrollPosition(named, this.wanted?.find(lines) ?? -1, height);
    const start = scrolled ?? (isCrowded ? findRequirements(plain, height) : 0);
    let first = Math.max(0, Math.min(lines.length - height, start));
    // Spare rows show the context from the start of a paragraph.
    while (scrolled === undefined && first > 0 && first < start && lines[first - 1] !== '') first++;
    const whole = lines.slice(first, first + height);
    const cut = scrolled ? whole : cutAtSentence(lines.slice(first), height);
    const hidesName = whole.some((line, index) => line !== plain[first + index] && line !== cut[index]);
    const shown = hidesName ? whole : cut;
    return { lines: shown, first, height: shown.length, scrolled, isComplete: lines.length <= height };
  }

  /** `named` is the line of the inserted name, and `revealed` the line that `reveal` asked for. Each may be -1. */
  private findScrollPosition(named: number, revealed: number, height: number): number | undefined {
    // Unless the line goes to the top, it is centered, so that the text that explains it is visible too.
    if (revealed >= 0) return Math.max(0, revealed - (this.wanted?.isAtTop ? 0 : Math.min(4, Math.floor(height / 2))));
    if (named >= 0 && named < this.first) return named;
    return named >= this.first + height ? named - height + 1 : this.scrolled;
  }

  /** Called after each frame, so that scrolling and resizing continue from what the user sees. */
  recordLayout({ first, height, scrolled }: TaskTextLayout, share: number): void {
    this.first = first;
    this.height = height;
    this.scrolled = scrolled;
    this.shownShare = share;
    this.isNameWanted = false;
    this.wanted = undefined;
  }

  private get name(): string | undefined {
    return this.insertedIndex === undefined ? undefined : extractTaskNames(this.assignment.text)[this.insertedIndex];
  }

  /** Inserts the next or previous name of the task at the prompt and copies it, like clicking it in the real exam. */
  insertName(step: -1 | 1): void {
    const { length } = extractTaskNames(this.assignment.text);
    if (length === 0) return;
    this.insertedIndex = ((this.insertedIndex ?? (step > 0 ? -1 : length)) + step + length) % length;
    this.isNameWanted = true;
    const { name = '' } = this;
    this.terminal.insertWord(name);
    this.app.copy(name);
  }

  /** In the next frame, scrolls to the line that `find` returns, which is -1 if there is none. */
  reveal(find: (lines: readonly string[]) => number, isAtTop = false): void {
    this.wanted = { find, isAtTop };
  }

  scroll(by: number): void {
    this.first = Math.max(0, this.first + by);
    this.scrolled = this.first;
  }

  scrollKeptPage(page: KeptPage, by: number): void {
    page.first = Math.max(0, Math.min(page.lines(this.width).length - this.rows + 1, page.first + by));
  }

  scrollPage(direction: -1 | 1): void {
    if (this.isWide && this.keptPage) this.scrollKeptPage(this.keptPage, direction * (this.rows - 2));
    else this.scroll(direction * Math.max(1, this.height - 1));
  }

  /** Scrolls to the end, to reveal newly added text. */
  showEnd(): void {
    this.scrolled = Number.POSITIVE_INFINITY;
  }

  /** Enlarges or shrinks the task pane. */
  widen(direction: -1 | 1): void {
    const share = this.share ?? Math.round(this.shownShare / step) * step;
    this.share = Math.max(narrowest, Math.min(widest, share + direction * step));
  }
}
