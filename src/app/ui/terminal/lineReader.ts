// Reads input at a prompt as readline does: line editing, history navigation and incremental search.
import type { KeyPress } from '../tty/keyboard.ts';
import { HistoryNavigator } from './history.ts';
import {
  applyEditKey,
  type EditedLine,
  emptyLine,
  insertText,
  moveCursor,
  startNewLine,
  typeText,
} from './lineEditor.ts';
import { IncrementalSearch } from './search.ts';

/** Prefix keys, which wait for a second key. */
const prefixes = new Set(['ctrl-x', 'ctrl-v', 'ctrl-q', 'ctrl-]', 'alt-ctrl-]']);

function findCharacter(text: string, char: string, cursor: number, direction: number): number {
  if (char === '') return -1;
  if (direction > 0) return text.indexOf(char, cursor + 1);
  return cursor === 0 ? -1 : text.lastIndexOf(char, cursor - 1);
}

export class PromptLineReader {
  line: EditedLine = emptyLine;
  private readonly history: HistoryNavigator;
  private search: IncrementalSearch | undefined;
  /** The previous search string, for Ctrl-R Ctrl-R. */
  private searched = '';
  private prefix: string | undefined;
  private isAfterEscape = false;
  /** How far back in the history Alt-. has gone, and the line before it inserted a word. */
  private lastWords: { back: number; before: EditedLine } | undefined;
  /** The line before and after the last `putWord`. */
  private put: { before: EditedLine; after: EditedLine } | undefined;
  /** Index of the history entry to load at the next prompt, after Ctrl-O. */
  private following: number | undefined;

  constructor(private readonly lines: () => readonly string[]) {
    this.history = new HistoryNavigator(lines);
  }

  get text(): string {
    return this.line.text;
  }

  /** The text that replaces the prompt during a search. */
  get searchPrompt(): string | undefined {
    return this.search?.prompt;
  }

  /** Returns the typed text and starts a new line. */
  entered(): string {
    const { text } = this.line;
    this.prefix = undefined;
    this.reset();
    return text;
  }

  /** Discards the line, as Ctrl-C does. */
  reset(): void {
    this.endSearch();
    this.isAfterEscape = false;
    this.history.reset();
    this.line = startNewLine(this.line);
  }

  /** Called when the prompt is shown again. */
  resume(): void {
    const next = this.following;
    this.following = undefined;
    if (next !== undefined) this.goTo(next);
  }

  /** Ctrl-O: loads the following history entry after this line has been entered. */
  follow(): void {
    this.following = this.history.index + 1;
  }

  /** Loads a history entry, if it exists. */
  private goTo(index: number): void {
    const line = this.lines()[index];
    if (line === undefined) return;
    this.history.goTo(index, '');
    this.line = startNewLine(this.line, line);
  }

  /** Inserts a word at the cursor. It replaces the previously inserted word if the line has not changed since. */
  insertWord(word: string): void {
    this.endSearch();
    this.prefix = undefined;
    const before = this.put?.after === this.line ? this.put.before : this.line;
    this.line = insertText(before, word);
    this.put = { before, after: this.line };
  }

  /** Whether a prefix key is waiting for its second key. */
  get wantsKey(): boolean {
    return this.prefix !== undefined;
  }

  get prefixed(): string | undefined {
    return this.prefix;
  }

  /** Returns false if the key is not bound. The terminal handles the keys that submit a line. */
  press(key: KeyPress): boolean {
    if (this.search) return this.searchWith(key);
    const { prefix } = this;
    this.prefix = undefined;
    if (prefix) return this.completeKey(prefix, key);

    const { isAfterEscape } = this;
    this.isAfterEscape = key.name === 'escape';
    if (this.isAfterEscape) return false;
    if (isAfterEscape && this.pressWithAlt(key)) return true;
    if (prefixes.has(key.name)) {
      this.prefix = key.name;
      return true;
    }

    const again = this.lastWords;
    this.lastWords = undefined;
    if (key.name === 'text') this.line = typeText(this.line, key.text);
    else if (key.name === 'paste') this.line = insertText(this.line, key.text);
    else if (key.name === 'alt-.' || key.name === 'alt-_') this.insertLastWord(again);
    else if (this.keys[key.name]) this.keys[key.name]?.();
    else return this.edit(key.name);

    return true;
  }

