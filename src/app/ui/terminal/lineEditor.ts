// Line editing with the key bindings of bash (readline's emacs mode). Lines are immutable: each key produces a new
// value.

interface LineSnapshot {
  text: string;
  cursor: number;
}

export interface EditedLine extends LineSnapshot {
  /** The position that Ctrl-X Ctrl-X jumps to. Like `cursor`, it is an offset in UTF-16 code units. */
  mark: number;
  /** The kill ring, newest entry last. Ctrl-Y yanks the newest entry. */
  kills: readonly string[];
  /** The state before each change, for undo with Ctrl-_. */
  undo: readonly LineSnapshot[];
  /** The effect of the previous key, used to merge consecutive kills and consecutive insertions. */
  last: { lastEdit: 'insert' | 'kill' | 'yank'; from: number } | undefined;
}

export const emptyLine: EditedLine = { text: '', cursor: 0, mark: 0, kills: [], undo: [], last: undefined };

const longestUndo = 500;
const longestRing = 10;
/** Maximum number of consecutively typed characters in one undo step. */
const maxUndoGroupLength = 20;

/** Replaces the text as an undoable change. The cursor defaults to the end. */
export const replaceLineText = (line: EditedLine, text: string, cursor: number = text.length): EditedLine => ({
  ...line,
  text,
  cursor,
  last: undefined,
  undo: [...line.undo.slice(-longestUndo), { text: line.text, cursor: line.cursor }],
});

/** Starts a new line with an empty undo history, keeping the kill ring. */
export const startNewLine = (line: EditedLine, text = '', cursor: number = text.length): EditedLine => ({
  ...emptyLine,
  kills: line.kills,
  text,
  cursor,
});

export const insertText = (line: EditedLine, text: string): EditedLine =>
  replaceLineText(
    line,
    line.text.slice(0, line.cursor) + text + line.text.slice(line.cursor),
    line.cursor + text.length,
  );

/** Inserts typed characters, grouping consecutive ones into a single undo step. */
export function typeText(line: EditedLine, text: string): EditedLine {
  const { last, undo } = line;
  const room = last?.lastEdit === 'insert' ? maxUndoGroupLength - (line.cursor - last.from) : 0;
  const goesOn = room > 0;
  const piece = text.slice(0, goesOn ? room : maxUndoGroupLength);
  const longer = insertText(line, piece);
  const now: EditedLine = {
    ...longer,
    last: { lastEdit: 'insert', from: goesOn && last ? last.from : line.cursor },
    undo: goesOn ? undo : longer.undo,
  };
  return piece.length < text.length ? typeText(now, text.slice(piece.length)) : now;
}

export const moveCursor = (line: EditedLine, cursor: number): EditedLine => ({ ...line, cursor, last: undefined });

/** Deletes the text between two offsets. */
function eraseRange(line: EditedLine, from: number, to: number): EditedLine {
  // Undo restores the deleted text before the cursor.
  return from === to
    ? { ...line, last: undefined }
    : replaceLineText({ ...line, cursor: to }, line.text.slice(0, from) + line.text.slice(to), from);
}

/** Deletes the text between two offsets and saves it in the kill ring for Ctrl-Y. */
function killRange(line: EditedLine, from: number, to: number): EditedLine {
  const text = line.text.slice(from, to);
  const ring = line.kills;
  const before = line.last?.lastEdit === 'kill' ? ring.at(-1) : undefined;
  const gathered = before === undefined ? text : from < line.cursor ? text + before : before + text;
  const kills =
    text === '' ? ring : [...(before === undefined ? ring : ring.slice(0, -1)), gathered].slice(-longestRing);
  return { ...eraseRange(line, from, to), kills, last: { lastEdit: 'kill', from } };
}

/** The length of the pattern's match before (`back`) or after (`ahead`) the cursor. */
const back = ({ text, cursor }: EditedLine, pattern: RegExp): number =>
  pattern.exec(text.slice(0, cursor))?.[0].length ?? 0;
const ahead = ({ text, cursor }: EditedLine, pattern: RegExp): number =>
  pattern.exec(text.slice(cursor))?.[0].length ?? 0;

/** A character and its combining marks count as one cursor step. */
const charBack = /\P{M}?\p{M}*$/su;
const charAhead = /^.\p{M}*/su;
const wordBack = /[\p{L}\p{N}\p{M}]*[^\p{L}\p{N}]*$/u;
const wordAhead = /^[^\p{L}\p{N}]*[\p{L}\p{N}\p{M}]*/u;
const blankWordBack = /\S*\s*$/;

type Edit = (line: EditedLine) => EditedLine;

const to =
  (place: (line: EditedLine) => number): Edit =>
  (line) =>
    moveCursor(line, place(line));
const kill =
  (from: (line: EditedLine) => number, end: (line: EditedLine) => number): Edit =>
  (line) =>
    killRange(line, from(line), end(line));

const here = (line: EditedLine): number => line.cursor;
const begin = (): number => 0;
const end = (line: EditedLine): number => line.text.length;
const before =
  (pattern: RegExp) =>
  (line: EditedLine): number =>
    line.cursor - back(line, pattern);
