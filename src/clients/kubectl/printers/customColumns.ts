// -o custom-columns: one JSONPath for each column, given inline or in a file.

import { type JsonPath, parseJsonPath, relaxedJsonPath } from '#kubernetes/apimachinery/jsonpath.ts';
import { withErrorPrefix } from '#lib/errors.ts';
import { goValue } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import { CommandError } from '../errors.ts';
import {
  isList,
  itemsOf,
  type OutputFormatFamily,
  type PrintRequest,
  parseTemplateArgument,
  type ResourcePrinter,
} from './printer.ts';
import { escapeTerminal } from './table.ts';
import { alignColumns } from './tabs.ts';

interface Column {
  header: string;
  /** A JSONPath, parsed only at print time, after the headers. */
  path: string;
}

const columnOf = (header: string, expression: string): Column => ({ header, path: relaxedJsonPath(expression) });

function columnsOf(spec: string): Column[] {
  return spec.split(',').map((part) => {
    const colon = part.indexOf(':');
    if (colon < 0)
      throw new CommandError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return columnOf(part.slice(0, colon), part.slice(colon + 1));
  });
}

const expectedFile =
  'Expected format is one line of space separated headers, one line of space separated column specs.';

function columnsOfFile(text: string): Column[] {
  const [headerLine, specLine] = text.split('\n');
  if (!headerLine && specLine === undefined)
    throw new CommandError(`invalid template, missing header line. ${expectedFile}`);
  if (!specLine) throw new CommandError(`invalid template, missing spec line. ${expectedFile}`);

  const wordsOf = (line = ''): string[] => line.split(/\s+/).filter((word) => word);
  const headers = wordsOf(headerLine);
  const specs = wordsOf(specLine);
  if (headers.length !== specs.length)
    throw new CommandError(
      `number of headers (${headers.length}) and field specifications (${specs.length}) don't match`,
    );

  return headers.map((header, i) => columnOf(header, specs[i] as string));
}

function readColumns(request: PrintRequest, format: string, argument: string): Column[] {
  if (!argument) throw new CommandError('custom-columns format specified but no custom columns given');
  if (format === 'custom-columns') return columnsOf(argument);
  const text = withErrorPrefix(`error reading template ${argument}, `, () => request.readFile(argument), CommandError);
  return columnsOfFile(text);
}

function cellOf(path: JsonPath, object: Json): string {
  const values = path.findResults(object).flat();
  return values.length === 0 ? '<none>' : values.map((value) => escapeTerminal(goValue(value))).join(',');
}

/** Headers are repeated when a list follows a single object, or vice versa. */
function columnsPrinter(columns: readonly Column[], noHeaders: boolean): ResourcePrinter {
  let last: boolean | undefined;
  return {
    print(object, write) {
      const rows: string[][] = [];
      if (!noHeaders && last !== isList(object)) rows.push(columns.map((column) => column.header));
      last = isList(object);
      try {
        const paths = columns.map(({ path }) => parseJsonPath(path, { allowMissingKeys: true }));
        for (const item of itemsOf(object)) rows.push(paths.map((path) => cellOf(path, item)));
      } finally {
        // Rows produced before a path fails are still printed.
        write(alignColumns(rows.map((row) => `${row.join('\t')}\n`).join('')));
      }
    },
  };
}

export const customColumnsFormats = (noHeaders: boolean): OutputFormatFamily => {
  const names = ['custom-columns', 'custom-columns-file'];
  return {
    names,
    printer(request) {
      const found = parseTemplateArgument(request, names);
      return found && columnsPrinter(readColumns(request, found.format, found.argument), noHeaders);
    },
  };
};
