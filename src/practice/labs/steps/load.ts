// Fills in what a lab with steps may omit, and validates what a lab refers to and the rules of a tutorial.
import { listProfileHosts } from '#cluster/profiles/names.ts';
import { errorMessage } from '#lib/errors.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { withoutHomePrefix } from '../homePaths.ts';
import { domains, type Lab } from '../lab.ts';
import { isSingleFileLab } from '../labFiles.ts';
import type { SchemaValuePath, SchemaViolation } from '../validate.ts';
import { isValidEdit } from './edit.ts';
import { listExpectations, type Prediction } from './tutorial.ts';

/** The values of the fields that a lab with steps need not have. Only the list of labs and the study plan use most. */
export const stepLabDefaults = {
  domain: 'workloads-scheduling',
  competency: '',
  difficulty: 2,
  minutes: 10,
  task: '',
  hints: [],
  checks: [],
  prepare: [],
  given: [],
  explanation: '',
  solution: '',
  wrong: {},
  also: {},
} as const satisfies Partial<Lab>;

/** `directory` ends with the names of the parent directory and of the lab's directory. */
export function defaultsForDirectory(directory: string): Partial<Lab> {
  const [parent = '', id = ''] = directory.split('/').slice(-2);
  return { ...stepLabDefaults, id, ...(Object.hasOwn(domains, parent) ? { domain: parent as Lab['domain'] } : {}) };
}

/** Gives each check an ID and a title. If no check has a weight, they share the 100 points equally. */
export function withCheckDefaults(checks: readonly Json[] = []): Json[] {
  const hasWeights = checks.some(({ weight }) => weight !== undefined);
  const weightOf = (i: number): number => Math.floor((100 + i) / checks.length);
  return checks.map((check, i) => ({
    id: `check-${i + 1}`,
    title: `Check ${i + 1}`,
    ...(hasWeights ? {} : { weight: weightOf(i) }),
    ...check,
  }));
}

export const withStepDefaults = (step: Json): Json => ({
  ...step,
  checks: withCheckDefaults(step.checks),
});

/** Returns the pages of a lab.yaml, each with its path in the document. */
export function listRawPages({ intro, steps = [], finish }: Json): [Json, SchemaValuePath][] {
  const middle = steps.map((step: Json, i: number) => [step, ['steps', i]]);
  return [[intro, ['intro']], ...middle, [finish, ['finish']]].filter(([page]) => page !== undefined);
}

/** Validates that the scripts and the files for hosts are in files/, and that their hosts exist. */
export function validateReferences(value: Json, texts: Readonly<Record<string, string>>): SchemaViolation[] {
  const hosts = ['base', ...listProfileHosts(value.profile ?? 'standard')];
  const errors: SchemaViolation[] = [];
  const requireFile = (name: string | undefined, path: SchemaValuePath): void => {
    if (name !== undefined && getOwn(texts, `files/${name}`) === undefined)
      errors.push({
        path,
        message: isSingleFileLab(texts) ? `"files" has no entry ${name}` : `files/${name} does not exist`,
      });
  };
  const requireHost = (name: string | undefined, path: SchemaValuePath): void => {
    if (name !== undefined && !hosts.includes(name))
      errors.push({ path, message: `must be one of ${hosts.join(', ')}` });
  };
  const validateEntry = ({ file, host }: Json, path: SchemaValuePath): void => {
    requireFile(file, [...path, 'file']);
    requireHost(host, [...path, 'host']);
  };
  requireHost(value.login, ['login']);
  for (const [i, entry] of (value.hostFiles ?? []).entries()) validateEntry(entry, ['hostFiles', i]);

  const root: [Json, SchemaValuePath] = [value, []];
  for (const [page, path] of [root, ...listRawPages(value)]) {
    for (const key of ['background', 'foreground']) requireFile(page[key], [...path, key]);
    for (const [i, name] of (page.given ?? []).entries()) requireFile(withoutHomePrefix(name), [...path, 'given', i]);
    for (const [i, check] of (page.checks ?? []).entries())
      if (check.kind === 'script') validateEntry(check, [...path, 'checks', i]);
  }

  return errors;
}

