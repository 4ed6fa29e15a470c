// Printers for -o, --template, --no-headers and related flags. Mirrors the PrintFlags of cli-runtime and of kubectl
// get.
export { customColumnsFormats } from './customColumns.ts';
export {
  buildPrintRequest,
  type DryRunStrategy,
  dryRunDeprecationWarning,
  getDryRunStrategy,
  type OperationPrinterOptions,
  objectPrinter,
  operationPrinter,
} from './operation.ts';
export {
  choosePrinter,
  isList,
  type OutputFormatFamily,
  type PrinterWrite,
  type ResourcePrinter,
  unknownFormatError,
} from './printer.ts';
export { formatQualifiedName, jsonYamlFormats, nameFormats, sortedKeys, withoutManagedFields } from './structured.ts';
export {
  escapeTerminal,
  type PrintableTable,
  type TablePrinterOptions,
  tablePrinter,
} from './table.ts';
export { alignColumns, type ColumnWriter, columnWriter } from './tabs.ts';
export { templateFormats } from './templates.ts';
