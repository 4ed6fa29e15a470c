// The JSON Schemas of the files in labs/incidents. fault.schema.json is generated from the schema of a fault.
import { profileNames } from '#cluster/profiles/names.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { flowList } from '../checks/traffic/spec.ts';
import { passageField } from '../items/passages.ts';
import { kubernetesField } from '../release.ts';
import { stringField, stringListField } from '../schema.ts';
import { skillsField } from '../skills.ts';
import { faultLayerNames } from './layers.ts';
import { observationNames } from './observations.ts';
import { symptomNames } from './symptoms.ts';
import { candidateKinds } from './types.ts';

const objectSchema = (
  required: Readonly<Record<string, JsonSchema>>,
  optional: Readonly<Record<string, JsonSchema>> = {},
): JsonSchema => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
  additionalProperties: false,
});

const id: JsonSchema = { type: 'string', pattern: '^[a-z0-9]+(-[a-z0-9]+)*$', description: 'The file name' };

const expectedOutputField = (description: string, optional: Record<string, JsonSchema> = {}): JsonSchema => ({
  ...objectSchema(
    {
      run: stringField('A command for the base host'),
      pattern: stringField('A JavaScript regular expression for its output, including stderr'),
    },
    optional,
  ),
  description,
});

const inject: JsonSchema = {
  type: 'array',
  minItems: 1,
  description: 'Scripts that run as root and stop at the first error: a string for the base host, or `host` and `run`',
  items: {
    anyOf: [
      stringField('A script for the base host'),
      objectSchema({ host: stringField('`controlplane` or `__NODE__`'), run: stringField('A script for that host') }),
    ],
  },
};

const fieldSelection = {
  object: stringField('The kind and the name of a workload, such as `Deployment __TIER__`'),
  field: stringField('A regular expression for the names of the fields, as findings print them'),
};

const observed: JsonSchema = {
  ...objectSchema(
    { as: { type: 'string', enum: observationNames, description: 'An observation of the symptom' } },
    { subject: { anyOf: [stringField('A node or a Deployment'), { type: 'integer', description: 'A status code' }] } },
  ),
  description: 'What the ticket of level 1 reports',
};

const verdict = objectSchema(
  {},
  { right: stringField('Why the repair must score 100'), wrong: stringField('Why it must score less than 66') },
);

export const faultSchema = objectSchema(
  {
    id,
    layer: { type: 'string', enum: faultLayerNames, description: 'The layer that contains the cause' },
    title: stringField('The cause, in one sentence without placeholders or a final period'),
    symptom: { type: 'string', enum: symptomNames, description: 'What the ticket reports' },
    observed,
    passage: passageField('The passage of the built-in documentation that teaches the cause and its repair'),
    inject,
    evidence: expectedOutputField('Matches while the fault is present, and no longer after a repair', {
      isError: {
        type: 'boolean',
        description: 'The command prints an error, and not the faulty setting, so the second hint may show it',
      },
      unless: expectedOutputField(
        'Matches once the other side of the mismatch has been changed, which leaves the evidence',
      ),
    }),
    investigation: stringField('The read-only steps from the symptom to the cause, with the comments of a solution'),
    repair: stringField('One repair, as titled steps of a script for the base host'),
    explanation: stringField('How the evidence leads to the cause, and why the repair works, in Markdown'),
  },
  {
    skills: { ...skillsField, description: `${skillsField.description}; defaults to those of the layer` },
    initClient: stringField(
      'The tier whose init container fails to use the network; the solution restarts it after an earlier repair',
    ),
    trace: stringField(
      'Steps before the investigation that follow the failing request; omitted if another fault breaks it too',
    ),
    needs: stringListField('The features that the application must have'),
    changes: stringListField('What the fault modifies; faults that modify the same thing are never combined'),
    keep: {
      type: 'array',
      minItems: 1,
      items: { type: 'string', pattern: '^[a-z0-9.]+/[^/]+$', description: 'RESOURCE/NAME' },
      description: "Objects that the fault adds to the application's namespace and that a repair must not disable",
    },
    mayAllow: flowList('Connections that a repair may allow although a healthy or kept NetworkPolicy denies them'),
    mayChange: {
      type: 'array',
      minItems: 1,
      items: objectSchema(fieldSelection, { to: stringField('A regular expression for the new value') }),
      description: 'Fields to which a repair may give a value that is neither the healthy nor the broken one',
    },
    mustKeep: {
      type: 'array',
      minItems: 1,
      items: objectSchema(fieldSelection),
      description: 'Fields that the fault adds to the application and that a repair must not remove',
    },
    also: stringListField('Other correct repairs'),
    wrong: stringListField('Incomplete or harmful repairs, which must score less than 66'),
    temporary: stringListField('Repairs that last only until the next reboot, which must fail only that check'),
    verification: stringField('A last step of the solution, which reveals the temporary repairs'),
    candidates: {
      ...objectSchema({}, Object.fromEntries(candidateKinds.map((kind) => [kind, verdict]))),
      description: 'Verdicts on the repairs that the proofs derive from the fault',
    },
  },
);

export const distractionSchema = objectSchema({
  id,
  inject,
  explanation: stringField('One sentence for the solution on why this is harmless'),
});

export const applicationSchema = objectSchema(
  {
    id,
    profile: { type: 'string', enum: profileNames, description: 'The cluster profile' },
    features: stringListField('What faults can rely on in addition to the common conventions'),
    names: {
      type: 'array',
      minItems: 1,
      description: 'Alternative sets of names; each key is a placeholder',
      items: {
        type: 'object',
        required: ['ns', 'front', 'back', 'store', 'job'],
        additionalProperties: { type: 'string' },
      },
    },
    description: stringField('The architecture, in one or two sentences for the task'),
    request: expectedOutputField('A request to the external endpoint, and its healthy response'),
    listRoutes: stringField('A command that lists what routes an external request to the first Service'),
    data: expectedOutputField('Prints the data that `prepare` stored'),
    prepare: stringListField('Setup steps that store the data after the application has started'),
    manifest: stringField('The objects of the application'),
  },
  {
    kubernetes: kubernetesField,
    isolated: stringListField('HOST:PORT addresses that Pods in other namespaces must not reach'),
  },
);

/** The schema of a fault as a document for editors. */
export const faultSchemaDocument = (): Record<string, unknown> => ({
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A fault for cka-lab incidents',
  ...faultSchema,
});
