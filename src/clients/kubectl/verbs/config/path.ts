// Parses the property paths of `config set` and `config unset`, such as `contexts.my.context.namespace`. Entry names
// may contain dots.
import { getOwn } from '#lib/json.ts';
import { CommandError } from '../../errors.ts';
import {
  type KubeconfigFieldKind,
  type KubeconfigSection,
  kubeconfigFields,
  kubeconfigSections,
} from '../../kubeconfig/config.ts';

export type PropertyPath =
  | { top: string }
  | { preference: 'colors' }
  | { section: KubeconfigSection }
  | { section: KubeconfigSection; name: string }
  | { section: KubeconfigSection; name: string; field: string; kind: KubeconfigFieldKind };

/** Fields whose name in a property path differs from their name in the file. */
const renamed: Readonly<Record<string, string>> = {
  'act-as': 'as',
  'act-as-uid': 'as-uid',
  'act-as-groups': 'as-groups',
  'act-as-user-extra': 'as-user-extra',
};
const fileOnlyNames = new Set(Object.values(renamed));

const topFields = new Set(['current-context', 'kind', 'apiVersion']);

export function parsePropertyPath(text: string): PropertyPath {
  const [first = '', ...rest] = text.split('.');
  if (topFields.has(first) && rest.length === 0) return { top: first };
  if (text === 'preferences.colors') return { preference: 'colors' };

  const section = kubeconfigSections.find((each) => each === first);
  if (!section) throw new CommandError(`unable to parse ${text} after [] at api.Config`);
  if (rest.length === 0) return { section };

  const known = kubeconfigFields[section];
  const fieldNamed = (part: string): string | undefined =>
    getOwn(renamed, part) ?? (Object.hasOwn(known, part) && !fileOnlyNames.has(part) ? part : undefined);
  const at = rest.findIndex((part, i) => i > 0 && fieldNamed(part) !== undefined);
  if (at < 0) return { section, name: rest.join('.') };

  const field = fieldNamed(rest[at] as string) as string;
  if (at < rest.length - 1) throw new CommandError(`unable to parse one or more field values of ${text}`);

  return { section, name: rest.slice(0, at).join('.'), field, kind: getOwn(known, field) as KubeconfigFieldKind };
}
