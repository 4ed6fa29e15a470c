// The fields of lab.yaml that link a task's items and symptoms to passages of the documentation.
import type { CheckSpec, JsonSchema } from '../checks/kind.ts';
import type { Lab } from '../lab.ts';
import type { DocsPage } from '../pages/page.ts';
import { findPassage } from '../pages/passages.ts';
import type { PassageId, SymptomHelp } from '../pages/references.ts';
import type { SchemaValuePath, SchemaViolation } from '../validate.ts';
import { listTaskItems } from './text.ts';

/** A symptom as in lab.yaml. Without `items`, it belongs to those that no other symptom names. */
interface WrittenSymptom extends SymptomHelp {
  items?: readonly number[];
}

type WrittenPassages = Pick<Lab, 'task' | 'passages'> & { symptoms?: readonly WrittenSymptom[] };

export const passageField = (description: string): JsonSchema => ({
  type: 'string',
  pattern: '^[a-z0-9-]+#[a-z0-9-]+$',
  description: `${description}, as PAGE#SECTION`,
});

export const passageFields: Readonly<Record<string, JsonSchema>> = {
  passages: {
    type: 'object',
    description:
      'By item number, the passage of the built-in documentation that teaches the item, or the cause of its hidden fault',
    additionalProperties: passageField('A passage'),
  },
  symptoms: {
    type: 'array',
    minItems: 1,
    description: 'In a lab that hides its fault, the help for what the task reports. It must not reveal the cause.',
    items: {
      type: 'object',
      properties: {
        passage: passageField('The passage on how to investigate the symptom'),
        tutorial: { type: 'string', minLength: 1, description: 'The ID of the tutorial that teaches this' },
        items: {
          type: 'array',
          minItems: 1,
          items: { type: 'integer', minimum: 1 },
          description: 'The items with this symptom; defaults to those that no other symptom names',
        },
      },
      required: ['passage'],
      additionalProperties: false,
    },
  },
};

/** An item without a passage of its own has that of the first item that it waits for. */
export function findItemPassageId(
  { passages = {}, checks }: Pick<Lab, 'passages' | 'checks'>,
  item: number,
): PassageId | undefined {
  const awaited = checks.flatMap(({ items, after = [] }) => (items?.includes(item) ? after : []));
  return [item, ...awaited].map((number) => passages[number]).find(Boolean);
}

/** Replaces the items of each symptom with their checks. */
export function linkSymptoms(
  symptoms: readonly WrittenSymptom[] | undefined,
  checks: readonly CheckSpec[],
): Pick<Lab, 'symptoms'> {
  if (!symptoms?.length) return {};

  const isOf = ({ items = [] }: CheckSpec, symptom: WrittenSymptom): boolean =>
    items.some((item) => symptom.items?.includes(item));
  const others = checks.filter((check) => !symptoms.some((symptom) => isOf(check, symptom)));

  return {
    symptoms: symptoms.map((symptom) => {
      const { items, ...help } = symptom;
      const own = items ? checks.filter((check) => isOf(check, symptom)) : others;
      return { ...help, checks: own.map(({ id }) => id) };
    }),
  };
}

/** Reports the items that the task does not have and, if `pages` are known, the passages that do not exist. */
export function validatePassages(
  { task, passages = {}, symptoms = [] }: WrittenPassages,
  pages: readonly DocsPage[] | undefined,
): SchemaViolation[] {
  const numbers = listTaskItems(task).map(({ number }) => String(number));
  const validateItem = (item: string | number, path: SchemaValuePath): SchemaViolation[] =>
    numbers.includes(String(item)) ? [] : [{ path, message: `the task has no item ${item}` }];
  const validateId = (id: PassageId, path: SchemaValuePath): SchemaViolation[] =>
    !pages || findPassage(pages, id) ? [] : [{ path, message: `the documentation has no passage "${id}"` }];

  return [
    ...Object.entries(passages).flatMap(([item, id]) => [
      ...validateItem(item, ['passages', item]),
      ...validateId(id, ['passages', item]),
    ]),
    ...symptoms.flatMap(({ passage, items = [] }, i) => [
      ...validateId(passage, ['symptoms', i, 'passage']),
      ...items.flatMap((item, at) => validateItem(item, ['symptoms', i, 'items', at])),
    ]),
  ];
}
