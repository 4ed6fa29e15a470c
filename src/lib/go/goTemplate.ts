// Go templates (text/template), used by `-o go-template` and Helm charts.

import type { Json } from '../json.ts';
import { GoTemplates } from './goTemplateRun.ts';
import { convertIntegersToInt64, type GoTemplateOptions } from './goValues.ts';

export { GoTemplateError, isStackOverflow } from './goTemplateErrors.ts';

export interface GoTemplate {
  /** Renders the template for an object, treating whole numbers as int64. Throws GoTemplateError. */
  execute(data: Json): string;
}

/** Parses a standalone template. `name` appears in error messages. */
export function parseGoTemplate(
  text: string,
  { name = 'output', ...options }: GoTemplateOptions & { name?: string } = {},
): GoTemplate {
  const templates = new GoTemplates(options);
  const template = templates.parse(name, text);
  return {
    execute(data) {
      // A watch executes the template for each event, and the iteration limit applies to each one separately.
      templates.usage.iterations = 0;
      return templates.execute(template, convertIntegersToInt64(data));
    },
  };
}
