// Human-readable output of kubectl get: tables, with an empty line between kinds. Mirrors GetOptions.Run.
import type { Json } from '#lib/json.ts';
import type { KubectlCall } from '../../call.ts';
import { FatalLog } from '../../errors.ts';
import type { RestMapping } from '../../factory.ts';
import { columnWriter, type PrinterWrite, type ResourcePrinter } from '../../printers/index.ts';
import type { ResourceInfo } from '../../resources/index.ts';
import type { GetOptions } from './options.ts';
import { createGetPrinter } from './printing.ts';
import { sortedIndices } from './sort.ts';

export const hasMultipleKinds = (infos: readonly ResourceInfo[]): boolean =>
  new Set(infos.map(({ mapping }) => `${mapping.group}/${mapping.version} ${mapping.kind}`)).size > 1;

/** Wraps stdout to track whether anything was written. A separator is written only if more output follows. */
function trackedOutput(call: KubectlCall): { write(text: string): void; separate(): void; written(): boolean } {
  let written = false;
  let separator = false;
  return {
    write(text) {
      if (text === '') return;
      call.environment.stdout(separator ? `\n${text}` : text);
      separator = false;
      written = true;
    },
    separate: () => {
      separator = true;
    },
    written: () => written,
  };
}

/** Applies --sort-by across several responses. A single response is sorted internally by its printer. */
function inOrder(infos: readonly ResourceInfo[], sortBy: string): readonly ResourceInfo[] {
  if (!sortBy || infos.length < 2) return infos;
  return sortedIndices(
    infos.map((info) => info.object),
    sortBy,
  ).map((index) => infos[index] as ResourceInfo);
}

/** Prints the objects and returns whether there was any output. */
function printInfos(call: KubectlCall, options: GetOptions, infos: readonly ResourceInfo[]): boolean {
  const out = trackedOutput(call);
  const withKind = hasMultipleKinds(infos);
  const columns = columnWriter(out.write);
  let printer: ResourcePrinter | undefined;
  let last: RestMapping | undefined;
  for (const { mapping, object } of inOrder(infos, options.sortBy)) {
    if (
      !printer ||
      last?.resource !== mapping.resource ||
      last.group !== mapping.group ||
      last.version !== mapping.version
    ) {
      columns.flush();
      columns.forgetWidths();
      if (printer && !options.noHeaders && out.written()) out.separate();
      printer = createGetPrinter(call, options, {
        mapping,
        withNamespace: options.allNamespaces && mapping.namespaced,
        withKind,
      });
      last = mapping;
    }
    printOne(printer, object, columns.write, options);
  }

  columns.flush();
  return out.written();
}

/** Like real kubectl, silently skips a table that cannot be sorted. */
function printOne(printer: ResourcePrinter, object: Json, write: PrinterWrite, { sortBy }: GetOptions): void {
  try {
    printer.print(object, write);
  } catch (error) {
    if (!sortBy || error instanceof FatalLog) throw error;
  }
}

export function printHumanReadable(
  call: KubectlCall,
  options: GetOptions,
  infos: readonly ResourceInfo[],
  failed: boolean,
): void {
  const printed = printInfos(call, options, infos);
  if (printed || options.ignoreNotFound || failed) return;
  const namespaced = !options.allNamespaces && infos.every(({ mapping }) => mapping.namespaced);
  call.printError(
    namespaced ? `No resources found in ${call.factory.namespace().namespace} namespace.` : 'No resources found',
  );
}
