// Parses the arguments `type name`, `type/name` and `type1,type2`. Mirrors Builder.ResourceTypeOrNameArgs.
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import { hasAtLeast } from '#lib/tuples.ts';
import { CommandError } from '../errors.ts';
import type { RestMapper } from '../factory.ts';

export interface ResourceArguments {
  /** Resource types. Each applies to all of `names`, or to a selector. */
  types: string[];
  names: string[];
  /** `type/name` pairs. */
  pairs: { resource: string; name: string }[];
}

const splitTypes = (text: string): string[] => [...new Set(text.split(','))];

function splitPair(text: string): { resource: string; name: string } {
  const parts = text.split('/');
  if (parts.length !== 2) throw new CommandError('arguments in resource/name form may not have more than one slash');
  const [resource = '', name = ''] = parts;
  if (resource === '' || name === '' || splitTypes(resource).length !== 1)
    throw new CommandError('arguments in resource/name form must have a single resource and name');
  return { resource, name };
}

/** Pairs names with a default resource type, which a name can override, as in `csr/jane`. */
export const parseResourceNames = ({
  resource,
  names,
}: {
  resource: string;
  names: readonly string[];
}): ResourceArguments['pairs'] => names.map((name) => (name.includes('/') ? splitPair(name) : { resource, name }));

/** Expands `a,b c d` to `a/c a/d b/c b/d`. */
function expandTypeList(args: readonly string[]): string[] {
  const types = splitTypes(args[0] ?? '');
  if (args.length < 2 || types.length < 2 || args.some((arg) => arg.includes('/'))) return [...args];
  return types.flatMap((type) => args.slice(1).map((name) => `${type}/${name}`));
}

/** Replaces categories such as `all` with their resource types. */
function expandCategories(mapper: () => RestMapper, types: readonly string[]): string[] {
  return types.flatMap((type) => mapper().category(type)?.map(formatGroupResource) ?? [type]);
}

export function parseResourceArguments(typed: readonly string[], mapper: () => RestMapper): ResourceArguments {
  const args = expandTypeList(typed);
  const slashed = args.filter((arg) => arg.includes('/')).length;
  if (slashed > 0 && slashed < args.length) {
    throw new CommandError(
      "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
    );
  }
  if (slashed > 0) return { types: [], names: [], pairs: args.map(splitPair) };
  if (!hasAtLeast(args, 1)) return { types: [], names: [], pairs: [] };
  return { types: expandCategories(mapper, splitTypes(args[0])), names: args.slice(1), pairs: [] };
}
