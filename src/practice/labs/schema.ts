// The JSON Schema of lab.yaml, used by the loader for validation and by editors for completion. lab.schema.json is
// generated from it.

import { profileNames } from '#cluster/profiles/names.ts';
import { conditionsField } from './checks/condition.ts';
import { checkKinds } from './checks/index.ts';
import type { JsonSchema } from './checks/kind.ts';
import { safeguardGroups } from './checks/safeguards/spec.ts';
import { targetFields, withField } from './checks/target.ts';
import { exemptionsField } from './exemptions.ts';
import { passageFields } from './items/passages.ts';
import { domains } from './lab.ts';
import { embeddedFileFields } from './labFiles.ts';
import { kubernetesField } from './release.ts';
import { skillsField } from './skills.ts';
import { hostFilesField, pageSchema, stepsSchema, tutorialFields } from './steps/schema.ts';
import { valuesField } from './valueLists.ts';

export const stringField = (description: string): JsonSchema => ({ type: 'string', minLength: 1, description });
export const stringListField = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  items: { type: 'string', minLength: 1 },
  description,
});

const lineField = (description: string): JsonSchema => ({
  type: 'string',
  pattern: '^[^\\x00-\\x1f\\x7f-\\x9f]+$',
  description,
});

export const docsField: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Links to the official documentation',
  items: {
    type: 'object',
    properties: {
      title: lineField('The title of the page, on one line'),
      url: { type: 'string', pattern: '^https?://[!-~]+$', description: 'An http or https URL' },
      search: lineField('The search term that finds the page on its site'),
      section: lineField('The heading of the section that has the example'),
    },
    required: ['title', 'url'],
    additionalProperties: false,
  },
};

const itemNumbersField = (description: string): JsonSchema => ({
  type: 'array',
  items: { type: 'integer', minimum: 1 },
  description,
});

const hintField: JsonSchema = {
  anyOf: [
    stringField('A hint about the whole task'),
    {
      type: 'object',
      properties: {
        items: { ...itemNumbersField('The hint is skipped once these items pass'), minItems: 1 },
        text: stringField('The hint, in Markdown'),
      },
      required: ['items', 'text'],
      additionalProperties: false,
    },
  ],
};

const common: Readonly<Record<string, JsonSchema>> = {
  id: { type: 'string', pattern: '^[a-z0-9]+(-[a-z0-9]+)*$', description: 'Unique within the lab; never changes' },
  title: stringField('The name of the check in the results; it must not reveal the answer'),
  why: stringField('One sentence on why the check matters, shown when it or a main condition fails'),
  weight: {
    type: 'integer',
    minimum: 1,
    maximum: 100,
    description: 'Points for this check; the weights of all checks add up to 100',
  },
  maxPoints: {
    type: 'integer',
    minimum: 0,
    maximum: 99,
    description: 'The highest total score while this check fails',
  },
  slight: {
    type: 'boolean',
    description: 'True if breaking this constraint costs only its weight, instead of limiting the score to 60',
  },
  items: itemNumbersField("The numbers of the task's items that this check grades; empty for a constraint"),
  after: itemNumbersField('The numbers of the items that must be done before this check can pass'),
  skills: stringListField("Those of the lab's skills that this check tests; defaults to all"),
};

const onRealCluster: JsonSchema = {
  type: 'object',
  description:
    'An object check that a real cluster grades instead, for half of the points. Every right answer must pass it.',
  properties: {
    title: stringField('The name of that check in the results'),
    ...targetFields,
    with: withField,
    conditions: conditionsField,
    within: {
      type: 'integer',
      minimum: 1,
      maximum: 3600,
      description: 'Seconds for the conditions to become true, as in a converge check',
    },
  },
  required: ['title', 'resource', 'conditions'],
  additionalProperties: false,
};

/** The kinds that test the effect of objects. */
const substitutableKinds = ['converge', 'dns', 'history', 'host', 'probe'];

/** The schema of a check of the given kind, or undefined for an unknown kind. */
export function checkSchema(kind: string, required = ['id', 'title', 'weight']): JsonSchema | undefined {
  const found = checkKinds.find((candidate) => candidate.kind === kind);
  if (!found) return undefined;
  return {
    type: 'object',
    description: found.description,
    properties: {
      kind: { type: 'string', enum: [kind] },
      ...common,
      ...found.fields,
      ...(substitutableKinds.includes(kind) && { onRealCluster }),
    },
    required: ['kind', ...required, ...found.required],
    additionalProperties: false,
  };
}

export const checkKindNames = (): string[] => checkKinds.map(({ kind }) => kind);

export const difficultiesByName: Readonly<Record<string, number>> = { easy: 1, exam: 2, medium: 2, hard: 3 };

