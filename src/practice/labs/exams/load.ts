// Loads an exam from its file. Every error is reported with its file, line and column.
import type { Json } from '#lib/json.ts';
import type { JsonSchema } from '../checks/kind.ts';
import { domains } from '../lab.ts';
import { PositionedYaml } from '../positionedYaml.ts';
import { kubernetesField } from '../release.ts';
import { type SchemaViolation, validateAgainstSchema } from '../validate.ts';
import type { ExamPlan } from './plan.ts';

const name: JsonSchema = { type: 'string', pattern: '^[a-z0-9]+(-[a-z0-9]+)*$' };

const schema: JsonSchema = {
  type: 'object',
  properties: {
    id: { ...name, description: 'The file name' },
    title: { type: 'string', minLength: 1, description: 'One line for the list of exams' },
    minutes: { type: 'integer', minimum: 1, maximum: 600, description: 'The time limit' },
    pass: { type: 'integer', minimum: 1, maximum: 100, description: 'The passing score' },
    kubernetes: kubernetesField,
    reserved: { type: 'boolean', description: "True to hide the exam's labs until the user has finished it" },
    tasks: {
      type: 'array',
      minItems: 1,
      items: {
        type: 'object',
        properties: {
          n: { type: 'integer', minimum: 1 },
          lab: { ...name, description: 'A missing lab is replaced by another lab of the same domain' },
          weight: {
            type: 'integer',
            minimum: 1,
            maximum: 100,
            description: 'Points for this task; the weights of all tasks add up to 100',
          },
          minutes: { type: 'integer', minimum: 1, maximum: 60, description: 'The target time' },
          domain: { type: 'string', enum: Object.keys(domains) },
        },
        required: ['n', 'lab', 'weight', 'minutes', 'domain'],
        additionalProperties: false,
      },
    },
  },
  required: ['id', 'title', 'minutes', 'pass', 'tasks'],
  additionalProperties: false,
};

function validateExam({ id, tasks }: Json, file: string): SchemaViolation[] {
  const errors: SchemaViolation[] = [];
  const expected = file.slice(file.lastIndexOf('/') + 1).replace(/\.yaml$/, '');
  if (id !== expected) errors.push({ path: ['id'], message: `must match the file name "${expected}"` });
  const sum = tasks.reduce((total: number, { weight }: Json) => total + weight, 0);
  if (sum !== 100) errors.push({ path: ['tasks'], message: `the weights add up to ${sum}, but must add up to 100` });
  tasks.forEach(({ n, lab }: Json, i: number) => {
    if (n !== i + 1) errors.push({ path: ['tasks', i, 'n'], message: `must be ${i + 1}` });
    if (tasks.findIndex((task: Json) => task.lab === lab) !== i)
      errors.push({ path: ['tasks', i, 'lab'], message: `lab "${lab}" is already used by another task` });
  });
  return errors;
}

/** `file` is the name used in error messages, such as `labs/exams/mock-a.yaml`. */
export function loadExam(file: string, text: string): ExamPlan {
  const document = new PositionedYaml(file, text);
  document.throwIfInvalid(validateAgainstSchema(schema, document.value));
  document.throwIfInvalid(validateExam(document.value, file));
  return document.value;
}
