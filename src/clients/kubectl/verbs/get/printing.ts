// Builds the printer that kubectl get uses for one kind, from -o, the requested columns and --sort-by.
import type { KubectlCall } from '../../call.ts';
import type { RestMapping } from '../../factory.ts';
import {
  buildPrintRequest,
  choosePrinter,
  customColumnsFormats,
  jsonYamlFormats,
  nameFormats,
  type OutputFormatFamily,
  type ResourcePrinter,
  type TablePrinterOptions,
  tablePrinter,
  templateFormats,
} from '../../printers/index.ts';
import type { GetOptions } from './options.ts';
import { sortingPrinter } from './sort.ts';

export interface GetPrinterOptions {
  /** The resource being printed; undefined for lists of mixed kinds. */
  mapping?: RestMapping;
  withNamespace?: boolean;
  withKind?: boolean;
}

const groupKind = ({ kind, group }: RestMapping): string => (group ? `${kind}.${group}` : kind).toLowerCase();

function tableFormats(table: TablePrinterOptions): OutputFormatFamily {
  return {
    names: ['wide'],
    printer: ({ output }) =>
      output === '' || output === 'wide' ? tablePrinter({ ...table, wide: output === 'wide' }) : undefined,
  };
}

export function createGetPrinter(
  call: KubectlCall,
  options: GetOptions,
  { mapping, withNamespace = false, withKind = false }: GetPrinterOptions,
): ResourcePrinter {
  const { flags } = call;
  const table: TablePrinterOptions = {
    noHeaders: options.noHeaders,
    wide: false,
    showLabels: flags.bool('show-labels'),
    labelColumns: flags.list('label-columns'),
    withNamespace,
    ...(mapping && (withKind || flags.bool('show-kind')) ? { kind: groupKind(mapping) } : {}),
    now: call.environment.now(),
  };
  const families = [
    templateFormats,
    jsonYamlFormats,
    tableFormats(table),
    customColumnsFormats(options.noHeaders),
    nameFormats,
  ];
  const printer = choosePrinter(buildPrintRequest(call), families);
  return options.sortBy && !options.watch && !options.watchOnly ? sortingPrinter(printer, options.sortBy) : printer;
}
