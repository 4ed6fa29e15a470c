// Describes a change in an editor as a diff without line numbers, in which each hunk has exactly one place in the text.
import { diffArrays } from 'diff';

/** Lines `start` to `end` of the old text become `lines`. */
interface Change {
  start: number;
  end: number;
  lines: string[];
}

/** Thrown for a hunk that matches the text in no place, or in several. */
export class EditMismatch extends Error {
  override name = 'EditMismatch';
}

/** These lines differ by the time the user opens the object, so they cannot locate a hunk. */
const volatileLine =
  /^\s*(- )?(resourceVersion|uid|generation|observedGeneration|\w+Time(stamp)?|[\w./-]+\/(revision|restartedAt)):|^\s*\{"apiVersion"|[A-Za-z\d+/]{60}/;

/** From this depth on, a hunk names its field even if its context is unique, because the indentation is hard to judge. */
const defaultNamedDepth = 3;

const splitLines = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

export const isItem = (line: string): boolean => /^ *- /.test(line);

/** In YAML, the dash of a list item may have the indentation of the list's key, but is nested in it. */
export const depthOf = (line: string): number => line.search(/\S/) + (isItem(line) ? 0.5 : 0);

/** Returns the `name` of the list item that starts at this line, or else its index. */
function labelItem(lines: readonly string[], at: number): string {
  const depth = depthOf(lines[at] ?? '');
  const isInside = (line: string): boolean => line.trim() === '' || depthOf(line) > depth;
  const length = lines.slice(at + 1).findIndex((line) => !isInside(line));
  const own = lines.slice(at, length < 0 ? undefined : at + 1 + length).join('\n');
  const name = new RegExp(`^ {${depth - 0.5}}[- ] name: (\\S+)$`, 'm').exec(own)?.[1];
  const first = lines.slice(0, at).findLastIndex((line) => line.trim() !== '' && depthOf(line) < depth);
  return name ?? String(lines.slice(first + 1, at).filter((line) => depthOf(line) === depth).length);
}

/** Lists the YAML keys and list items that would contain `line` if it followed the first `at` lines. */
function listParents(lines: readonly string[], at: number, line: string): string[] {
  const parents: string[] = [];
  for (let i = at - 1, depth = depthOf(line); i >= 0 && depth > 0; i--) {
    const own = lines[i] ?? '';
    if (/^\s*(#|$)/.test(own) || depthOf(own) >= depth) continue;
    const key = /^ *(?:- )?([\w./-]+):( \|\S*)?$/.exec(own)?.[1];
    if (key !== undefined && own.indexOf(key) < depth) parents.unshift(`.${key}`);
    if (isItem(own)) parents.unshift(`[${labelItem(lines, i)}]`);
    depth = depthOf(own);
  }
  return parents;
}

const formatPath = (parents: readonly string[]): string => parents.join('').replace(/^\./, '');

const withoutSign = (hunk: readonly string[], sign: string): string[] =>
  hunk.flatMap((line) => (line.startsWith(sign) ? [] : [line.slice(1)]));

function listParentsOfHunk(lines: readonly string[], start: number, hunk: readonly string[]): string[] {
  const offset = hunk.findIndex((line) => !line.startsWith(' '));
  return listParents(lines, start + offset, hunk[offset]?.slice(1) ?? '');
}

/** Lists the lines at which a hunk applies. One that has only added lines is appended. */
function listPlaces(lines: readonly string[], hunk: readonly string[], path = ''): number[] {
  const expected = withoutSign(hunk, '+');
  if (expected.length === 0) return [lines.length];
  return [...lines.keys()].filter(
    (start) =>
      expected.every((line, i) => lines[start + i] === line) &&
      (path === '' || formatPath(listParentsOfHunk(lines, start, hunk)) === path),
  );
}

function listChanges(before: string[], after: string[]): Change[] {
  const changes: Change[] = [];
  let at = 0;
  for (const { added, removed, value } of diffArrays(before, after)) {
    if ((added || removed) && changes.at(-1)?.end !== at) changes.push({ start: at, end: at, lines: [] });
    if (!added) at += value.length;
    const change = changes.at(-1);
    if (change && added) change.lines.push(...value);
    if (change && removed) change.end = at;
  }
  return changes;
}

/** Groups the changes whose context would touch. */
function groupChanges(changes: readonly Change[], context: number): Change[][] {
  const groups: Change[][] = [];
  for (const change of changes) {
    const group = groups.at(-1);
    if (group && change.start - (group.at(-1)?.end ?? 0) <= 2 * context) group.push(change);
    else groups.push([change]);
  }
  return groups;
}

/** Returns the header and the lines of a hunk, or undefined if they do not locate it. */
function formatHunk(
  lines: readonly string[],
  group: readonly Change[],
  context: number,
  namedDepth: number,
): string[] | undefined {
  const isStable = (at: number): boolean => lines[at] !== undefined && !volatileLine.test(lines[at]);
  const first = group[0]?.start ?? 0;
  const last = group.at(-1)?.end ?? 0;
  let start = first;
  let end = last;
  while (first - start < context && isStable(start - 1)) start--;
  while (end - last < context && isStable(end)) end++;

  // Next to volatile lines only, one of them is better than no context.
  if (start === end && end < lines.length) end++;
  const signed = (sign: string, from: number, to: number): string[] => lines.slice(from, to).map((line) => sign + line);
  const hunk = [
    ...group.flatMap((change, i) => [
      ...signed(' ', group[i - 1]?.end ?? start, change.start),
      ...signed('-', change.start, change.end),
      ...change.lines.map((line) => `+${line}`),
    ]),
    ...signed(' ', last, end),
  ];
  const parents = listParentsOfHunk(lines, start, hunk);
  const path = listPlaces(lines, hunk).length > 1 || parents.length >= namedDepth ? formatPath(parents) : '';
  return listPlaces(lines, hunk, path).length === 1 ? [`@@ ${path}`.trimEnd(), ...hunk] : undefined;
}

const maxContext = 8;

/**
 * Each line starts with a space, `-` or `+`. A hunk starts with `@@`, followed by its YAML field if that helps to find it.
 * The first hunk has no header unless it names a field.
 */
export function diffEdit(before: string, after: string, namedDepth = defaultNamedDepth): string[] {
  const lines = splitLines(before);
  const edited = splitLines(after);
  const changes = listChanges(lines, edited);
  for (let context = 1; context <= maxContext; context++) {
    const hunks = groupChanges(changes, context).map((group) => formatHunk(lines, group, context, namedDepth));
    if (hunks.every((hunk) => hunk !== undefined)) return hunks.flat().filter((line, i) => i > 0 || line !== '@@');
  }
  return [...lines.map((line) => `-${line}`), ...edited.map((line) => `+${line}`)];
}

/** Makes the change that `diffEdit` describes. Throws `EditMismatch` unless each hunk matches exactly once. */
export function applyEditStrictly(text: string, edit: readonly string[]): string {
  const lines = splitLines(text);
  const hunks: { path: string; lines: string[] }[] = [];
  for (const line of edit) {
    const isHeader = line.startsWith('@@');
    if (isHeader || hunks.length === 0) hunks.push({ path: isHeader ? line.slice(3) : '', lines: [] });
    if (!isHeader) hunks.at(-1)?.lines.push(line);
  }
  const changes = hunks.map((hunk): Change => {
    const places = listPlaces(lines, hunk.lines, hunk.path);
    const [start] = places;
    if (start === undefined || places.length > 1)
      throw new EditMismatch(`this hunk matches in ${places.length} places:\n${hunk.lines.join('\n')}`);
    return { start, end: start + withoutSign(hunk.lines, '+').length, lines: withoutSign(hunk.lines, '-') };
  });
  for (const { start, end, lines: added } of changes.sort((a, b) => b.start - a.start))
    lines.splice(start, end - start, ...added);
  return lines.map((line) => `${line}\n`).join('');
}
