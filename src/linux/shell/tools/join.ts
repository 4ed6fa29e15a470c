// The `join` command: joins lines of two sorted files on a common field. It merges the files, so lines that are out of
// order can be missed.
import { write } from '../streams.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { readFilePair } from './textLayout.ts';
import { defineTool } from './tool.ts';

type Row = readonly string[];

const optionSpecs = [
  '1=',
  '2=',
  'j=',
  't=',
  'a=',
  'v=',
  'o=',
  'e=',
  'i|ignore-case',
  'header',
  'check-order',
  'nocheck-order',
  '!z|zero-terminated',
];

/** Returns the first option value that is not a valid field or file number. */
const findInvalidNumber = (options: ToolOptions): string | undefined =>
  ['a', 'v', '1', '2', 'j'].flatMap((name) =>
    options.values(name).filter((text) => !(name === 'a' || name === 'v' ? /^[12]$/ : /^[1-9]\d*$/).test(text)),
  )[0];

/** A cursor over one of the two input files. */
class Side {
  at = 0;
  isUnsorted = false;

  constructor(
    readonly rows: readonly Row[],
    private readonly place: number,
    private readonly ignoreCase: boolean,
  ) {}

  get row(): Row | undefined {
    return this.rows[this.at];
  }

  key(at = this.at): string {
    const key = this.rows[at]?.[this.place] ?? '';
    return this.ignoreCase ? key.toLowerCase() : key;
  }

  id(row: Row): string {
    return row[this.place] ?? '';
  }

  others(row: Row): string[] {
    return row.filter((_, i) => i !== this.place);
  }

  /** Returns the consecutive rows that share the current row's key. */
  run(): Row[] {
    const from = this.at;
    let to = from + 1;
    while (to < this.rows.length && this.key(to) === this.key(from)) to += 1;
    return this.rows.slice(from, to);
  }
}

/** Splits the lines of both files into fields. */
function createSides(files: readonly [string[], string[]], options: ToolOptions): [Side, Side] {
  const mark = options.value('t');
  const fields = (line: string): string[] => (mark === undefined ? line.trim().split(/[ \t]+/) : line.split(mark));
  const createSide = (lines: string[], i: number): Side =>
    new Side(lines.map(fields), Number(options.value(String(i + 1)) ?? options.value('j') ?? 1) - 1, options.has('i'));
  return [createSide(files[0], 0), createSide(files[1], 1)];
}

/** Returns the function that formats an output line from a pair of rows, either of which may be missing. */
function createRowFormatter(a: Side, b: Side, options: ToolOptions): (left?: Row, right?: Row) => string {
  const mark = options.value('t');
  const wanted = options.value('o') === 'auto' ? undefined : options.value('o')?.split(/[ ,]/);
  const empty = options.value('e') ?? '';
  return (left, right) => {
    const id = left ? a.id(left) : right && b.id(right);
    const cells = wanted
      ? wanted.map((one) =>
          one === '0' ? id : ((one.startsWith('1') ? left : right)?.[Number(one.slice(2)) - 1] ?? empty),
        )
      : [id, ...(left ? a.others(left) : []), ...(right ? b.others(right) : [])];
    return `${cells.join(mark ?? ' ')}\n`;
  };
}

export const join = defineTool(optionSpecs, function* (call, options) {
  const wrong = findInvalidNumber(options);
  if (wrong !== undefined) return printToolError(call, `invalid field number: ‘${wrong}’`);
  const files = yield* readFilePair(call, options);
  if (typeof files === 'number') return files;
  const [a, b] = createSides(files, options);
  const formatRow = createRowFormatter(a, b, options);
  const out: string[] = [];
  let hasUnpaired = false;
  const advance = (side: Side): void => {
    side.at += 1;
    // By default, the sort order is checked only after the first unpaired line.
    const checksOrder = (hasUnpaired || options.has('check-order')) && !options.has('nocheck-order');
    if (!checksOrder || side.isUnsorted || !side.row || side.key(side.at - 1) <= side.key()) return;
    side.isUnsorted = true;
    const file = side === a ? 0 : 1;
    printToolError(call, `${options.words[file]}:${side.at + 1}: is not sorted: ${files[file][side.at]}`);
  };
  const printPairs = (own: readonly Row[], other: readonly Row[]): void => {
    if (options.has('v')) return;
    for (const one of own) for (const partner of other) out.push(formatRow(one, partner));
  };
  const passUnpaired = (side: Side): void => {
    const isPrinted = [...options.values('a'), ...options.values('v')].includes(side === a ? '1' : '2');
    if (isPrinted) out.push(side === a ? formatRow(side.row, undefined) : formatRow(undefined, side.row));
    hasUnpaired = true;
    advance(side);
  };

  if (options.has('header') && a.row && b.row) {
    out.push(formatRow(a.row, b.row));
    a.at += 1;
    b.at += 1;
  }
  while (a.row && b.row) {
    if (a.key() !== b.key()) {
      passUnpaired(a.key() < b.key() ? a : b);
      continue;
    }
    const own = a.run();
    const other = b.run();
    printPairs(own, other);
    for (const _ of own) advance(a);
    for (const _ of other) advance(b);
  }
  while (a.row) passUnpaired(a);
  while (b.row) passUnpaired(b);

  yield* write(call.out, out.join(''));
  return a.isUnsorted || b.isUnsorted ? printToolError(call, 'input is not in sorted order') : 0;
});
