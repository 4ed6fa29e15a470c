// Helpers that define yq's functions.
import type { YqContext } from '../context.ts';
import { YqError, YqLimitError } from '../errors.ts';
import { inPlaceOf, type YqNode } from '../nodes.ts';
import type { YqExpression } from '../parser.ts';

export type YqFunction = (context: YqContext, argument: YqExpression | undefined, name: string) => YqNode[];

/** By name, in small letters and without underscores. */
export type YqFunctions = Readonly<Record<string, YqFunction>>;

export const withArgument =
  (run: (context: YqContext, argument: YqExpression) => YqNode[]): YqFunction =>
  (context, argument, name) => {
    if (!argument) throw new YqError(`'${name}' expects 1 arg but received none`);
    return run(context, argument);
  };

/** Defines a function without an argument that selects or computes any number of nodes for each node. */
export const forEachNode =
  (run: (node: YqNode) => YqNode | YqNode[]): YqFunction =>
  (context, argument, name) => {
    if (argument) throw new YqLimitError(`yq's ${name} with an argument`);
    return context.nodes.flatMap(run);
  };

/** Defines a function without an argument that computes a new value for each node. */
export const mapEachNode = (compute: (node: YqNode) => YqNode): YqFunction =>
  forEachNode((node) => inPlaceOf(node, compute(node)));

/** Defines a function that computes a new value for each node, from the first match of its argument. */
export const mapWithValue = (compute: (node: YqNode, value: YqNode | undefined) => YqNode): YqFunction =>
  withArgument((context, argument) => {
    const [value] = context.readOnly().run(argument);
    return context.nodes.map((node) => inPlaceOf(node, compute(node, value)));
  });

/** Evaluates a function's argument on one item of a collection. */
export type ItemQuery = (item: YqNode) => YqNode[];

/** Defines a function that computes a new value for each collection, such as `sort_by`. */
export const mapWithQuery = (compute: (node: YqNode, query: ItemQuery) => YqNode): YqFunction =>
  withArgument((context, argument) =>
    context.nodes.map((node) =>
      inPlaceOf(
        node,
        compute(node, (item) => context.on(item).readOnly().run(argument)),
      ),
    ),
  );

export function requireItems(node: YqNode, message: string): YqNode[] {
  if (node.kind !== 'seq') throw new YqError(message);
  return node.children;
}
