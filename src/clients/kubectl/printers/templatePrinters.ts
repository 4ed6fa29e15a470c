// The go-template and jsonpath printers.

import { parseJsonPath } from '#kubernetes/apimachinery/jsonpath.ts';
import { errorMessage, withErrorPrefix } from '#lib/errors.ts';
import { goQuote, goSyntax, goValue } from '#lib/go/goFormat.ts';
import { GoTemplateError, parseGoTemplate } from '#lib/go/goTemplate.ts';
import { toJson } from '#lib/go/json.ts';
import { CommandError } from '../errors.ts';
import type { ResourcePrinter } from './printer.ts';
import { sortedKeys } from './structured.ts';

export function goTemplatePrinter(text: string, allowMissingKeys: boolean): ResourcePrinter {
  const template = withErrorPrefix(
    `error parsing template ${text}, `,
    () => parseGoTemplate(text, allowMissingKeys ? {} : { missingKey: 'error' }),
    CommandError,
  );
  return {
    print(object, write) {
      const data = sortedKeys(object);
      try {
        write(template.execute(data));
      } catch (error) {
        // Real kubectl writes this to stdout, after the template's partial output.
        if (error instanceof GoTemplateError) write(error.output);
        write(
          `Error executing template: ${errorMessage(error)}. Printing more information for debugging the template:\n`,
        );
        write(
          `\ttemplate was:\n\t\t${text}\n\traw data was:\n\t\t${JSON.stringify(object)}\n\tobject given to template engine was:\n\t\t${goValue(data)}\n\n`,
        );
        throw new CommandError(`error executing template ${goQuote(text)}: ${errorMessage(error)}`);
      }
    },
  };
}

export function jsonPathPrinter(text: string, allowMissingKeys: boolean, asJson: boolean): ResourcePrinter {
  const path = withErrorPrefix(
    `error parsing jsonpath ${text}, `,
    () => parseJsonPath(text, { allowMissingKeys }),
    CommandError,
  );
  return {
    print(object, write) {
      const data = sortedKeys(object);
      try {
        if (asJson) for (const found of path.findResults(data)) write(`${toJson(found)}\n`);
        else write(path.execute(data));
      } catch (error) {
        const more = `template was:\n\t\t${text}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(data)}\n\n\n`;
        throw new CommandError(
          `error executing jsonpath ${goQuote(text)}: Error executing template: ${errorMessage(error)}. Printing more information for debugging the template:\n\t${more}`,
        );
      }
    },
  };
}
