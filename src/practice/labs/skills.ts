// The skills of the curriculum (labs/skills.yaml), and the `skills` field with which exercises and pages refer to them.

import { didYouMean } from '#lib/formats/editDistance.ts';
import type { Json } from '#lib/json.ts';
import type { JsonSchema } from './checks/kind.ts';
import { domains, type ExamDomain } from './lab.ts';
import { PositionedYaml } from './positionedYaml.ts';
import { type SchemaValuePath, type SchemaViolation, validateAgainstSchema } from './validate.ts';

export interface Skill {
  id: string;
  title: string;
  domain: ExamDomain;
  /** The competency, as worded in the curriculum. */
  competency: string;
}

export const skillsField: JsonSchema = {
  type: 'array',
  minItems: 1,
  items: { type: 'string', minLength: 1 },
  description: 'The IDs of the skills that it trains, from labs/skills.yaml, with the main skill first',
};

const competenciesField: JsonSchema = {
  type: 'object',
  additionalProperties: { type: 'object', additionalProperties: { type: 'string', minLength: 1 } },
};

const schema: JsonSchema = {
  type: 'object',
  properties: Object.fromEntries(Object.keys(domains).map((domain) => [domain, competenciesField])),
  additionalProperties: false,
};

export function loadSkills(file: string, source: string): Skill[] {
  const document = new PositionedYaml(file, source);
  document.throwIfInvalid(validateAgainstSchema(schema, document.value));
  const skills = (Object.keys(document.value) as ExamDomain[]).flatMap((domain) =>
    Object.entries<Record<string, string>>(document.value[domain]).flatMap(([competency, titles]) =>
      Object.entries(titles).map(([id, title]): Skill => ({ id, title, domain, competency })),
    ),
  );
  document.throwIfInvalid(
    skills
      .filter(({ id }, i) => skills.findIndex((other) => other.id === id) < i)
      .map(({ id, domain, competency }) => ({
        path: [domain, competency, id],
        message: `duplicate skill id "${id}"`,
        key: true,
      })),
  );
  return skills;
}

/** Reports unknown IDs in the `skills` list of the object at `path`. Reports nothing if `known` is not available. */
export function validateSkillIds(
  owner: Json,
  known: readonly Skill[] | undefined,
  path: SchemaValuePath = [],
): SchemaViolation[] {
  if (!known || !Array.isArray(owner?.skills)) return [];
  const ids = known.map(({ id }) => id);
  return owner.skills.flatMap((id: Json, i: number): SchemaViolation[] =>
    typeof id !== 'string' || ids.includes(id)
      ? []
      : [{ path: [...path, 'skills', i], message: `labs/skills.yaml has no skill "${id}".${didYouMean(id, ids)}` }],
  );
}
