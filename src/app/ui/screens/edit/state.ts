// The built-in editor for computers with no editor installed: its text, cursor and key bindings.
import type { EditorReference } from '../../../system/terminalWindow.ts';
import type { Action } from '../../frame/actions.ts';
import type { KeyPress } from '../../tty/keyboard.ts';

interface UndoState {
  lines: readonly string[];
  x: number;
  y: number;
}

const maxUndoSteps = 200;

export class EditState {
  reference: EditorReference | undefined;
  /** The editor that the user requested, which is not installed. */
  requested: string | undefined;
  lines: readonly string[];
  x = 0;
  y = 0;
  /** The lines that PgUp and PgDn move by. */
  pageHeight = 1;
  isChanged = false;
  /** True while prompting to save unsaved changes before exiting. */
  isConfirming = false;
  private saved: string | undefined;
  private cutLines: string[] = [];
  private cutLast = false;
  private readonly earlier: UndoState[] = [];

  constructor(
    readonly name: string,
    text: string,
    private readonly done: (text: string | undefined) => void,
  ) {
    this.lines = text.replace(/\n$/, '').split('\n');
  }

  get line(): string {
    return this.lines[this.y] ?? '';
  }

  /** The text as it would be written to the file. */
  get text(): string {
    return this.lines.length === 1 && this.line === '' ? '' : `${this.lines.join('\n')}\n`;
  }

  /** The actions that change the text. They run through `press`, which accumulates consecutive cuts. */
  editingActions(): Action[] {
    const press = (name: string) => () => this.press({ name, text: '' });
    return [
      { name: 'editor.cut', keys: ['ctrl-k', 'alt-k'], isShortcut: true, priority: 5, run: press('ctrl-k') },
      { name: 'editor.paste', keys: ['ctrl-u'], isShortcut: true, priority: 5, run: press('ctrl-u') },
      { name: 'editor.undo', keys: ['ctrl-z'], isShortcut: true, priority: 4, run: press('ctrl-z') },
      { name: 'editor.move', keyLabel: 'Home End, PgUp PgDn, Ctrl-Home Ctrl-End' },
    ];
  }

  actions(): Action[] {
    return [
      { name: 'editor.save', keys: ['ctrl-s'], priority: 9, run: () => this.save() },
      { name: 'editor.exit', keys: ['ctrl-x', 'ctrl-c'], priority: 9, run: () => this.leave() },
      ...this.editingActions(),
    ];
  }

  press(key: KeyPress): void {
    const wasCut = this.cutLast;
    this.cutLast = false;
    if (this.isConfirming) this.answer(key);
    else if (key.name === 'text') this.insert(key.text);
    else if (key.name === 'paste') this.insert(key.text.replaceAll('\t', '  '));
    else if (key.name === 'ctrl-k') this.cut(wasCut);
    else this.keys[key.name]?.();
  }

  private readonly keys: Readonly<Record<string, () => void>> = {
    up: () => this.to(this.y - 1, this.x),
    down: () => this.to(this.y + 1, this.x),
    left: () =>
      this.x > 0 ? this.to(this.y, this.x - 1) : this.y > 0 && this.to(this.y - 1, Number.POSITIVE_INFINITY),
    right: () =>
      this.x < this.line.length
        ? this.to(this.y, this.x + 1)
        : this.y < this.lines.length - 1 && this.to(this.y + 1, 0),
    home: () => this.to(this.y, 0),
    end: () => this.to(this.y, Number.POSITIVE_INFINITY),
    'ctrl-a': () => this.to(this.y, 0),
    'ctrl-e': () => this.to(this.y, Number.POSITIVE_INFINITY),
    'ctrl-home': () => this.to(0, 0),
    'ctrl-end': () => this.to(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY),
    pageup: () => this.to(this.y - this.pageHeight, this.x),
    pagedown: () => this.to(this.y + this.pageHeight, this.x),
    // A paste without brackets arrives as keys, so a new line must not repeat the indentation.
    enter: () => this.insert('\n'),
    tab: () => this.insert('  '),
    backspace: () => this.erase(-1),
    'ctrl-h': () => this.erase(-1),
    delete: () => this.erase(1),
    'ctrl-d': () => this.erase(1),
    'ctrl-u': () => this.insert(this.cutLines.map((line) => `${line}\n`).join('')),
    'ctrl-z': () => this.undo(),
    'ctrl-_': () => this.undo(),
    'ctrl-o': () => this.save(),
  };

  private to(y: number, x: number): void {
    this.y = Math.max(0, Math.min(this.lines.length - 1, y));
    this.x = Math.max(0, Math.min(this.line.length, x));
  }

  private change(lines: readonly string[], y: number, x: number): void {
    this.earlier.push({ lines: this.lines, x: this.x, y: this.y });
    if (this.earlier.length > maxUndoSteps) this.earlier.shift();
    this.lines = lines.length > 0 ? lines : [''];
    this.isChanged = true;
    this.to(y, x);
  }

  private insert(text: string): void {
    const pieces = text.split('\n');
    const before = this.line.slice(0, this.x);
    const after = this.line.slice(this.x);
    const last = pieces.at(-1) as string;
    pieces[0] = before + pieces[0];

    const x = pieces.length === 1 ? this.x + text.length : last.length;
    pieces[pieces.length - 1] += after;
    this.change(
      [...this.lines.slice(0, this.y), ...pieces, ...this.lines.slice(this.y + 1)],
      this.y + pieces.length - 1,
      x,
    );
  }

  /** Deletes the character before or after the cursor. At a line boundary, joins the lines. */
  private erase(step: -1 | 1): void {
    const from = step < 0 ? this.x - 1 : this.x;
    const { lines, y, line } = this;
    const upper = step < 0 ? y - 1 : y;
    const above = lines[upper];
    const below = lines[upper + 1];
    if (from >= 0 && from < line.length)
      this.change(lines.with(y, line.slice(0, from) + line.slice(from + 1)), y, from);
    else if (above !== undefined && below !== undefined)
      this.change([...lines.slice(0, upper), above + below, ...lines.slice(upper + 2)], upper, above.length);
  }

  /** Cuts the current line. Consecutive cuts are accumulated. */
  private cut(more: boolean): void {
    this.cutLines = [...(more ? this.cutLines : []), this.line];
    this.cutLast = true;
    this.change([...this.lines.slice(0, this.y), ...this.lines.slice(this.y + 1)], this.y, 0);
  }

  private undo(): void {
    const last = this.earlier.pop();
    if (last) Object.assign(this, last, { isChanged: true });
  }

  private save(): void {
    this.saved = this.text;
    this.isChanged = false;
  }

  private leave(): void {
    if (this.isChanged) this.isConfirming = true;
    else this.done(this.saved);
  }

  private answer({ name, text }: KeyPress): void {
    this.isConfirming = false;
    if (text.toLowerCase() === 'y') this.save();
    if (['y', 'n'].includes(text.toLowerCase())) this.done(this.saved);
    else if (!['escape', 'ctrl-c'].includes(name)) this.isConfirming = true;
  }

  /** Closes the editor externally. Unsaved changes are lost. */
  drop(): void {
    this.done(this.saved);
  }
}
