// The JSON Schema of a lab's pages and of its files on hosts.
import type { JsonSchema } from '../checks/kind.ts';

const text = (description: string): JsonSchema => ({ type: 'string', minLength: 1, description });
const list = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  items: text('An entry'),
  description,
});
const scripts = (description: string): JsonSchema => ({
  type: 'object',
  additionalProperties: text('A bash script'),
  description,
});

const pageFields: Readonly<Record<string, JsonSchema>> = {
  title: text('The heading of the page'),
  text: text('Markdown. <details> folds a section, and {{exec}} after code lets the user type it with one key.'),
  prepare: list('Setup commands, as in the `prepare` of the lab, that run when the page opens'),
  background: text('A script in files/ that runs as root when the page opens'),
  foreground: text("A script in files/ that runs at the same time in the user's shell; cd and export persist"),
};

export const pageSchema = (description: string): JsonSchema => ({
  type: 'object',
  description,
  properties: pageFields,
  required: ['text'],
  additionalProperties: false,
});

/** `checks` is the schema of a step's list of checks. */
export const stepsSchema = (checks: JsonSchema): JsonSchema => ({
  type: 'array',
  minItems: 1,
  description: 'Steps that open one after another. They replace `task`, `hints` and `checks`.',
  items: {
    type: 'object',
    properties: {
      ...pageFields,
      hints: list('Hints, which are shown as folded sections'),
      checks,
      solution: text('The commands that solve the step; required by `cka-lab lab test` if the step has checks'),
      also: scripts('Other correct solutions, by name'),
      wrong: scripts('Typical mistakes, by name'),
    },
    required: ['text'],
    additionalProperties: false,
  },
});

/** Octal, or symbolic as for chmod. */
export const fileModePattern = '^([0-7]{3,4}|[ugoa]*[-+=][rwxXst]*(,[ugoa]*[-+=][rwxXst]*)*)$';

export const hostFilesField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Files that are copied to hosts before the setup',
  items: {
    type: 'object',
    properties: {
      file: text('The name of a file in files/'),
      host: text('The host: base, controlplane, node01, ...'),
      path: { type: 'string', pattern: '^/.*[^/]$', description: 'The absolute path of the file on the host' },
      mode: { type: 'string', pattern: fileModePattern, description: 'A mode for chmod, such as "0600" or +x' },
    },
    required: ['file', 'host', 'path'],
    additionalProperties: false,
  },
};