const after =
  (pattern: RegExp) =>
  (line: EditedLine): number =>
    line.cursor + ahead(line, pattern);

/** Creates an edit that transforms the word at or after the cursor. */
const transformWord =
  (change: (word: string) => string): Edit =>
  (line) => {
    const stop = after(wordAhead)(line);
    return replaceLineText(
      line,
      line.text.slice(0, line.cursor) + change(line.text.slice(line.cursor, stop)) + line.text.slice(stop),
      stop,
    );
  };

const capitalized = (word: string): string =>
  word.toLowerCase().replace(/[\p{L}\p{N}]/u, (first) => first.toUpperCase());

const keys: Readonly<Record<string, Edit>> = {
  left: to(before(charBack)),
  right: to(after(charAhead)),
  home: to(begin),
  end: to(end),
  'alt-b': to(before(wordBack)),
  'alt-f': to(after(wordAhead)),
  'ctrl-x ctrl-x': (line) => ({ ...moveCursor(line, line.mark), mark: line.cursor }),
  'ctrl-space': (line) => ({ ...line, mark: line.cursor, last: undefined }),
  backspace: (line) => eraseRange(line, before(charBack)(line), line.cursor),
  delete: (line) => eraseRange(line, line.cursor, after(charAhead)(line)),
  'alt-\\': (line) => eraseRange(line, before(/[ \t]*$/)(line), after(/^[ \t]*/)(line)),
  'ctrl-w': kill(before(blankWordBack), here),
  'alt-backspace': kill(before(wordBack), here),
  'alt-d': kill(here, after(wordAhead)),
  'ctrl-u': kill(begin, here),
  'ctrl-k': kill(here, end),
  'ctrl-y': (line) => yank(line, line.kills.at(-1) ?? ''),
  'alt-y': yankPop,
  'ctrl-t': transposeChars,
  'alt-t': transposeWords,
  'alt-u': transformWord((word) => word.toUpperCase()),
  'alt-l': transformWord((word) => word.toLowerCase()),
  'alt-c': transformWord(capitalized),
  'alt-r': (line) => (line.undo[0] ? { ...line, ...line.undo[0], undo: [], last: undefined } : line),
  'ctrl-_': undoLastEdit,
};

// biome-ignore format: a table with one group on each line
const keyAliases: Readonly<Record<string, string>> = {
  'ctrl-a': 'home', 'ctrl-e': 'end', 'ctrl-b': 'left', 'ctrl-f': 'right', 'ctrl-d': 'delete', 'ctrl-h': 'backspace',
  'ctrl-left': 'alt-b', 'ctrl-right': 'alt-f', 'alt-left': 'alt-b', 'alt-right': 'alt-f',
  'alt-ctrl-h': 'alt-backspace', 'ctrl-delete': 'alt-d',
  'ctrl-x ctrl-u': 'ctrl-_', 'ctrl-x backspace': 'ctrl-u',
};

/** Returns undefined if the key is not an editing key. */
export function applyEditKey(line: EditedLine, key: string): EditedLine | undefined {
  return keys[keyAliases[key] ?? key]?.(line);
}

function yank(line: EditedLine, text: string): EditedLine {
  return { ...insertText(line, text), mark: line.cursor, last: { lastEdit: 'yank', from: line.cursor } };
}

/** Replaces the text that was just yanked with the previous kill ring entry (readline's yank-pop). */
function yankPop(line: EditedLine): EditedLine {
  const { last, kills } = line;
  if (last?.lastEdit !== 'yank') return line;
  const turned = [...kills.slice(-1), ...kills.slice(0, -1)];
  return yank({ ...eraseRange(line, last.from, line.cursor), kills: turned }, turned.at(-1) ?? '');
}

function transposeChars(line: EditedLine): EditedLine {
  const at = line.cursor === line.text.length ? line.cursor - 1 : line.cursor;
  if (at < 1) return line;
  const { text } = line;
  return replaceLineText(line, text.slice(0, at - 1) + text[at] + text[at - 1] + text.slice(at + 1), at + 1);
}

/** Swaps the word before the cursor with the word at or after it. */
function transposeWords(line: EditedLine): EditedLine {
  const stop = after(wordAhead)(line);
  const second = before(wordBack)({ ...line, cursor: stop });
  const first = before(wordBack)({ ...line, cursor: second });
  const [a, gap] = /^([\p{L}\p{N}\p{M}]+)(.*)$/su.exec(line.text.slice(first, second))?.slice(1) ?? [];
  const b = /^[\p{L}\p{N}\p{M}]+/u.exec(line.text.slice(second, stop))?.[0];
  if (!a || !b) return line;
  return replaceLineText(
    line,
    line.text.slice(0, first) + b + gap + a + line.text.slice(second + b.length),
    second + b.length,
  );
}

function undoLastEdit(line: EditedLine): EditedLine {
  const last = line.undo.at(-1);
  return last ? { ...line, ...last, undo: line.undo.slice(0, -1), last: undefined } : line;
}

/** Removes control characters other than newline and tab from pasted text. */
export const sanitizePaste = (text: string): string => text.replace(/[^\n\t\x20-\x7e\x80-\u{10ffff}]/gu, '');
