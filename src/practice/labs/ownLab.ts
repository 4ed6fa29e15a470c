// What a user's own lab may leave out, and the rules that only a built-in lab must follow.
import { joinWithAnd } from '#lib/formats/stringFormat.ts';
import type { Json } from '#lib/json.ts';
import { domainOfId, type Lab } from './lab.ts';
import { defaultsForDirectory } from './steps/load.ts';
import type { SchemaViolation } from './validate.ts';

const keysOfBuiltInLab = ['id', 'title', 'domain', 'competency', 'difficulty', 'minutes', 'hints', 'explanation'];

/** `directory` ends with the names of the parent directory and of the lab's directory. */
export function defaultsForLab(directory: string, { id }: Json): Partial<Lab> {
  const defaults = defaultsForDirectory(directory);
  const name: string = id ?? defaults.id;
  const domain = directory.split('/').at(-2) === defaults.domain ? undefined : domainOfId(name);
  return { ...defaults, title: name, ...(domain && { domain }) };
}

export function findMissingKeys(value: Json, isBuiltIn: boolean): SchemaViolation[] {
  const missing = keysOfBuiltInLab.filter((key) => value[key] === undefined || value[key]?.length === 0);
  if (isBuiltIn) return missing.map((key) => ({ path: [], message: `${key} is missing` }));
  // The directory and the defaults are enough for the others.
  const helpful = missing.filter((key) => ['title', 'hints', 'explanation'].includes(key));
  return helpful.length > 0 ? [{ path: [], message: `the lab has no ${joinWithAnd(helpful)}` }] : [];
}

/** Only a built-in lab must be in the directory of its domain. */
export function validateNames(value: Json, directory: string, isBuiltIn: boolean): SchemaViolation[] {
  const errors: SchemaViolation[] = [];
  const [domain, id] = directory.split('/').slice(-2);
  if ((value.id ?? id) !== id) errors.push({ path: ['id'], message: `must match the directory name "${id}"` });
  if (isBuiltIn && (value.domain ?? domain) !== domain)
    errors.push({ path: ['domain'], message: `must match the parent directory name "${domain}"` });
  return errors;
}
