// State of the work screen: the assignment, its terminals, and the size and scroll position of the task pane.
import type { Action } from '../../frame/actions.ts';
import { renderRule } from '../../frame/rule.ts';
import type { TerminalTabs } from '../../terminal/tabs.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { extractTaskNames } from '../../text/markdown.ts';
import type { Theme } from '../../text/theme.ts';
import { stripStyles } from '../../text/width.ts';

/** A section below the task, such as a check result or a hint. */
export interface TaskNote {
  title: string;
  lines: readonly string[];
}

/** The work screen's interface to a lab, an exam task, a tutorial, or the sandbox. */
export interface Assignment {
  readonly title: string;
  /** The task in Markdown. Names in it can be inserted at the prompt. */
  readonly text: string;
  /** True if there is no task to solve. */
  readonly isFree?: boolean;
  /** The first line of the task in a full-screen editor, where the header is not visible. */
  readonly heading?: string;
  /** Renders the full text for the given width. */
  lines(width: number, theme: Theme): readonly string[];
  /** Renders links that follow the text. They are the first part to be hidden. */
  links?(width: number, theme: Theme): readonly string[];
  /** Renders the notes, the most recent first. */
  notes?(width: number, theme: Theme): readonly TaskNote[];
  /** Shortens or omits the links of a text that includes them. Used when the pane is too short. */
  compactLines?(width: number, height: number, theme: Theme): readonly string[];
  /** Replaces the text in the side-by-side layout, provided that the text fits and the pane is wide enough. */
  panel?(width: number, height: number, theme: Theme): readonly string[];
  /** Text for the right end of the header. */
  clock?(theme: Theme): string;
  /** The work screen adds its own actions, which use the letters `a`, `i`, `o`, `t`, `w` and the digits. */
  actions(): readonly Action[];
  /** The keys of the messages that the help page shows below the shortcuts. */
  readonly about: readonly string[];
}

/** Minimum, maximum and step of the task pane's share of the window, in percent. */
const [narrowest, widest, step] = [15, 80, 5];

export class WorkScreenState {
  /** Undefined until the user resizes the task pane. */
  share: number | undefined;
  /** The task pane's share of the window in the last frame, in percent. */
  shownShare = 0;
  /** What takes precedence over the terminal's output until the user enters the next command. */
  expanded: 'all' | 'notes' | undefined;
  /** Whether the task pane is smaller than it could be, because the terminal or the notes need the rows. */
  isCrowded = false;
  /** Whether the last frame showed the whole text, although perhaps not all of its links. */
  isTextVisible = false;
  /** The first visible line. Undefined until the text is scrolled. */
  private scrolled: number | undefined;
  private first = 0;
  private height = 1;
  /** Zero-based index of the name that was inserted last. */
  private insertedIndex: number | undefined;
  private isNameWanted = false;
  private wanted: { find(lines: readonly string[]): number; isAtTop: boolean } | undefined;

  constructor(
    public assignment: Assignment,
    readonly tabs: TerminalTabs,
  ) {}

  /** The terminal of the selected tab. */
  get terminal(): Terminal {
    return this.tabs.current;
  }

  /** Returns the lines of the text and its links. */
  textLines(width: number, theme: Theme): string[] {
    return [...this.assignment.lines(width, theme), ...(this.assignment.links?.(width, theme) ?? [])];
  }

  /** Returns the lines of the notes, each note below a rule with its title. */
  noteLines(width: number, theme: Theme): string[] {
    const notes = this.assignment.notes?.(width, theme) ?? [];
    return notes.flatMap(({ title, lines }) => [renderRule(theme, width, title), ...lines]);
  }

  /** Returns the lines of the text that are in the viewport. */
  visibleText(width: number, height: number, theme: Theme): readonly string[] {
    const render = (style: Theme): readonly string[] => {
      const all = this.textLines(width, style);
      if (all.length <= height || this.scrolled !== undefined) return all;
      return this.assignment.compactLines?.(width, height, style) ?? this.assignment.lines(width, style);
    };
    const plain = render(theme);
    const { name } = this;
    const lines = name === undefined ? plain : render({ ...theme, marked: name });
    this.height = height;
    this.isTextVisible = lines.length <= height;
    if (this.isNameWanted) this.show(lines.findIndex((line, index) => line !== plain[index]));
    this.isNameWanted = false;
    if (this.wanted) this.scrollTo(this.wanted.find(lines), this.wanted.isAtTop);
    this.wanted = undefined;
    // When the terminal takes rows from the task, the context is hidden before the requirements are.
    const requirements = (): number => plain.findIndex((line) => stripStyles(line) === 'Task');
    const start = this.scrolled ?? (this.isCrowded ? requirements() : 0);
    this.first = Math.max(0, Math.min(lines.length - height, start));
    return lines.slice(this.first, this.first + height);
  }

  private get name(): string | undefined {
    return this.insertedIndex === undefined ? undefined : extractTaskNames(this.assignment.text)[this.insertedIndex];
  }

  /** Inserts the next or previous name from the task at the prompt and highlights it in the text. */
  insertName(step: -1 | 1): string | undefined {
    const { length } = extractTaskNames(this.assignment.text);
    if (length === 0) return undefined;
    this.insertedIndex = ((this.insertedIndex ?? (step > 0 ? -1 : length)) + step + length) % length;
    this.isNameWanted = true;
    const name = this.name as string;
    this.terminal.insertWord(name);
    return name;
  }

  private show(line: number): void {
    if (line < 0) return;
    if (line < this.first) this.scrolled = line;
    else if (line >= this.first + this.height) this.scrolled = line - this.height + 1;
  }

  get firstVisibleLine(): number {
    return this.first;
  }

  /** In the next frame, scrolls to the line that `find` returns, which is -1 if there is none. */
  reveal(find: (lines: readonly string[]) => number, isAtTop = false): void {
    this.wanted = { find, isAtTop };
  }

  /** Unless the line goes to the top, it is centered, so that the text that explains it is visible too. */
  private scrollTo(line: number, isAtTop: boolean): void {
    if (line >= 0) this.scrolled = Math.max(0, isAtTop ? line : line - Math.min(4, Math.floor(this.height / 2)));
  }

  scroll(by: number): void {
    this.first = Math.max(0, this.first + by);
    this.scrolled = this.first;
  }

  scrollPage(direction: -1 | 1): void {
    this.scroll(direction * Math.max(1, this.height - 1));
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