/** All fields except the checks, whose schema depends on their kind. */
const labFields: Readonly<Record<string, JsonSchema>> = {
  id: { type: 'string', pattern: '^[a-z0-9]+(-[a-z0-9]+)*$', description: "The name of the lab's directory" },
  title: stringField('One line for the list of labs'),
  domain: {
    type: 'string',
    enum: Object.keys(domains),
    description: 'The curriculum domain, which is also the name of the parent directory',
  },
  competency: stringField('The competency, as worded in the curriculum'),
  skills: skillsField,
  pages: stringListField("IDs of related pages of the built-in documentation; defaults to the competency's first page"),
  docs: docsField,
  difficulty: {
    anyOf: [
      { type: 'integer', enum: [1, 2, 3] },
      { type: 'string', enum: Object.keys(difficultiesByName) },
    ],
    description: 'The level: easy, exam or hard, or its number from 1 to 3',
  },
  minutes: { type: 'integer', minimum: 1, maximum: 60, description: 'The target time for a prepared candidate' },
  profile: { type: 'string', enum: profileNames, description: 'The cluster profile; defaults to standard' },
  kubernetes: kubernetesField,
  namespace: stringField('The namespace of the task'),
  host: stringField('The host on which the task is solved; defaults to the base host'),
  hosts: stringListField('Further hosts that the user may need to connect to'),
  hidesFault: {
    type: 'boolean',
    description: 'Finding a fault is the task, so checks and Live do not reveal it. The default depends on the domain.',
  },
  anywhere: {
    type: 'boolean',
    description:
      'True if the lab also works on a real cluster: neither the setup nor the solution modifies existing objects',
  },
  task: stringField('The task, in Markdown'),
  statedItems: itemNumbersField('In a lab that hides its fault, the numbers of the items that say what to do'),
  ungradedItems: itemNumbersField('The numbers of the items that leave nothing to grade, such as finding a cause'),
  ...passageFields,
  hints: { type: 'array', items: hintField, description: 'Hints, from a nudge to nearly the answer' },
  prepare: stringListField(
    'Setup steps for a new cluster: kubectl commands, `ssh HOST COMMAND` (runs as root), `sleep SECONDS`, `settle`',
  ),
  given: stringListField('Files in files/ that are copied to the home and working directories'),
  hostFiles: hostFilesField,
  login: stringField('The host on which the user starts, as root; by default, the user is candidate on the base host'),
  values: valuesField,
  mayDisable: {
    type: 'array',
    minItems: 1,
    items: { type: 'string', enum: safeguardGroups },
    description: 'In a built-in lab, the safeguards that a correct answer turns off',
  },
  exemptions: exemptionsField,
  explanation: stringField('Why the solution works, in Markdown; shown with the solution'),
  ...embeddedFileFields,
};

/** A built-in lab needs more (ownLab.ts). */
const requiredLabFields = ['task', 'checks'];

/** `checks` is the schema of a step's list of checks. */
const stepLabFields = (checks: JsonSchema): Readonly<Record<string, JsonSchema>> => ({
  intro: pageSchema('The page before the first step'),
  steps: stepsSchema(checks),
  finish: pageSchema('The page after the last step'),
  logDirectory: {
    type: 'string',
    pattern: '^~?/',
    description: 'The directory on the host for the output of background scripts; by default, it is not stored',
  },
});

const requiredStepLabFields = ['title', 'steps'];
const fieldsOfSingleTask = [
  'task',
  'statedItems',
  'ungradedItems',
  'passages',
  'symptoms',
  'hints',
  'checks',
  'mayDisable',
  'anywhere',
  'solution',
  'also',
  'wrong',
];

const labFieldsOfTutorial = ['id', 'title', 'minutes', 'kubernetes', 'skills', 'profile', 'prepare'];
const requiredTutorialFields = [
  'id',
  'order',
  'title',
  'summary',
  'minutes',
  'skills',
  'drills',
  'lab',
  'test',
  'steps',
];

/** The schema that the loader applies first. It validates the checks afterward, each by its kind. */
export function outerLabSchema(hasSteps: boolean, isTutorial: boolean): JsonSchema {
  const checks: JsonSchema = { type: 'array', minItems: 1, items: { type: 'object' } };
  if (isTutorial) {
    const own = Object.entries(labFields).filter(([name]) => labFieldsOfTutorial.includes(name));
    const properties = { ...Object.fromEntries(own), ...tutorialFields(checks) };
    return { type: 'object', properties, required: requiredTutorialFields, additionalProperties: false };
  }
  const shared = Object.entries(labFields).filter(([name]) => !fieldsOfSingleTask.includes(name));
  return {
    type: 'object',
    properties: hasSteps ? { ...Object.fromEntries(shared), ...stepLabFields(checks) } : { ...labFields, checks },
    required: hasSteps ? requiredStepLabFields : requiredLabFields,
    additionalProperties: false,
  };
}

/** A list of checks for editors. */
const checkListSchema = (description: string): JsonSchema => {
  const items = { $ref: '#/definitions/check' };
  return { type: 'array', minItems: 1, description, items: { allOf: [items] } };
};

/** The complete schema as a document for editors. */
export const labSchema = (): Record<string, unknown> => ({
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A cka-lab lab',
  type: 'object',
  properties: {
    ...labFields,
    checks: checkListSchema('The checks that grade the final state; without weights, they count equally'),
    ...stepLabFields(checkListSchema('The checks of the step; without weights, they count equally')),
  },
  if: { required: ['steps'] },
  // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword
  then: { required: requiredStepLabFields, propertyNames: { not: { enum: fieldsOfSingleTask } } },
  else: { required: requiredLabFields, propertyNames: { not: { enum: Object.keys(stepLabFields({})) } } },
  additionalProperties: false,
  definitions: {
    check: {
      type: 'object',
      properties: { kind: { enum: checkKindNames() } },
      required: ['kind'],
      allOf: checkKindNames().map((kind) => ({
        if: { properties: { kind: { const: kind } } },
        // biome-ignore lint/suspicious/noThenProperty: `then` is a JSON Schema keyword
        then: checkSchema(kind, []),
      })),
    },
  },
});
