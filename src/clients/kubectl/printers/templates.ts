// The jsonpath and go-template output formats, with the template given inline, in --template or in a file.
import { withErrorPrefix } from '#lib/errors.ts';
import { CommandError } from '../errors.ts';
import { type OutputFormatFamily, type PrintRequest, parseTemplateArgument } from './printer.ts';
import { goTemplatePrinter, jsonPathPrinter } from './templatePrinters.ts';

/** Returns the template: the argument itself, or the contents of the file it names. */
function templateText(request: PrintRequest, format: string, argument: string, fileFormats: readonly string[]): string {
  if (!argument) throw new CommandError('template format specified but no template given');
  if (!fileFormats.includes(format)) return argument;
  return withErrorPrefix(`error reading --template ${argument}, `, () => request.readFile(argument), CommandError);
}

const goTemplateNames = ['go-template', 'go-template-file', 'template', 'templatefile'];

const jsonPathNames = ['jsonpath', 'jsonpath-file', 'jsonpath-as-json'];

export const templateFormats: OutputFormatFamily = {
  names: [...goTemplateNames, ...jsonPathNames],
  printer(request) {
    const effectiveRequest = request.template && !request.output ? { ...request, output: 'go-template' } : request;
    const go = parseTemplateArgument(effectiveRequest, goTemplateNames);
    if (go)
      return goTemplatePrinter(
        templateText(request, go.format, go.argument, ['go-template-file', 'templatefile']),
        request.allowMissingTemplateKeys,
      );
    const path = parseTemplateArgument(effectiveRequest, jsonPathNames);
    if (!path) return undefined;
    return jsonPathPrinter(
      templateText(request, path.format, path.argument, ['jsonpath-file']),
      request.allowMissingTemplateKeys,
      path.format === 'jsonpath-as-json',
    );
  },
};
