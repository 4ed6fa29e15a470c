// Fills in what a lab with steps may omit, and validates the files and hosts that a lab refers to.
import { listProfileHosts } from '#cluster/profiles/names.ts';
import { getOwn, type Json } from '#lib/json.ts';
import { domains, type Lab } from '../lab.ts';
import type { SchemaValuePath, SchemaViolation } from '../validate.ts';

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

/** `folder` ends with the names of the parent directory and of the lab's directory. */
export function defaultsForFolder(folder: string): Partial<Lab> {
  const [parent = '', id = ''] = folder.split('/').slice(-2);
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

/** Returns the pages of a lab.yaml, each with its path in the document. */
export const listRawPages = ({ intro, steps = [], finish }: Json): [Json, SchemaValuePath][] =>
  [[intro, ['intro']], ...steps.map((step: Json, i: number) => [step, ['steps', i]]), [finish, ['finish']]].filter(
    ([page]) => page !== undefined,
  ) as [Json, SchemaValuePath][];

/** Validates that the scripts and the files for hosts are in files/, and that their hosts exist. */
export function validateReferences(value: Json, texts: Readonly<Record<string, string>>): SchemaViolation[] {
  const hosts = ['base', ...listProfileHosts(value.profile ?? 'standard')];
  const errors: SchemaViolation[] = [];
  const requireFile = (name: string | undefined, path: SchemaValuePath): void => {
    if (name !== undefined && getOwn(texts, `files/${name}`) === undefined)
      errors.push({ path, message: `files/${name} does not exist` });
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
  for (const [page, path] of [[value, []] as [Json, SchemaValuePath], ...listRawPages(value)]) {
    for (const key of ['background', 'foreground']) requireFile(page[key], [...path, key]);
    for (const [i, check] of (page.checks ?? []).entries())
      if (check.kind === 'script') validateEntry(check, [...path, 'checks', i]);
  }
  return errors;
}
