// Loads the drills of one group from their file. Every error is reported with its file, line and column.

import { profileNames } from '#cluster/profiles/names.ts';
import type { Json } from '#lib/json.ts';
import type { CheckSpec, JsonSchema } from '../checks/kind.ts';
import { exemptionsField } from '../exemptions.ts';
import type { ValueLists } from '../lab.ts';
import { validateCheck, validateSetupSteps } from '../load.ts';
import { PositionedYaml } from '../positionedYaml.ts';
import { describeUndefinedPlaceholder, kubernetesField, releasePlaceholdersOf } from '../release.ts';
import { checkKindNames, stringField, stringListField } from '../schema.ts';
import { type Skill, skillsField, validateSkillIds } from '../skills.ts';
import { type SchemaValuePath, type SchemaViolation, validateAgainstSchema } from '../validate.ts';
import { definedPlaceholders, validateValues, valuesField } from '../valueLists.ts';
import { placeholderNamesIn } from '../values.ts';
import { type Drill, drillGroups } from './drill.ts';
import { parseEditorCommand, takesDiff } from './edits.ts';

const solutionsField = (description: string): JsonSchema => ({
  type: 'array',
  minItems: 1,
  items: { type: 'array', minItems: 1, items: { type: 'string', minLength: 1 } },
  description,
});

const schema: JsonSchema = {
  type: 'object',
  properties: {
    group: { type: 'string', enum: Object.keys(drillGroups), description: 'The file name' },
    skills: { ...skillsField, description: 'The skills of every drill in the file that does not list its own' },
    kubernetes: kubernetesField,
    values: { ...valuesField, description: 'Lists that every drill in the file can use' },
    drills: {
      type: 'array',
      minItems: 1,
      items: {
        type: 'object',
        properties: {
          id: {
            type: 'string',
            pattern: '^dr-[a-z0-9]+(-[a-z0-9]+)*$',
            description: 'Unique among all drills; never changes',
          },
          skills: skillsField,
          title: stringField('A short label that names the command; defaults to the ID'),
          par_seconds: {
            type: 'integer',
            minimum: 1,
            maximum: 600,
            description: 'The target time for a practiced user',
          },
          goal: stringField('The goal, in one or two sentences of Markdown'),
          tip: stringField('Markdown that is shown as the hint, and with the solution'),
          onlyLesson: { type: 'boolean', description: 'Nothing else teaches the subject of this lookup drill' },
          profile: { type: 'string', enum: profileNames, description: 'The cluster profile; defaults to standard' },
          kubernetes: kubernetesField,
          prepare: stringListField('kubectl commands, `sleep SECONDS`, `settle`'),
          files: { type: 'object', additionalProperties: { type: 'string' }, description: 'File contents by name' },
          given: stringListField('Files that are copied to the home directory'),
          checks: {
            type: 'array',
            minItems: 1,
            items: { type: 'object' },
            description: `Checks of the final state; kinds: ${checkKindNames().join(', ')}. id, title and weight are optional`,
          },
          solution: stringListField('Commands that reach the goal'),
          edited: {
            type: 'object',
            additionalProperties: { type: 'string' },
            description: 'The finished contents of each file that the solution opens with `vim FILE`',
          },
          diff: {
            type: 'array',
            minItems: 1,
            items: { type: 'string', pattern: '^[-+ ]' },
            description: 'The lines of the change to make in `kubectl edit` or `sudo vim FILE`',
          },
          also: solutionsField('Other correct solutions'),
          wrong: solutionsField('Incorrect solutions'),
          exemptions: exemptionsField,
          values: valuesField,
        },
        required: ['id', 'par_seconds', 'goal', 'checks', 'solution'],
        additionalProperties: false,
      },
    },
  },
  required: ['group', 'drills'],
  additionalProperties: false,
};

/** Fills in the id, title and weight that every lab check needs. The points are divided evenly among the checks. */
const withCheckDefaults = (checks: readonly Json[]): CheckSpec[] =>
  checks.map((check, i) => ({
    id: `check-${i + 1}`,
    title: `check ${i + 1}`,
    weight: Math.floor(100 / checks.length) + (i < 100 % checks.length ? 1 : 0),
    ...check,
  }));

