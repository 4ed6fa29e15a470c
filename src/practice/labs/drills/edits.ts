// The editor steps of a drill's solution: `vim FILE`, with the finished file. Users see a diff, and proofs write the file.

import { unifiedDiff } from '#kubernetes/apis/support/unifiedDiff.ts';
import { getOwn } from '#lib/json.ts';

type FileContents = Readonly<Record<string, string>>;

/** The file that the command opens in vim, if it is an editor step. */
export const parseEditorCommand = (line: string): string | undefined => /^vim (\S+)$/.exec(line)?.[1];

/** Returns the finished contents of the file that the command opens. */
function findEditedText(line: string, edited: FileContents): string | undefined {
  const name = parseEditorCommand(line);
  return name === undefined ? undefined : getOwn(edited, name)?.trimEnd();
}

/** Replaces each editor step with a here-document, so that the solution can run as a script. */
export const replaceEditorCommands = (lines: readonly string[], edited: FileContents = {}): string[] =>
  lines.map((line) => {
    const text = findEditedText(line, edited);
    return text === undefined ? line : `cat > ${parseEditorCommand(line)} <<'EOF'\n${text}\nEOF`;
  });

/** The lines of the unified diff for an editor step. A file that does not exist yet has only added lines. */
export function diffEditedFile(line: string, files: FileContents, edited: FileContents = {}): string[] | undefined {
  const after = findEditedText(line, edited);
  if (after === undefined) return undefined;
  const before = getOwn(files, parseEditorCommand(line) ?? '')?.trimEnd();
  if (before === undefined) return after.split('\n').map((text) => `+${text}`);
  // The first hunk needs no header, because its context shows where it is.
  return unifiedDiff(before, after).trimEnd().split('\n').slice(1);
}
