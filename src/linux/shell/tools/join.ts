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
  const print = (left: Row | undefined, right: Row | undefined): void => {
    out.push(formatRow(left, right));
  };
  const printsUnpaired = (side: Side): boolean =>
    [...options.values('a'), ...options.values('v')].includes(side === a ? '1' : '2');
  // By default, the sort order is checked only after the first unpaired line.
  let checksOrder = options.has('check-order');
  const advance = (side: Side, count = 1): void => {
    for (let i = 0; i < count; i += 1) {
      side.at += 1;
      if (
        !checksOrder ||
        options.has('nocheck-order') ||
        side.isUnsorted ||
        !side.row ||
        side.key(side.at - 1) <= side.key()
      )
        continue;
      side.isUnsorted = true;
      const file = side === a ? 0 : 1;
      printToolError(call, `${options.words[file]}:${side.at + 1}: is not sorted: ${files[file][side.at]}`);
    }
  };
  if (options.has('header') && a.row && b.row) {
    print(a.row, b.row);
    a.at += 1;
    b.at += 1;
  }
  while (a.row && b.row) {
    const left = a.key();
    const right = b.key();
    if (left === right) {
      const own = a.run();
      const other = b.run();
      if (!options.has('v')) for (const one of own) for (const partner of other) print(one, partner);
      advance(a, own.length);
      advance(b, other.length);
      continue;
    }
    const unpaired = left < right ? a : b;
    if (printsUnpaired(unpaired)) print(unpaired === a ? a.row : undefined, unpaired === b ? b.row : undefined);
    checksOrder = true;
    advance(unpaired);
  }
  for (const side of [a, b]) {
    if (side.row) checksOrder = true;
    for (; side.row; advance(side))
      if (printsUnpaired(side)) print(side === a ? side.row : undefined, side === b ? side.row : undefined);
  }
  yield* write(call.out, out.join(''));
  return a.isUnsorted || b.isUnsorted ? printToolError(call, 'input is not in sorted order') : 0;
});
