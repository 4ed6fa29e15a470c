// Printers for -o, --template, --no-headers and related flags. Mirrors the PrintFlags of cli-runtime and of kubectl
// get.
export { customColumnsFormats } from './customColumns.ts';
export {
  type DryRunStrategy,
  dryRunDeprecationWarning,
  getDryRunStrategy,
  objectPrinter,
  type OperationPrinterOptions,
  operationPrinter,
  buildPrintRequest,
} from './operation.ts';
export {
  choosePrinter,
  type OutputFormatFamily,
  isList,
  unknownFormatError,
  type ResourcePrinter,
  type PrinterWrite,
} from './printer.ts';
export { jsonYamlFormats, nameFormats, formatQualifiedName, sortedKeys, withoutManagedFields } from './structured.ts';
export { alignColumns, columnWriter, type ColumnWriter } from './tabs.ts';
export {
  escapeTerminal,
  type PrintableTable,
  type TablePrinterOptions,
  tablePrinter,
} from './table.ts';
export { templateFormats } from './templates.ts';
