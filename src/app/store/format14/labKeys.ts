// Renames the keys and the setup step that saved labs had before 1.0.0.
import { isObject, type Json } from '#lib/json.ts';
import type { Lab } from '#practice/labs/index.ts';

function renameKey(owner: Json, oldKey: string, key: string): Json {
  if (!isObject(owner) || !(oldKey in owner)) return owner;

  const { [oldKey]: value, ...others } = owner;
  return { ...others, [key]: value };
}

/** Converts the value of a key, or each of its items if it is a list. */
function convertField(owner: Json, key: string, convert: (value: Json) => Json): Json {
  const value = owner[key];
  if (value === undefined) return owner;
  return { ...owner, [key]: Array.isArray(value) ? value.map(convert) : convert(value) };
}

/** A step of a check's `first` can be an object. */
const convertSetupStep = (step: Json): Json =>
  isObject(step) ? convertField(step, 'run', convertSetupStep) : step.replace(/^\s*rest(?!\S)/, 'settle');

const convertClient = (request: Json): Json =>
  convertField(request, 'from', (from) => renameKey(from, 'machine', 'host'));

function convertCheck(saved: Json): Json {
  const check = convertField(saved, 'first', convertSetupStep);
  if (check.kind === 'unchanged') return renameKey(check, 'anew', 'allowRecreate');
  if (check.kind === 'dns') return convertField(check, 'lookups', convertClient);
  if (check.kind !== 'probe') return check;
  return convertField(check, 'tries', (request) => renameKey(convertClient(request), 'answers', 'reachable'));
}

/** Converts a lab or one of its pages. */
function convertPage(saved: Json): Json {
  const page = convertField(renameKey(saved, 'comes', 'eventually'), 'prepare', convertSetupStep);
  return convertField(page, 'checks', convertCheck);
}

export const renameLabKeys = (lab: Lab): Lab =>
  ['intro', 'steps', 'finish'].reduce(
    (owner, key) => convertField(owner, key, convertPage),
    convertField(convertPage(lab), 'cleanup', convertSetupStep),
  );
