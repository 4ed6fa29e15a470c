// Handles kubeadm's -o output formats.

import { type CobraContext, CobraError } from '#clients/cobra/index.ts';
import { CommandError } from '#clients/kubectl/errors.ts';
import {
  choosePrinter,
  jsonYamlFormats,
  type OutputFormatFamily,
  type ResourcePrinter,
  templateFormats,
} from '#clients/kubectl/printers/index.ts';
import { alignRows } from '#lib/go/tabwriter.ts';
import type { Json } from '#lib/json.ts';
import { filesOf } from './host.ts';

const apiVersion = 'output.kubeadm.k8s.io/v1alpha3';

export interface KubeadmPrinter {
  /** Whether the output is human-readable text; only then may progress messages be printed. */
  isText: boolean;
  show(kind: string, value: Json): void;
}

/** `textOf` renders a value in the text format. */
export function createKubeadmPrinter({ call, flags }: CobraContext, textOf: (value: Json) => string): KubeadmPrinter {
  const write = (text: string): void => call.out.push(text);
  const output = flags.string('output');
  const text: OutputFormatFamily = {
    names: ['text'],
    printer: (request) => (request.output === 'text' ? { print: (value, put) => put(textOf(value)) } : undefined),
  };
  let printer: ResourcePrinter;
  try {
    const request = {
      output,
      template: '',
      allowMissingTemplateKeys: flags.bool('allow-missing-template-keys'),
      showManagedFields: flags.bool('show-managed-fields'),
      operation: '',
      keepOrder: true,
      readFile: (path: string) => filesOf(call).readFile(path),
    };
    printer = choosePrinter(request, [text, jsonYamlFormats, templateFormats]);
  } catch (error) {
    throw error instanceof CommandError
      ? new CobraError(`could not construct output printer: ${error.message}`)
      : error;
  }
  return {
    isText: output === 'text',
    show: (kind, value) => printer.print(output === 'text' ? value : { kind, apiVersion, ...value }, write),
  };
}

export function formatKubeadmTable(rows: readonly (readonly string[])[]): string {
  return alignRows(rows, { minwidth: 10, tabwidth: 4, padding: 3 });
}
