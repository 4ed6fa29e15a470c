// yq's functions that select, edit and describe nodes by their place in a document.
import type { YqContext } from '../context.ts';
import { YqError, YqLimitError } from '../errors.ts';
import {
  assignValue,
  createBoolean,
  createInteger,
  createSequence,
  createString,
  isTruthy,
  keyOf,
  pathOf,
  sourceOf,
  type YqNode,
} from '../nodes.ts';
import type { YqExpression } from '../parser.ts';
import { explode, selectChildren } from '../traverse.ts';
import { selectNodes } from './collections.ts';
import { forEachNode, mapEachNode, withArgument, type YqFunction, type YqFunctions } from './define.ts';

/** Returns the nodes of the context without the documents that were deleted whole. */
function deleteNodes(context: YqContext, nodes: readonly YqNode[]): YqNode[] {
  const deleted = new Set(nodes);
  // A value that was selected through its key, as with `...`, is deleted too.
  const isKept = (child: YqNode): boolean => !deleted.has(child) && !(child.key && deleted.has(child.key));
  for (const parent of new Set(nodes.flatMap((node) => node.parent ?? [])))
    parent.children = parent.children.filter(isKept);
  return context.nodes.filter((node) => node.parent || !deleted.has(node));
}

function followPath(root: YqNode, path: YqNode, isReadOnly: boolean): YqNode[] {
  if (path.kind !== 'seq') throw new YqLimitError('a path in yq that is not an array');
  return path.children.reduce(
    (nodes, key) => nodes.flatMap((node) => selectChildren(node, key, { isReadOnly })),
    [root],
  );
}

/** Defines a function that edits its input, with two arguments that `;` separates. */
const defineBlock = (
  name: string,
  edit: (context: YqContext, first: YqExpression, second: YqExpression) => void,
): YqFunction =>
  withArgument((context, argument) => {
    if (argument.type !== 'operation' || argument.operator !== ';')
      throw new YqLimitError(`yq's ${name} without a ";"`);
    edit(context, argument.left, argument.right);
    return [...context.nodes];
  });

const tag = mapEachNode((node) => createString(node.tag));
const documentIndex = mapEachNode((node) => createInteger(sourceOf(node).documentIndex));
const fileIndex = mapEachNode((node) => createInteger(sourceOf(node).fileIndex));

export const structureFunctions: YqFunctions = {
  select: withArgument(selectNodes),
  not: mapEachNode((node) => createBoolean(!isTruthy(node))),
  del: withArgument((context, argument) => deleteNodes(context, context.readOnly().run(argument))),
  delpaths: withArgument((context, argument) => {
    const paths = context.readOnly().run(argument)[0]?.children ?? [];
    const wrong = paths.find(({ kind }) => kind !== 'seq');
    if (wrong)
      throw new YqError(
        `DELPATHS: expected entry [${paths.indexOf(wrong)}] to be a sequence, but its a ${wrong.tag}. Note that delpaths takes an array of path arrays, e.g. [["a", "b"]]`,
      );
    return deleteNodes(
      context,
      context.nodes.flatMap((node) => paths.flatMap((path) => followPath(node, path, true))),
    );
  }),
  setpath: defineBlock('setpath', (context, paths, values) => {
    for (const root of context.nodes) {
      const [path, value] = [paths, values].map((one) => context.on(root).readOnly().run(one)[0]);
      if (!path || !value) throw new YqLimitError('setpath without a path or a value');
      for (const node of followPath(root, path, false)) assignValue(node, value);
    }
  }),
  with: defineBlock('with', (context, path, update) => {
    for (const node of context.run(path)) context.on(node).run(update);
  }),
  explode: withArgument((context, argument) => {
    for (const node of context.run(argument)) explode(node);
    return [...context.nodes];
  }),
  splitdoc: ({ nodes }) =>
    nodes.map((node, i) => ({ ...node, parent: undefined, source: { ...sourceOf(node), documentIndex: i } })),
  error: withArgument((context, argument) => {
    throw new YqError(context.readOnly().run(argument)[0]?.text ?? 'aborted');
  }),
  key: forEachNode((node) => keyOf(node) ?? []),
  path: mapEachNode((node) => createSequence(pathOf(node))),
  parent: forEachNode((node) => node.parent ?? []),
  tag,
  type: tag,
  kind: mapEachNode((node) => createString(node.kind)),
  style: mapEachNode((node) => createString(node.style)),
  documentindex: documentIndex,
  di: documentIndex,
  fileindex: fileIndex,
  fi: fileIndex,
  filename: mapEachNode((node) => createString(sourceOf(node).file)),
};
