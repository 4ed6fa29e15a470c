// Turns expanded word segments into fields: IFS splitting and pathname expansion.
import { ExpansionError } from './flow.ts';
import { expandPaths, hasPattern, quotePattern } from './patterns.ts';
import type { Shell } from './types.ts';

/**
 * A segment of an expanded word. `split` means that it is subject to field splitting; `fields` holds multiple words, as
 * from `"$@"`.
 */
export interface WordSegment {
  text: string;
  quoted: boolean;
  split?: boolean;
  fields?: readonly string[];
}

export interface ShellField {
  text: string;
  pattern: string;
  /** Part of the field was quoted, so it is kept even if empty. */
  quoted: boolean;
}

export function splitFields(shell: Shell, pieces: readonly WordSegment[]): ShellField[] {
  const cut = pieces.some((piece) => piece.split) ? buildIfsPattern(shell.separator) : undefined;
  const fields: ShellField[] = [];
  let current: ShellField | undefined;
  const add = (text: string, isQuoted: boolean): void => {
    current ??= { text: '', pattern: '', quoted: false };
    current.text += text;
    current.pattern += isQuoted ? quotePattern(text) : text;
    current.quoted ||= isQuoted;
  };
  const end = (): void => {
    if (current) fields.push(current);
    current = undefined;
  };
  const addSplit = (text: string): void => {
    for (const { word, first } of splitAtIfs(text, cut)) {
      if (!first) end();
      if (word !== undefined) add(word, false);
    }
  };
  for (const piece of pieces) {
    if (piece.fields) {
      piece.fields.forEach((field, i) => {
        if (i > 0) end();
        if (piece.split) addSplit(field);
        else add(field, true);
      });
    } else if (piece.split) addSplit(piece.text);
    else if (piece.text !== '' || piece.quoted) add(piece.text, piece.quoted);
  }

  end();
  return fields;
}

/**
 * The pattern that separates fields. A run of IFS whitespace counts once and is ignored at the ends; every other IFS
 * character is a delimiter. Undefined if IFS is empty.
 */
function buildIfsPattern(separator: string): RegExp | undefined {
  if (separator === '') return undefined;
  const [white, hard] = [/\s/g, /\S/g].map((kind) =>
    (separator.match(kind) ?? []).join('').replace(/[\\\]^-]/g, '\\$&'),
  );
  const blank = white ? `[${white}]*` : '';
  return new RegExp(hard ? `${blank}[${hard}]${blank}${white ? `|[${white}]+` : ''}` : `[${white}]+`, 'g');
}

function* splitAtIfs(text: string, cut: RegExp | undefined): Generator<{ word: string | undefined; first: boolean }> {
  if (text === '') return;
  if (!cut) {
    yield { word: text, first: true };
    return;
  }
  const pieces = text.split(cut);
  for (const [i, piece] of pieces.entries()) {
    const last = i === pieces.length - 1;
    if (last && piece === '' && i > 0) {
      yield { word: undefined, first: false };
      return;
    }
    yield { word: piece === '' && i === 0 ? undefined : piece, first: i === 0 };
  }
}

export function expandFieldGlob(shell: Shell, { text, pattern, quoted: isQuoted }: ShellField): string[] {
  if (text === '' && !isQuoted) return [];
  if (shell.options.has('noglob') || !hasPattern(pattern)) return [text];
  const { options } = shell;
  const found = expandPaths(pattern, shell.cwd, shell.machine.files, {
    hidden: options.has('dotglob'),
    deep: options.has('globstar'),
    ignoreCase: options.has('nocaseglob'),
  });
  if (found.length > 0) return found;
  if (options.has('failglob')) throw new ExpansionError(`no match: ${text}`, 1);
  return options.has('nullglob') ? [] : [text];
}
