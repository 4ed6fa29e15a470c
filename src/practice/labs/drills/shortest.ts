// The shortest good solution of a drill, and how it differs from what the user typed.

export interface SolutionLine {
  text: string;
  /** The parts that the user did not type, as start and end offsets. */
  marks: readonly (readonly [number, number])[];
  /** If the command opens an editor: the change to make, as the lines of a unified diff. */
  diff?: readonly string[];
}

/** Returns the lines of a solution script, with the exam's alias `k` wherever the interactive shell expands it. */
export const shortestSolution = (script: string): string[] =>
  script
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(/(^\(?|[|;&] )kubectl /g, '$1k '));

/** Counts the keystrokes needed to type the lines, including Enter. */
export const countKeystrokes = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + line.length + 1, 0);

/** Splits at spaces, quotes and `=`, so that `--image nginx` and `--image="nginx"` have the same words, as do `-n a` and `-na`. */
const wordPattern = /(?<=^|\s)-[no](?=[a-z])|[^\s='"]+/g;

const isFieldPath = (word: string): boolean => /(^|[{:])\.\w/.test(word);

/** Of a field path that resembles one of `others`, returns the range of the fields that differ. Otherwise, the whole word. */
function findDifferingRange(word: string, others: readonly string[]): [start: number, end: number] {
  const split = (text: string): string[] => text.match(/\w+|\W/g) ?? [];
  const measureShared = (own: string[], other: string[]): number =>
    own
      .slice(
        0,
        Math.max(
          0,
          own.findIndex((part, i) => part !== other[i]),
        ),
      )
      .join('').length;
  const ranges = (isFieldPath(word) ? others.filter(isFieldPath) : [])
    .map((other): [number, number] => [
      measureShared(split(word), split(other)),
      word.length - measureShared(split(word).reverse(), split(other).reverse()),
    ])
    .filter(([start, end]) => start < end);
  return ranges.sort((a, b) => a[1] - a[0] - (b[1] - b[0]))[0] ?? [0, word.length];
}

/** Marks the words of the solution that are in none of the typed lines. Adjacent words share one mark. */
export function markDifferences(solution: readonly string[], typed: readonly string[]): SolutionLine[] {
  const known = new Set(typed.flatMap((line) => line.match(wordPattern) ?? []));
  return solution.map((text) => {
    const marks: [number, number][] = [];
    let open: [number, number] | undefined;
    for (const { 0: word, index } of text.matchAll(wordPattern)) {
      const [start, end] = findDifferingRange(word, [...known]);
      if (known.has(word)) open = undefined;
      else if (open) open[1] = index + end;
      else {
        open = [index + start, index + end];
        marks.push(open);
      }
    }
    return { text, marks };
  });
}