/** The check kinds that are read-only and do not advance the clock. */
const readOnlyCheckKinds = ['authz', 'file', 'host', 'object'];

function validateTutorialFields({ profile, prepare, cleanup, reset, steps, movedSteps = {} }: Json): SchemaViolation[] {
  const errors: SchemaViolation[] = [];
  if (prepare && !profile)
    errors.push({ path: ['prepare'], message: 'requires `profile`; in the sandbox, use the `prepare` of a step' });
  for (const [key, commands] of Object.entries({ cleanup, reset }))
    if (commands && profile)
      errors.push({ path: [key], message: 'is not needed with `profile`, because the whole cluster is deleted' });
  const hasStep = (id: unknown): boolean => steps.some((step: Json) => step.id === id);
  for (const [from, to] of Object.entries(movedSteps))
    if (hasStep(from) || !hasStep(to))
      errors.push({ path: ['movedSteps', from], message: 'must map a removed step to an existing one' });
  for (const [i, { edit, replayUntil }] of steps.entries()) {
    if (edit && !isValidEdit(edit))
      errors.push({ path: ['steps', i, 'edit'], message: 'each line must be @@, or start with -, + or a space' });
    if (replayUntil && !steps.slice(i + 1).some((step: Json) => step.id === replayUntil))
      errors.push({ path: ['steps', i, 'replayUntil'], message: 'must be the ID of a later step' });
  }
  return errors;
}

function findPredictionProblem({ choices }: Prediction): string | undefined {
  const patterns = choices.flatMap(({ output }) => output ?? []);
  if (choices.length > 4) return 'must have at most 4 choices';
  if (patterns.length !== 1 || choices.some(({ output, feedback }) => !output === !feedback))
    return 'one choice needs `output`, and each of the others needs `feedback`';
  return findPatternProblem(patterns.join());
}

function findPatternProblem(pattern: string): string | undefined {
  try {
    return void new RegExp(pattern);
  } catch (error) {
    return errorMessage(error);
  }
}

type Report = (message: string, ...path: SchemaValuePath) => void;

function validateStepFields(step: Json, report: Report): void {
  const { checks, output = [], hints, challenge, solution, prepare = [], prediction } = step;
  if (!checks && output.length === 0) report('a step needs `checks` or `output`');
  if ((hints || challenge) && !solution) report('a step that hides its commands needs a `solution`');

  for (const [j, line] of prepare.entries())
    if (/^(sleep|rest|settle)\b/.test(line)) report('the setup of a tutorial step cannot wait', 'prepare', j);
  for (const [j, pattern] of output.entries()) {
    const problem = findPatternProblem(pattern);
    if (problem) report(problem, 'output', j);
  }

  const problem = prediction && findPredictionProblem(prediction);
  if (problem) report(problem, 'prediction', 'choices');
}

function validateStepChecks(checks: Json, expectations: Json, report: Report): void {
  const kinds = `must be one of ${readOnlyCheckKinds.join(', ')}, because tutorials run in the user's sandbox`;
  for (const [j, check] of withCheckDefaults(checks).entries()) {
    if (!readOnlyCheckKinds.includes(check.kind)) report(kinds, 'checks', j, 'kind');
    for (const name of listExpectations(check))
      if (!Object.hasOwn(expectations, name)) report(`"${name}" is missing from \`expectations\``, 'checks', j);
  }
}

/** Validates that a tutorial's steps can complete, and that they leave the sandbox and its clock alone. */
export function validateTutorialSteps(tutorial: Json): SchemaViolation[] {
  const { steps, expectations = {} } = tutorial;
  const errors = validateTutorialFields(tutorial);
  for (const [i, step] of steps.entries()) {
    const report: Report = (message, ...path) => errors.push({ path: ['steps', i, ...path], message });
    if (steps.findIndex((other: Json) => other.id === step.id) !== i) report(`duplicate step id "${step.id}"`, 'id');
    validateStepFields(step, report);
    validateStepChecks(step.checks, expectations, report);
  }
  return errors;
}
