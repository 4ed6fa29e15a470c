// Loads a tutorial from its YAML file. Errors are reported with file, line and column.
import type { Json } from '#lib/json.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { withCheckDefaults } from '../drills/load.ts';
import { validateCheck, validateSetupSteps } from '../load.ts';
import { PositionedYaml } from '../positionedYaml.ts';
import { stringListField } from '../schema.ts';
import { type Skill, validateSkillIds } from '../skills.ts';
import { type SchemaViolation, validateAgainstSchema } from '../validate.ts';
import { listExpectations, type TutorialStep, type Tutorial } from './tutorial.ts';
import { kubernetesField } from '../release.ts';

/** The check kinds that are read-only and do not advance the clock. */
const readOnlyCheckKinds = ['authz', 'file', 'host', 'object'];

const textField = (description: string): JsonSchema => ({ type: 'string', minLength: 1, description });

const textMapField = (description: string): JsonSchema => ({
  type: 'object',
  additionalProperties: { type: 'string', minLength: 1 },
  description,
});

const schema: JsonSchema = {
  type: 'object',
  properties: {
    id: { type: 'string', pattern: '^[a-z]+$', description: 'The file name' },
    order: { type: 'integer', minimum: 1, description: 'The position in the list of tutorials' },
    title: textField('The name in the list of tutorials'),
    summary: textField('One sentence on what the tutorial teaches'),
    minutes: { type: 'integer', minimum: 1, description: 'How long the tutorial takes' },
    kubernetes: kubernetesField,
    skills: { type: 'array', items: textField('An ID from labs/skills.yaml') },
    drills: stringListField('The IDs of the drills that practice the commands'),
    lab: textField('The ID of the easiest lab on the topic'),
    cleanup: stringListField('Commands that delete the objects of the tutorial when it is finished'),
    expectations: textMapField('The text of each `expect` name'),
    steps: {
      type: 'array',
      minItems: 1,
      items: {
        type: 'object',
        properties: {
          id: { type: 'string', pattern: '^[a-z]+$', description: 'Unique within the tutorial; never changes' },
          title: textField('The heading'),
          instructions: textField('Shown until the step is complete'),
          explanation: textField('Shown when the step is complete'),
          hint: textField('Hides the commands until the user requests the answer'),
          also: { type: 'array', items: stringListField('Another correct answer, which the tests prove') },
          host: textField('The host on which the user types, or `any`; defaults to the base host'),
          files: textMapField('Files to write before the step, by path in the home directory'),
          output: stringListField('Regular expressions that the output of one command must all match'),
          prepare: stringListField('Setup steps: kubectl and ssh commands'),
          type: stringListField('The commands that the user types; omit it for a step that only waits'),
          remove: {
            type: 'string',
            minLength: 1,
            description: 'The command that deletes the object of the first check, if it exists but does not match',
          },
          repairs: {
            type: 'boolean',
            description: 'Show this step as a reminder if the user leaves while the first check fails',
          },
          comes: stringListField('The `expect` names that become true without user action'),
          instead: textMapField('Alternative commands, by the `expect` name that is not met'),
          skip: { type: 'integer', minimum: 1, description: 'Seconds that the user can skip' },
          checks: {
            type: 'array',
            minItems: 1,
            items: { type: 'object' },
            description: `Checks that complete the step; kinds: ${readOnlyCheckKinds.join(', ')}`,
          },
        },
        required: ['id', 'title', 'instructions', 'explanation'],
        additionalProperties: false,
      },
    },
  },
  required: ['id', 'order', 'title', 'summary', 'minutes', 'skills', 'drills', 'lab', 'steps'],
  additionalProperties: false,
};

function findPatternError(pattern: string): string | undefined {
  try {
    new RegExp(pattern);
    return undefined;
  } catch (error) {
    return (error as SyntaxError).message;
  }
}

function validateCompletion({ checks, output = [], hint, skip }: Json, i: number): SchemaViolation[] {
  const path = ['steps', i];
  if (!checks && output.length === 0) return [{ path, message: 'a step needs `checks` or `output`' }];
  if (hint && (output.length > 0 || skip))
    return [{ path: [...path, 'hint'], message: 'a step with a hint cannot have `output` or `skip`' }];
  return output.flatMap((pattern: string, j: number) => {
    const message = findPatternError(pattern);
    return message ? [{ path: [...path, 'output', j], message }] : [];
  });
}

function validateExpectations({ steps, expectations = {} }: Json): SchemaViolation[] {
  return steps.flatMap(({ checks = [] }: Json, i: number) =>
    withCheckDefaults(checks).flatMap((check, j) =>
      listExpectations(check)
        .filter((name) => !Object.hasOwn(expectations, name))
        .map((name) => ({ path: ['steps', i, 'checks', j], message: `"${name}" is missing from \`expectations\`` })),
    ),
  );
}

function validateStep({ checks = [], prepare }: Json, i: number): SchemaViolation[] {
  const path = ['steps', i];
  const waitIndex = (prepare ?? []).findIndex((line: string) => /^(sleep|settle|rest)\b/.test(line));
  return [
    ...withCheckDefaults(checks).flatMap((check, j): SchemaViolation[] =>
      readOnlyCheckKinds.includes(check.kind)
        ? validateCheck(check, [...path, 'checks', j], {})
        : [
            {
              path: [...path, 'checks', j, 'kind'],
              message: `must be one of ${readOnlyCheckKinds.join(', ')}, because tutorials run in the user's sandbox`,
            },
          ],
    ),
    ...validateSetupSteps(prepare, [...path, 'prepare']),
    ...(waitIndex < 0
      ? []
      : [{ path: [...path, 'prepare', waitIndex], message: 'the setup of a tutorial step cannot wait' }]),
  ];
}

/** `file` is the path shown in error messages. */
export function loadTutorial(file: string, source: string, skills?: readonly Skill[]): Tutorial {
  const placed = new PositionedYaml(file, source);
  const { value } = placed;
  placed.throwIfInvalid(validateAgainstSchema(schema, value));
  placed.requireFileName('id');
  placed.throwIfInvalid(validateSkillIds(value, skills));
  placed.requireUniqueIds('steps', 'step');
  placed.throwIfInvalid(value.steps.flatMap(validateStep));
  placed.throwIfInvalid(value.steps.flatMap(validateCompletion));
  placed.throwIfInvalid(validateSetupSteps(value.cleanup, ['cleanup']));
  placed.throwIfInvalid(validateExpectations(value));
  return {
    cleanup: [],
    expectations: {},
    ...value,
    steps: value.steps.map(
      ({ checks = [], ...rest }: Json): TutorialStep => ({
        prepare: [],
        type: [],
        ...rest,
        checks: withCheckDefaults(checks),
      }),
    ),
  };
}
