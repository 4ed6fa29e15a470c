// The one fact that tells a slip from a gap in knowledge: whether the task states the right value, name or place.
import { escapeRegExp } from '#lib/strings.ts';
import type { CheckSpec, Finding } from './checks/kind.ts';
import type { Lab } from './lab.ts';

type TaskStatement = Pick<Lab, 'task' | 'namespace'>;

/** Such as "one of the ClusterRoles `elm`, `oak` and `pine`". */
const candidateList = /\b(?:one of|which of|either)\b[^`.]*`[^`]+`(?:(?:,|,?\s+(?:and|or))\s+`[^`]+`)+/gi;

/** Returns the text in which a value counts as stated. The number of an item does not, and neither does a mere candidate. */
export const readStatement = ({ task }: Pick<Lab, 'task'>): string =>
  task.replace(/^ *\d+\. /gm, '').replace(candidateList, '');

/** A value can be a part of a path, an image or an address in the task, but not of a longer word or number. */
export function statesValue({ task, namespace }: TaskStatement, value: string): boolean {
  if (value === '' || value.length > 500) return false;
  if (value === namespace) return true;

  const text = readStatement({ task });
  return new RegExp(`(?<![\\w.-])${escapeRegExp(value)}(?![\\w-]|\\.\\w)`).test(text);
}

/** As ordinary words, these do not refer to a field. */
const everydayKeys = ['name', 'namespace', 'key', 'value', 'from', 'to'];

/** A task can also name a field in words, such as "restart policy" for `restartPolicy`, or "label" for `labels`. */
export function namesField({ task }: Pick<Lab, 'task'>, key: string): boolean {
  const words = escapeRegExp(key)
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ?')
    .replace(/s?$/, 's?');
  const name = everydayKeys.includes(key) ? `\`${key}\`` : words;
  return new RegExp(`(?<![\\w-])${name}(?![\\w-])`, 'i').test(task);
}

/** An object belongs in `default` unless the task says otherwise. */
export const statesNamespace = (lab: TaskStatement, namespace: string): boolean =>
  namespace === 'default' || statesValue(lab, namespace);

/** A task can name a file and its directory separately. */
export function statesPath(lab: TaskStatement, path: string): boolean {
  const parts = path.replace(/^\.\//, '').split(/\/(?=[^/]*$)/);
  return parts.every((part) => statesValue(lab, part));
}

function statesTarget(lab: TaskStatement, spec: CheckSpec, { slip }: Finding): boolean {
  if (slip === 'name' && 'name' in spec) return statesValue(lab, String(spec.name));
  if (slip === 'namespace' && 'namespace' in spec) return statesNamespace(lab, String(spec.namespace));
  if (slip === 'file' && 'path' in spec) return statesPath(lab, String(spec.path));
  return true;
}

/** A check recognizes work in a similar place. That is a slip only if the user could have copied the right one. */
export function withoutUnstatedSlip(lab: TaskStatement, spec: CheckSpec, finding: Finding): Finding {
  const { slip: _, ...facts } = finding;
  return statesTarget(lab, spec, finding) ? finding : facts;
}
