// The JSON Schema of a lab's pages, of the fields that a tutorial adds, and of a lab's files on hosts.
import type { JsonSchema } from '../checks/kind.ts';

const text = (description: string): JsonSchema => ({ type: 'string', minLength: 1, description });
const list = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  items: text('An entry'),
  description,
});
const map = (description: string, entry = 'A bash script'): JsonSchema => ({
  type: 'object',
  additionalProperties: text(entry),
  description,
});

const pageFields = {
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
const stepFields = (checks: JsonSchema) => ({
  ...pageFields,
  hints: list('Hints, which are shown as folded sections'),
  checks,
  solution: text('The commands that solve the step; required by `cka-lab lab test` if the step has checks'),
  also: map('Other correct solutions, by name'),
  wrong: map('Typical mistakes, by name'),
});

const stepList = (properties: Record<string, JsonSchema>, required: readonly string[]): JsonSchema => ({
  type: 'array',
  minItems: 1,
  description: 'Steps that open one after another. They replace `task`, `hints` and `checks`.',
  items: { type: 'object', properties, required, additionalProperties: false },
});

export const stepsSchema = (checks: JsonSchema): JsonSchema => stepList(stepFields(checks), ['text']);

const predictionField: JsonSchema = {
  type: 'object',
  description: 'A question about the result, which the user may answer before running the command',
  properties: {
    question: text('One short question'),
    verify: text('For the proof: a command that shows the result, if the last command of the solution does not'),
    choices: {
      type: 'array',
      minItems: 2,
      description: 'Two to four choices, of which one is right',
      items: {
        type: 'object',
        properties: {
          text: text('A few words'),
          output: text('For the right choice: a regular expression that the real output must match'),
          feedback: text('For a wrong choice: one sentence that corrects the belief'),
        },
        required: ['text'],
        additionalProperties: false,
      },
    },
  },
  required: ['question', 'choices'],
  additionalProperties: false,
};

const tutorialStepFields = {
  id: { type: 'string', pattern: '^[a-z]+$', description: 'Unique within the tutorial; never changes' },
  explanation: text('Shown when the step is complete'),
  scrollUp: { type: 'boolean', description: 'The explanation refers to output that has left a small terminal' },
  diagram: text('A small text diagram, which is shown below the explanation'),
  live: {
    type: 'string',
    enum: ['architecture', 'components', 'connection', 'scores', 'logs'],
    description: 'The Live picture that is shown above the terminal',
  },
  prediction: predictionField,
  challenge: {
    type: 'boolean',
    description: 'A task whose solution is shown only if the user gives up. By default, its hint names the commands.',
  },
  host: text('The host on which the user types, or `any`; defaults to the base host'),
  given: list('Files in files/ that are copied to the home directory before the step'),
  output: list('Regular expressions that the output of one command must all match'),
  remove: text('The command that deletes the object of the first check, if it exists but does not match'),
  repairs: { type: 'boolean', description: 'Show the solution if the user leaves while the first check fails' },
  eventually: list('The `expect` names that become true without user action'),
  instead: map('Alternative commands, by the `expect` name that is not met', 'A command'),
  skip: { type: 'integer', minimum: 1, description: 'Seconds that the user can skip when only waiting remains' },
  edit: text('What to change in the editor that the solution opens, as a diff whose hunks are separated by @@'),
  replay: text("Commands that replace the solution in a replay, because it would affect the user's other objects"),
  replayUntil: text('The ID of the step that undoes this one. The replay for a later step omits this one.'),
} as const;

/** A tutorial's steps have no scripts, which would advance the clock of the user's sandbox. */
export function tutorialFields(checks: JsonSchema): Record<string, JsonSchema> {
  const { background: _background, foreground: _foreground, ...shared } = stepFields(checks);
  return {
    kind: { type: 'string', enum: ['tutorial'] },
    order: { type: 'integer', minimum: 1, description: 'The position in the list of tutorials' },
    summary: text('One sentence on what the tutorial teaches'),
    terms: list('The terms that the tutorial introduces, each of which has a section in the glossary'),
    drills: list('The IDs of the drills that practice the commands'),
    lab: text('The ID of the easiest lab on the topic, or FAMILY/GOAL or incident/FAULT for a task of level 1'),
    test: list('The subjects of its test: FAMILY/GOAL for a task of level 2, or incident/FAULT for one of level 1'),
    testChoices: list('The choices that the shape of a generated test may have'),
    cleanup: list('Commands that delete the objects of the tutorial when it is finished'),
    reset: list('Commands that run before `cleanup` when a step is restored, to undo what only a step would undo'),
    movedSteps: map('For each step that has left the tutorial, the step at which to resume', 'The ID of a step'),
    expectations: map('The text of each `expect` name', 'A text'),
    steps: stepList({ ...shared, ...tutorialStepFields }, ['id', 'title', 'text', 'explanation']),
  };
}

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
      path: { type: 'string', pattern: '^~?/.*[^/]$', description: 'The path on the host: absolute, or ~/NAME' },
      mode: { type: 'string', pattern: fileModePattern, description: 'A mode for chmod, such as "0600" or +x' },
    },
    required: ['file', 'host', 'path'],
    additionalProperties: false,
  },
};