  private readonly keys: Readonly<Record<string, () => void>> = {
    up: () => this.moveInHistory(-1),
    down: () => this.moveInHistory(1),
    'ctrl-p': () => this.moveInHistory(-1),
    'ctrl-n': () => this.moveInHistory(1),
    'alt-<': () => this.moveInHistory(Number.NEGATIVE_INFINITY),
    'alt->': () => this.moveInHistory(Number.POSITIVE_INFINITY),
    'ctrl-r': () => this.beginSearch(-1),
    'ctrl-s': () => this.beginSearch(1),
    'ctrl-g': () => {},
  };

  /** Esc before a key stands for Alt. Esc also closes panels, so it never takes the first letter of a command. */
  private pressWithAlt({ name, text }: KeyPress): boolean {
    const [first = '', ...rest] = name === 'text' ? text : [name];
    if ((this.text === '' && /^[a-z]/i.test(first)) || !this.press({ name: `alt-${first}`, text: '' })) return false;
    return rest.length === 0 || this.press({ name: 'text', text: rest.join('') });
  }

  private edit(name: string): boolean {
    const line = applyEditKey(this.line, name);
    if (line) this.line = line;
    return line !== undefined;
  }

  private completeKey(prefix: string, key: KeyPress): boolean {
    if (prefix === 'ctrl-x') return this.edit(`ctrl-x ${key.name}`);
    const [char = controlCharOf(key), ...rest] = key.text;
    if (prefix.endsWith(']')) this.find(char, prefix === 'ctrl-]' ? 1 : -1);
    else this.line = typeText(this.line, char);
    return rest.length === 0 || this.press({ name: 'text', text: rest.join('') });
  }

  /** Ctrl-] followed by a character: moves the cursor to that character. */
  private find(char: string, direction: -1 | 1): void {
    const { text, cursor } = this.line;
    const at = findCharacter(text, char, cursor, direction);
    if (at >= 0) this.line = moveCursor(this.line, at);
  }

  private moveInHistory(step: number): void {
    const text = this.history.move(step, this.line.text);
    if (text !== undefined) this.line = startNewLine(this.line, text);
  }

  /** Each repeated press takes the last word of the next older history entry. */
  private insertLastWord(again: PromptLineReader['lastWords']): void {
    const before = again?.before ?? this.line;
    const back = (again?.back ?? 0) + 1;
    const word = this.history.lastWord(back);
    this.lastWords = word === undefined ? again : { back, before };
    if (word !== undefined) this.line = { ...insertText(before, word), last: undefined };
  }

  private beginSearch(direction: -1 | 1): void {
    this.search = new IncrementalSearch(this.history, direction, this.line.text, this.line.cursor, this.searched);
  }

  /** A key that is not a search key ends the search and then applies to the matched line. */
  private searchWith(key: KeyPress): boolean {
    const search = this.search as IncrementalSearch;
    if (key.name === 'ctrl-g') {
      this.line = startNewLine(this.line, search.typed, search.typedAt);
      this.search = undefined;
      return true;
    }
    if (search.handleKey(key)) {
      const { line, at } = search.position;
      this.line = startNewLine(this.line, line, at);
      return true;
    }
    this.endSearch();
    return key.name === 'escape' || this.press(key);
  }

  /** Ends the search and keeps the matched line. */
  endSearch(): void {
    const { search } = this;
    this.search = undefined;
    if (!search) return;
    this.searched = search.text || this.searched;
    if (search.position.index !== this.history.index) this.history.goTo(search.position.index, search.typed);
  }
}

/** Returns the control character that a key sends. */
function controlCharOf({ name }: KeyPress): string {
  const named: Readonly<Record<string, string>> = { tab: '\t', escape: '\x1b', enter: '\r', backspace: '\x7f' };
  return named[name] ?? (/^ctrl-[a-z]$/.test(name) ? String.fromCharCode(name.charCodeAt(5) - 96) : '');
}