/** Adds the file's lists that the drill uses but does not define itself. */
function withSharedValues(drill: Json, shared: ValueLists = {}): Json {
  const own = definedPlaceholders(drill.values).map(({ name }) => name);
  const needed = placeholderNamesIn(JSON.stringify(drill)).filter((name) => !own.includes(name));
  const lists = Object.entries(shared).filter(([key, list]) =>
    definedPlaceholders({ [key]: list }).some(({ name }) => needed.includes(name)),
  );
  return lists.length === 0 ? drill : { ...drill, values: { ...Object.fromEntries(lists), ...drill.values } };
}

function validateEditorSteps(
  { solution, edited = {}, diff }: Pick<Drill, 'solution' | 'edited' | 'diff'>,
  path: SchemaValuePath,
): SchemaViolation[] {
  if (diff && solution.filter(takesDiff).length !== 1)
    return [
      {
        path: [...path, 'diff'],
        message: 'the solution must have one "kubectl edit" or "sudo vim" command',
        key: true,
      },
    ];

  const opened = solution.map(parseEditorCommand);
  const unopened = Object.keys(edited).filter((name) => !opened.includes(name));
  return unopened.map((name) => ({
    path: [...path, 'edited', name],
    message: `the solution does not have the command "vim ${name}"`,
    key: true,
  }));
}

/** `drill` includes the shared values that it uses, and `ownValues` does not. */
function validateDrill(drill: Json, ownValues: ValueLists | undefined, i: number): SchemaViolation[] {
  const path = ['drills', i];
  const errors: SchemaViolation[] = withCheckDefaults(drill.checks).flatMap((check, j) =>
    validateCheck(check, [...path, 'checks', j], drill),
  );
  (drill.given ?? []).forEach((name: string, j: number) => {
    if (drill.files?.[name] === undefined)
      errors.push({ path: [...path, 'given', j], message: `${name} is not defined in files` });
  });

  errors.push(...validateEditorSteps(drill, path), ...validateSetupSteps(drill.prepare, [...path, 'prepare']));
  const used = new Set(placeholderNamesIn(JSON.stringify(drill)));
  const known = [...definedPlaceholders(drill.values).map(({ name }) => name), ...releasePlaceholdersOf(drill)];
  for (const name of used)
    if (!known.includes(name)) errors.push({ path, message: describeUndefinedPlaceholder(name) });
  errors.push(...validateValues(ownValues, used, [...path, 'values']));
  return errors;
}

/** `file` is the name used in error messages, such as `labs/drills/pods.yaml`. */
export function loadDrills(file: string, source: string, skills?: readonly Skill[]): Drill[] {
  const document = new PositionedYaml(file, source);
  const { value } = document;
  document.throwIfInvalid(validateAgainstSchema(schema, value));
  document.requireFileName('group');
  document.requireUniqueIds('drills', 'drill');
  document.throwIfInvalid(validateValues(value.values, new Set(placeholderNamesIn(source)), ['values']));
  document.throwIfInvalid([
    ...validateSkillIds(value, skills),
    ...value.drills.flatMap((drill: Json, i: number) => validateSkillIds(drill, skills, ['drills', i])),
  ]);

  const shared = value.kubernetes === undefined ? {} : { kubernetes: value.kubernetes };
  const drills = value.drills.map((drill: Json) => withSharedValues({ ...shared, ...drill }, value.values));
  document.throwIfInvalid(drills.flatMap((drill: Json, i: number) => validateDrill(drill, value.drills[i].values, i)));
  return drills.map(
    ({ par_seconds, checks, ...rest }: Json): Drill => ({
      title: rest.id.replace('dr-', ''),
      skills: value.skills ?? [],
      profile: 'standard',
      prepare: [],
      files: {},
      given: [],
      also: [],
      wrong: [],
      ...rest,
      group: value.group,
      par: par_seconds,
      checks: withCheckDefaults(checks),
    }),
  );
}
