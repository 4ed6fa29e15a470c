// The editor steps of a drill's solution: `vim FILE` with the finished file, or any editor with a `diff`. Users see a
// diff, and proofs make the change with a script.

import { unifiedDiff } from '#kubernetes/apis/support/unifiedDiff.ts';
import { getOwn } from '#lib/json.ts';

type FileContents = Readonly<Record<string, string>>;

export interface DrillEdits {
  /** The finished contents of the files that the solution opens with `vim FILE`, by name. */
  edited?: FileContents;
  /** The change to make in `kubectl edit` or `sudo vim FILE`. Each line starts with a space, `-` or `+`. */
  diff?: readonly string[];
}

/** Whether the command opens an object or a file of a host, whose whole text the drill does not have. */
export const takesDiff = (line: string): boolean => /^((k|kubectl) edit|sudo vim) /.test(line);

/** The result changes nothing unless the context of the diff matches too. */
function replaceWithSed(line: string, diff: readonly string[]): string {
  const joinSide = (omitted: string, special: RegExp): string =>
    diff.flatMap((row) => (row.startsWith(omitted) ? [] : `\\n${row.slice(1).replace(special, '\\$&')}`)).join('');
  const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const sed = `sed -zi ${quote(`s#${joinSide('+', /[\\#.*[^$]/g)}#${joinSide('-', /[\\#&]/g)}#`)}`;

  return line.startsWith('sudo ') ? line.replace('vim', () => sed) : `KUBE_EDITOR=${quote(sed)} ${line}`;
}

/** The file that the command opens in vim, if it is an editor step. */
export const parseEditorCommand = (line: string): string | undefined => /^vim (\S+)$/.exec(line)?.[1];

/** Returns the finished contents of the file that the command opens. */
function findEditedText(line: string, edited: FileContents): string | undefined {
  const name = parseEditorCommand(line);
  return name === undefined ? undefined : getOwn(edited, name)?.trimEnd();
}

/** Replaces each editor step with a here-document or sed, so that the solution can run as a script. */
export const replaceEditorCommands = (lines: readonly string[], { edited = {}, diff }: DrillEdits): string[] =>
  lines.map((line) => {
    if (diff && takesDiff(line)) return replaceWithSed(line, diff);
    const text = findEditedText(line, edited);
    return text === undefined ? line : `cat > ${parseEditorCommand(line)} <<'EOF'\n${text}\nEOF`;
  });

/** The lines of the unified diff for an editor step. A file that does not exist yet has only added lines. */
export function diffEditedFile(
  line: string,
  { files, edited = {}, diff }: DrillEdits & { files: FileContents },
): readonly string[] | undefined {
  if (takesDiff(line)) return diff;
  const after = findEditedText(line, edited);
  if (after === undefined) return undefined;
  const before = getOwn(files, parseEditorCommand(line) ?? '')?.trimEnd();
  if (before === undefined) return after.split('\n').map((text) => `+${text}`);
  // The first hunk needs no header, because its context shows where it is.
  return unifiedDiff(before, after).trimEnd().split('\n').slice(1);
}
