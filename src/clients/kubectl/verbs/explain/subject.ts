// Parses the argument of kubectl explain, a resource and a field path, as a JSONPath. Mirrors
// explain.SplitAndParseResourceRequest.
import { parseJsonPathNodes } from '#kubernetes/apimachinery/jsonpathParser.ts';
import { formatGroupResource } from '#kubernetes/apis/resources.ts';
import type { KubectlCall } from '../../call.ts';
import type { RestMapping } from '../../discovery/mapping.ts';
import { CommandError, NoResourceMatch } from '../../errors.ts';

export interface ExplainTarget {
  mapping: RestMapping;
  /** The field names below the resource. */
  path: string[];
}

/** Parses a JSONPath that has no leading dot and may have a trailing one. */
function nodesOf(text: string): ReturnType<typeof parseJsonPathNodes> {
  const [first] = parseJsonPathNodes(`{.${text.replace(/\.$/, '')}}`);
  return first?.kind === 'list' ? first.nodes : [];
}

function fieldsOf(nodes: ReturnType<typeof parseJsonPathNodes>, reason: string): string[] {
  return nodes.map((node) => {
    if (node.kind !== 'field') throw new CommandError(`invalid jsonpath syntax, ${reason}`);
    return node.name;
  });
}

const firstNodeError = 'first node must be field node';

/** Returns the resources with that name in all groups, in the server's order. A short name matches only one. */
function candidates(call: KubectlCall, name: string): RestMapping[] {
  const mapper = call.factory.mapper();
  if (name === '') throw new CommandError('a resource must be present, got: /, Resource=');
  const found = mapper.find(name, { kinds: false });
  if (!found) throw new NoResourceMatch({ resource: name });
  const same = mapper.all().filter((each) => [each.resource, each.singular].includes(name.toLowerCase()));
  return same.length > 0 ? same : [found];
}

/** With `withGroup`, the group may follow the resource, as in `deployments.apps.spec`. */
export function parseExplainTarget(call: KubectlCall, text: string, withGroup: boolean): ExplainTarget {
  const [first, ...rest] = nodesOf(text);
  const [name = ''] = fieldsOf(first ? [first] : [], firstNodeError);
  const found = candidates(call, name);
  const named = withGroup ? found.find((mapping) => text.startsWith(formatGroupResource(mapping))) : undefined;
  if (named)
    return {
      mapping: named,
      path: fieldsOf(nodesOf(text.slice(formatGroupResource(named).length)).slice(1), firstNodeError),
    };
  return {
    mapping: found[0] as RestMapping,
    path: fieldsOf(rest, withGroup ? firstNodeError : 'all nodes must be field nodes'),
  };
}
