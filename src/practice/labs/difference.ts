// Loads a wrong answer or another solution that is written as its difference from solution.sh.

import type { JsonSchema } from './checks/kind.ts';
import { formatLabel } from './items/labels.ts';
import { PositionedYaml } from './positionedYaml.ts';
import { stringField } from './schema.ts';
import { validateAgainstSchema } from './validate.ts';

interface Difference {
  description: string;
  breaks?: (number | string)[];
  before?: string;
  replace?: { from: string; to: string; all?: boolean }[];
  after?: string;
}

const replacementSchema: JsonSchema = {
  type: 'object',
  properties: {
    from: stringField('Text in the commands of solution.sh'),
    to: { type: 'string', description: 'Its replacement' },
    all: { type: 'boolean', description: 'Whether the text may occur more than once' },
  },
  required: ['from', 'to'],
  additionalProperties: false,
};

const differenceSchema: JsonSchema = {
  type: 'object',
  properties: {
    description: stringField('The comment at the start of the script'),
    breaks: {
      type: 'array',
      minItems: 1,
      items: {
        anyOf: [
          { type: 'integer', minimum: 1 },
          { type: 'string', enum: ['constraints'] },
        ],
      },
      description: 'The items that a wrong answer breaks',
    },
    before: stringField('Commands that run before the solution'),
    replace: { type: 'array', minItems: 1, items: replacementSchema },
    after: stringField('Commands that run after the solution'),
  },
  required: ['description'],
  additionalProperties: false,
};

/** Removes the lines that only describe a solution's steps. The lines of a here-document stay. */
export function withoutComments(script: string): string {
  let delimiter: string | undefined;
  const isCommand = (line: string): boolean => {
    const isData = delimiter !== undefined;
    if (!isData && /^(#|$)/.test(line)) return false;
    if (line.trim() === delimiter) delimiter = undefined;
    else delimiter ??= /(?<!<)<<-? *['"]?(\w+)/.exec(line)?.[1];
    return true;
  };
  return script
    .split('\n')
    .filter(isCommand)
    .map((line) => `${line}\n`)
    .join('');
}

/** Returns the whole script. Throws a `LabError` if the difference no longer applies to the solution. */
export function expandDifference(file: string, source: string, solution: string): string {
  const document = new PositionedYaml(file, source);
  document.throwIfInvalid(validateAgainstSchema(differenceSchema, document.value));

  const { description, breaks, before, replace = [], after }: Difference = document.value;
  if (!before && !after && replace.length === 0)
    document.throwIfInvalid([{ path: [], message: 'must have before, replace or after' }]);

  let commands = withoutComments(solution);
  for (const [i, { from, to, all }] of replace.entries()) {
    const parts = commands.split(from);
    if (parts.length === 1 || (parts.length > 2 && !all))
      document.throwIfInvalid([
        {
          path: ['replace', i, 'from'],
          message: `must occur once in solution.sh, but occurs ${parts.length - 1} times`,
        },
      ]);
    commands = parts.join(to);
  }

  const parts = [description.trim().replace(/^/gm, '# '), breaks && formatLabel(breaks), before, commands, after];
  return parts.flatMap((part) => (part ? [`${part.trimEnd()}\n`] : [])).join('');
}
