// The output formats of diff: normal, unified, context and side by side.

/**
 * `gone` lines starting at index `left` of the old file are replaced by `come` lines starting at index `right` of the
 * new file.
 */
export interface DiffChange {
  left: number;
  right: number;
  gone: number;
  come: number;
}

type Lines = readonly string[];

const prefixLines = (lines: Lines, mark: string): string => lines.map((line) => `${mark}${line}\n`).join('');
const span = (from: number, count: number): string => (count <= 1 ? String(from) : `${from},${from + count - 1}`);

/** The default format, with headers such as `2c2` and `5,6d4`. */
export function formatNormalDiff(a: Lines, b: Lines, changes: readonly DiffChange[]): string {
  return changes
    .map(({ left, right, gone, come }) => {
      const sign = gone === 0 ? 'a' : come === 0 ? 'd' : 'c';
      const head = `${gone === 0 ? left : span(left + 1, gone)}${sign}${come === 0 ? right : span(right + 1, come)}\n`;
      return (
        head +
        prefixLines(a.slice(left, left + gone), '< ') +
        (sign === 'c' ? '---\n' : '') +
        prefixLines(b.slice(right, right + come), '> ')
      );
    })
    .join('');
}

/** Groups changes whose context lines touch or overlap into hunks. */
function hunksOf(changes: readonly DiffChange[], contextLines: number): DiffChange[][] {
  const out: DiffChange[][] = [];
  for (const change of changes) {
    const group = out.at(-1);
    const last = group?.at(-1);
    if (group && last && change.left - (last.left + last.gone) <= 2 * contextLines) group.push(change);
    else out.push([change]);
  }
  return out;
}

interface Hunk {
  changes: readonly DiffChange[];
  left: readonly [number, number];
  right: readonly [number, number];
}

function buildHunk(changes: readonly DiffChange[], a: Lines, b: Lines, contextLines: number): Hunk {
  const first = changes[0] as DiffChange;
  const last = changes.at(-1) as DiffChange;
  const before = Math.min(contextLines, first.left, first.right);
  const end = last.left + last.gone;
  const after = Math.min(contextLines, a.length - end);
  return {
    changes,
    left: [first.left - before, end + after],
    right: [first.right - before, Math.min(b.length, last.right + last.come + after)],
  };
}

export function formatUnifiedDiff(
  a: Lines,
  b: Lines,
  changes: readonly DiffChange[],
  [from, to]: readonly [string, string],
  contextLines: number,
): string {
  const range = ([begin, end]: readonly [number, number]): string =>
    end - begin === 1 ? String(end) : `${end === begin ? begin : begin + 1},${end - begin}`;
  const hunks = hunksOf(changes, contextLines).map((part) => {
    const { left, right } = buildHunk(part, a, b, contextLines);
    let out = `@@ -${range(left)} +${range(right)} @@\n`;
    let at = left[0];
    for (const change of part) {
      out +=
        prefixLines(a.slice(at, change.left), ' ') +
        prefixLines(a.slice(change.left, change.left + change.gone), '-') +
        prefixLines(b.slice(change.right, change.right + change.come), '+');
      at = change.left + change.gone;
    }
    return out + prefixLines(a.slice(at, left[1]), ' ');
  });
  return `--- ${from}\n+++ ${to}\n${hunks.join('')}`;
}

export function formatContextDiff(
  a: Lines,
  b: Lines,
  changes: readonly DiffChange[],
  [from, to]: readonly [string, string],
  contextLines: number,
): string {
  const range = ([begin, end]: readonly [number, number]): string =>
    end - begin <= 1 ? String(end) : `${begin + 1},${end}`;
  const side = (
    lines: Lines,
    [begin, end]: readonly [number, number],
    parts: readonly (readonly [number, number, boolean])[],
    sign: string,
  ): string => {
    let out = '';
    let at = begin;
    for (const [place, count, isChange] of parts) {
      out +=
        prefixLines(lines.slice(at, place), '  ') +
        prefixLines(lines.slice(place, place + count), isChange ? '! ' : `${sign} `);
      at = place + count;
    }
    return out + prefixLines(lines.slice(at, end), '  ');
  };
  const hunks = hunksOf(changes, contextLines).map((part) => {
    const { left, right } = buildHunk(part, a, b, contextLines);
    const isBoth = (change: DiffChange): boolean => change.gone > 0 && change.come > 0;
    const old = part.some(({ gone }) => gone > 0)
      ? side(
          a,
          left,
          part.map((change) => [change.left, change.gone, isBoth(change)] as const),
          '-',
        )
      : '';
    const next = part.some(({ come }) => come > 0)
      ? side(
          b,
          right,
          part.map((change) => [change.right, change.come, isBoth(change)] as const),
          '+',
        )
      : '';
    return `***************\n*** ${range(left)} ****\n${old}--- ${range(right)} ----\n${next}`;
  });
  return `*** ${from}\n--- ${to}\n${hunks.join('')}`;
}

const tab = 8;

/** Returns the padding between two columns, using tabs where possible. */
function padBetweenColumns(from: number, to: number): string {
  let out = '';
  let at = from;
  for (let next = at + tab - (at % tab); next <= to; next += tab) {
    out += '\t';
    at = next;
  }
  return out + ' '.repeat(Math.max(0, to - at));
}

export function formatSideBySideDiff(
  a: Lines,
  b: Lines,
  changes: readonly DiffChange[],
  { width, onlyChanges, leftOnly }: { width: number; onlyChanges: boolean; leftOnly: boolean },
): string {
  const second = Math.floor((width + tab + 3) / (2 * tab)) * tab;
  const half = Math.max(0, Math.min(second - 3, width - second));
  const gutter = Math.floor((half + second - 1) / 2);
  const row = (left: string | undefined, sign: string, right: string | undefined): string => {
    const text = (left ?? '').slice(0, half);
    let out = text;
    let column = text.length;
    if (sign !== ' ') {
      out += padBetweenColumns(column, gutter) + sign;
      column = gutter + 1;
    }
    return `${out}${right ? padBetweenColumns(column, second) + right.slice(0, half) : ''}\n`;
  };
  let out = '';
  let left = 0;
  let right = 0;
  const common = (to: number): void => {
    for (; left < to; left += 1, right += 1)
      if (!onlyChanges) out += leftOnly ? row(a[left], '(', undefined) : row(a[left], ' ', b[right]);
  };
  for (const change of changes) {
    common(change.left);
    for (let i = 0; i < Math.max(change.gone, change.come); i += 1)
      out += row(
        i < change.gone ? a[left + i] : undefined,
        i >= change.come ? '<' : i >= change.gone ? '>' : '|',
        i < change.come ? b[right + i] : undefined,
      );
    left += change.gone;
    right += change.come;
  }

  common(a.length);
  return out;
}
