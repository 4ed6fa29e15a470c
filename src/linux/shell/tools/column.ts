// column: formats lines as a table or arranges them in columns.
import { write } from '../streams.ts';
import { printToolError, type ToolOptions } from './options.ts';
import { defineTool, readInputFiles, splitIntoLines, withDirectoryMessage } from './tool.ts';

/** Arranges names in as many columns as fit. Column widths are multiples of the tab width. */
function formatColumns(names: readonly string[], width: number, across: boolean): string {
  const cell = (Math.floor(Math.max(...names.map(({ length }) => length)) / 8) + 1) * 8;
  const columns = Math.max(1, Math.floor(width / cell));
  const rows = Math.ceil(names.length / columns);
  const at = (row: number, column: number): string | undefined =>
    names[across ? row * columns + column : column * rows + row];
  const tabs = (text: string): string => text + '\t'.repeat(Math.ceil((cell - text.length) / 8));
  return Array.from({ length: rows }, (_, row) => {
    const cells = Array.from({ length: columns }, (_unused, column) => at(row, column)).filter(
      (text) => text !== undefined,
    );
    return `${cells.map((text, i) => (i === cells.length - 1 ? text : tabs(text))).join('')}\n`;
  }).join('');
}

const splitList = (text: string | undefined): string[] => text?.split(',') ?? [];

function formatJsonTable(rows: readonly string[][], names: readonly string[], title: string): string {
  const items = rows.map(
    (cells) =>
      `      {\n${names.map((name, i) => `         ${JSON.stringify(name.toLowerCase())}: ${cells[i] === undefined ? 'null' : JSON.stringify(cells[i])}`).join(',\n')}\n      }`,
  );
  return `{\n   ${JSON.stringify(title)}: [\n${items
    .join(',')
    .replace(/^ {6}/, '      ')
    .replace(/,\s{6}\{/g, ',{')}\n   ]\n}\n`;
}

function formatTable(rows: readonly string[][], names: readonly string[], options: ToolOptions): string {
  const isNamed = (list: readonly string[], i: number): boolean =>
    list.includes(String(i + 1)) || (names[i] !== undefined && list.includes(names[i]));
  const right = splitList(options.value('R'));
  const hidden = splitList(options.value('H'));
  const count = Math.max(...rows.map(({ length }) => length));
  const visibleColumns = Array.from({ length: count }, (_, i) => i).filter((i) => !isNamed(hidden, i));
  const widths = visibleColumns.map((i) => Math.max(...rows.map((cells) => [...(cells[i] ?? '')].length)));
  const between = options.value('o') ?? '  ';
  const shown = rows.map((cells) =>
    visibleColumns
      .map((i, at) => {
        const text = cells[i] ?? '';
        const isLast = at === visibleColumns.length - 1;
        return isNamed(right, i)
          ? text.padStart(widths[at] as number)
          : isLast
            ? text
            : text.padEnd(widths[at] as number);
      })
      .join(between),
  );
  return shown.map((line) => `${line}\n`).join('');
}

export const column = defineTool(
  [
    't|table',
    's|separator=',
    'o|output-separator=',
    'c|output-width=',
    'x|fillrows',
    'N|table-columns=',
    'R|table-right=',
    'H|table-hide=',
    'n|table-name=',
    'J|json',
    'L|keep-empty-lines',
    'e',
    '!W=',
    '!T=',
    '!O=',
    'd|table-noheadings',
    'l|table-columns-limit=',
  ],
  function* (call, options) {
    const all = yield* readInputFiles(
      call,
      options.words,
      withDirectoryMessage(
        () => 'read failed: Is a directory',
        (name, reason) => `cannot open ${name}: ${reason}`,
      ),
    );
    if (all.length < options.words.length) return 1;

    const lines = all
      .flatMap(({ text }) => splitIntoLines(text))
      .filter((line) => options.has('L') || line.trim() !== '');
    if (lines.length === 0) return 0;
    if (!options.has('t') && !options.has('J')) {
      yield* write(call.out, formatColumns(lines, Number(options.value('c') ?? 80), options.has('x')));
      return 0;
    }

    const mark = options.value('s');
    const limit = Number(options.value('l') ?? 0);
    const cut = (line: string): string[] => {
      const cells =
        mark === undefined
          ? line.trim().split(/[ \t]+/)
          : line.split(new RegExp(`[${mark.replace(/[\\\]^-]/g, '\\$&')}]`));
      return limit > 0 && cells.length > limit
        ? [...cells.slice(0, limit - 1), cells.slice(limit - 1).join(mark ?? ' ')]
        : cells;
    };
    const names = splitList(options.value('N'));
    const rows = lines.map(cut);
    if (options.has('J')) {
      if (names.length === 0) return printToolError(call, 'option --table-columns required for --json');
      yield* write(call.out, formatJsonTable(rows, names, options.value('n') ?? 'table'));
      return 0;
    }

    if (names.length > 0 && !options.has('d')) rows.unshift(names);
    yield* write(call.out, formatTable(rows, names, options));
    return 0;
  },
);
