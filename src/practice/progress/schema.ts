// Validates imported progress.
import type { Json } from '#lib/json.ts';
import type { JsonSchema } from '../labs/checks/kind.ts';
import { domains } from '../labs/lab.ts';
import { listSlipKinds } from '../labs/slips.ts';
import { validateAgainstSchema } from '../labs/validate.ts';
import { dailyMinutesRange, experienceLevels } from './progress.ts';

const count: JsonSchema = { type: 'integer', minimum: 0 };
/** A negative duration is repaired after validation. */
const duration: JsonSchema = { type: 'integer' };
const points: JsonSchema = { ...count, maximum: 100 };
const text: JsonSchema = { type: 'string', minLength: 1 };
const bool: JsonSchema = { type: 'boolean' };
const nonNegativeNumber: JsonSchema = { type: 'number', minimum: 0 };
const values: JsonSchema = { type: 'object' };

/** An object schema with the given required and optional properties. */
const shape = (required: Record<string, JsonSchema>, optional: Record<string, JsonSchema> = {}): JsonSchema => ({
  type: 'object',
  properties: { ...required, ...optional },
  required: Object.keys(required),
});
const each = (items: JsonSchema): JsonSchema => ({ type: 'array', items });

const helpFields = {
  earlierHints: count,
  earlierSolutionAt: count,
  helpAtSubmission: shape({ hints: count, solution: bool }),
  unchecked: bool,
  ticked: bool,
  seen: bool,
};
const finding = shape({ expected: { type: 'string' }, found: { type: 'string' } });
const result = shape(
  {
    id: text,
    kind: text,
    title: text,
    weight: nonNegativeNumber,
    points: nonNegativeNumber,
    passed: bool,
    findings: each(finding),
  },
  { items: each(count), after: each(count) },
);
const about = {
  lab: text,
  title: text,
  domain: { type: 'string', enum: Object.keys(domains) },
  competency: text,
} as const;
const line: JsonSchema = { ...text, pattern: '^[^\\x00-\\x1f\\x7f-\\x9f]*$' };
const outline = shape(
  {
    title: line,
    domain: about.domain,
    competency: line,
    difficulty: { type: 'integer', minimum: 1, maximum: 3 },
    minutes: { ...count, minimum: 1 },
  },
  { skills: each(line), faults: each(line), goal: line, shape: line },
);
const slips = each(
  shape(
    { kind: { type: 'string', enum: listSlipKinds() }, points },
    { command: text, correction: text, sentence: shape({ key: text, params: values }) },
  ),
);
const resultFields = {
  slips,
  awaitsDiagnosis: bool,
  lostSkills: each(line),
  untestedSkills: each(line),
  shape: text,
  outline,
  legacy: shape({ score: { ...nonNegativeNumber, maximum: 1 }, at: count, points, time: count }),
  withdrawn: bool,
  disputedAt: count,
};
const task = shape(
  {
    ...about,
    n: count,
    weight: nonNegativeNumber,
    minutes: count,
    time: duration,
    opened: bool,
    flagged: bool,
    answered: bool,
    points,
    results: each(result),
  },
  {
    values,
    hostnames: { type: 'object', additionalProperties: text },
    seen: bool,
    pages: each(text),
    attempted: bool,
    changed: bool,
    wrongHost: each(
      shape(
        { action: { type: 'string', enum: ['created', 'changed', 'deleted'] }, target: text, host: line, task: count },
        { command: text },
      ),
    ),
    ...resultFields,
  },
);
const attempts = each(
  shape(
    { lab: text, startedAt: count, at: count, points, time: duration, hints: count },
    {
      firstPoints: points,
      helped: bool,
      values,
      faults: each(text),
      real: bool,
      maxPoints: points,
      mode: { type: 'string', enum: ['test'] },
      untimed: bool,
      untouched: bool,
      lostChecks: each(line),
      ...helpFields,
      ...resultFields,
    },
  ),
);

/** The schema that an imported file must match. It covers every field that is later counted, compared or displayed. */
const schema = shape(
  {
    labs: {
      type: 'object',
      additionalProperties: shape(
        { best: points, attempts: count, checks: count, hints: count, solutionSeen: bool },
        {
          fastest: duration,
          openedAt: count,
          lastOpenedAt: count,
          solutionAt: count,
          outline,
          undated: shape({ points, time: count }, { seen: bool }),
        },
      ),
    },
  },
  {
    goal: shape(
      {},
      {
        experience: { type: 'string', enum: experienceLevels },
        examDate: { type: 'string', pattern: '^\\d{4}-\\d{2}-\\d{2}$' },
        minutes: { type: 'integer', ...dailyMinutesRange },
      },
    ),
    tutorials: {
      type: 'object',
      additionalProperties: shape(
        {},
        {
          finishedAt: count,
          firstFinishedAt: count,
          testedOutAt: count,
          unitStartedAt: count,
          test: each(text),
          challengeShownAt: count,
          worked: shape({ at: count, time: duration }),
        },
      ),
    },
    readPages: { type: 'object', additionalProperties: count },
    attempts,
    finalChecks: attempts,
    shownAnswers: each(shape({ lab: text, at: count })),
    drills: each(
      shape(
        { drill: text, at: count, done: bool, time: duration, keys: count },
        {
          round: shape({ name: text, at: count }, { seed: count, minRight: count }),
          repeat: bool,
          firstTry: bool,
          ignoresSpeed: bool,
          par: count,
          slips,
        },
      ),
    ),
    exams: each(
      shape(
        {
          exam: text,
          title: text,
          seed: count,
          practice: bool,
          startedAt: count,
          at: count,
          time: duration,
          duration: count,
          score: nonNegativeNumber,
          pass: nonNegativeNumber,
          tasks: each(task),
        },
        { notes: each(text), notepad: text, hasLateWork: bool },
      ),
    ),
  },
);

/** The first validation error in imported progress, or undefined if it is valid. */
export function validateProgress(value: Json): string | undefined {
  const [fault] = validateAgainstSchema(schema, value);
  return fault && `${fault.path.join('.')}: ${fault.message}`;
}
