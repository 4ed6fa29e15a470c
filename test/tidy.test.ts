// Enforces project rules: allowed imports, APIs banned in the core, and size limits.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseAst } from 'vitest/node';
import { layers, modules, practiceLayers } from './modules.ts';

const root = resolve(import.meta.dirname, '..');
const maxFileStatements = 300;
const maxFunctionStatements = 60;

interface Node {
  type: string;
  start: number;
  end: number;
  // biome-ignore lint/suspicious/noExplicitAny: ESTree
  [field: string]: any;
}

interface Source {
  path: string;
  text: string;
  module: string;
  tree: Node;
  /** All nodes of the AST. */
  nodes: readonly Node[];
  imports: { from: string; to: string }[];
}

/** Returns the node and all its descendants. */
function collectNodes(node: Node, found: Node[] = []): Node[] {
  found.push(node);
  for (const field in node) {
    const value = node[field];
    for (const child of Array.isArray(value) ? value : [value])
      if (child && typeof child === 'object' && 'type' in child) collectNodes(child, found);
  }
  return found;
}

const slashed = (path: string): string => path.replaceAll('\\', '/');

const layerOf = (path: string): string => path.split('/')[1] as string;
const isInternal = (specifier: string): boolean => /^[.#]/.test(specifier);
const isWithin = (name: string, parent: string): boolean => name === parent || name.startsWith(`${parent}/`);

/** The most specific module of modules.ts that contains the file. */
function moduleOf(path: string): string {
  const name = path.replace(/^src\/|\.tsx?$/g, '');
  const found = Object.keys(modules).filter((module) => isWithin(name, module));
  return found.sort((a, b) => b.length - a.length)[0] ?? '';
}

const importTypes = new Set([
  'ImportDeclaration',
  'ExportNamedDeclaration',
  'ExportAllDeclaration',
  'ImportExpression',
]);

function load(path: string): Source {
  const text = readFileSync(join(root, path), 'utf8');
  const tree = parseAst(text, { lang: path.endsWith('x') ? 'tsx' : 'ts' }) as unknown as Node;
  const nodes = collectNodes(tree);
  const imports = nodes
    .filter((node) => importTypes.has(node.type) && node.source)
    .map((node) => ({ from: path, to: node.source.value as string }));
  return { path, text, module: moduleOf(path), tree, nodes, imports };
}

const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
  .map((path) => `src/${slashed(path)}`)
  .filter((path) => /(?<!\.d)\.tsx?$/.test(path))
  .sort()
  .map(load);
const core = sources.filter(({ path }) => layerOf(path) !== 'app');
const lineOf = (source: Source, offset: number): number => source.text.slice(0, offset).split('\n').length;
const target = (from: string, to: string): string =>
  to.startsWith('#') ? `src/${to.slice(1)}` : slashed(relative(root, resolve(root, dirname(from), to)));

describe('imports', () => {
  const internal = sources.flatMap(({ module, imports }) =>
    imports
      .filter(({ to }) => isInternal(to))
      .map(({ from, to }) => ({ module, from, specifier: to, to: target(from, to) })),
  );
  const describeImport = ({ from, to }: { from: string; to: string }): string => `${from} imports ${to}`;

  it('every file belongs to a module', () => {
    expect(sources.filter(({ module }) => module === '').map(({ path }) => path)).toEqual([]);
  });

  it('a top-level directory imports only from those before it', () => {
    expect(
      internal
        .filter(({ from, to }) => layers.indexOf(layerOf(to)) > layers.indexOf(layerOf(from)))
        .map(describeImport),
    ).toEqual([]);
  });

  it('a directory of practice/ imports only from those before it', () => {
    const rankOf = (path: string): number => practiceLayers.indexOf(path.split('/')[2] as string);
    const inPractice = internal.filter(({ from, to }) => layerOf(from) === 'practice' && layerOf(to) === 'practice');
    expect(readdirSync(join(root, 'src/practice')).sort()).toEqual(practiceLayers.toSorted());
    expect(inPractice.filter(({ from, to }) => rankOf(to) > rankOf(from)).map(describeImport)).toEqual([]);
  });

  it('imports use a subpath across top-level directories, and a relative path within one', () => {
    expect(
      internal
        .filter(({ from, to, specifier }) => specifier.startsWith('#') === (layerOf(from) === layerOf(to)))
        .map(describeImport),
    ).toEqual([]);
  });

  it('a module imports only the modules that its rule allows', () => {
    const wrong = internal.filter(
      ({ module, to }) =>
        moduleOf(to) !== module &&
        !['lib', 'releases', ...(modules[module]?.imports ?? [])].some((allowed) => isWithin(moduleOf(to), allowed)),
    );
    expect(wrong.map(describeImport)).toEqual([]);
  });

  it('a module imports only the packages that its rule allows', () => {
    const wrong = sources.flatMap(({ module, imports }) =>
      imports.filter(({ to }) => !isInternal(to) && !(modules[module]?.packages ?? ['node:crypto']).includes(to)),
    );
    expect(wrong.map(describeImport)).toEqual([]);
  });

  it('there are no import cycles, not even of types', () => {
    const needs = new Map(
      sources.map(({ path, imports }) => [
        path,
        imports.filter(({ to }) => isInternal(to)).map(({ to }) => target(path, to)),
      ]),
    );
    const done = new Set<string>();
    const cycles: string[] = [];
    const visit = (path: string, way: readonly string[]): void => {
      if (way.includes(path)) cycles.push([...way.slice(way.indexOf(path)), path].join(' → '));
      if (done.has(path) || way.includes(path)) return;
      for (const next of needs.get(path) ?? []) visit(next, [...way, path]);
      done.add(path);
    };
    for (const path of needs.keys()) visit(path, []);
    expect(cycles).toEqual([]);
  });
});

const bannedNames = new Set([
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'Promise',
  'process',
  'performance',
  'fetch',
  'console',
]);
const bannedCalls = new Set(['Date.now', 'Math.random', 'Date()']);

/** Whether the node compares or formats in the user's locale, because it names none. */
function usesDefaultLocale({ type, callee, arguments: args }: Node): boolean {
  if (type !== 'CallExpression' && type !== 'NewExpression') return false;
  const method = callee.property?.name ?? '';
  if (method !== 'localeCompare' && !method.startsWith('toLocale') && callee.object?.name !== 'Intl') return false;

  const locale = args[method === 'localeCompare' ? 1 : 0];
  return locale === undefined || locale.name === 'undefined';
}

/** Finds uses of APIs banned in the core: timers, promises, the wall clock, randomness, the user's locale and `process`. */
function bannedIn({ nodes }: Source): Node[] {
  const keys = new Set<Node>();
  return nodes.filter((node) => {
    if (node.type === 'MemberExpression' && !node.computed) keys.add(node.property);
    if (
      (node.type === 'Property' ||
        node.type === 'PropertyDefinition' ||
        node.type === 'MethodDefinition' ||
        node.type === 'TSPropertySignature' ||
        node.type === 'TSMethodSignature') &&
      !node.computed
    ) {
      if (!node.shorthand) keys.add(node.key);
    }
    if (usesDefaultLocale(node)) return true;
    if (node.type === 'Identifier') return bannedNames.has(node.name) && !keys.has(node);
    if (node.type === 'MemberExpression') return bannedCalls.has(`${node.object.name}.${node.property.name}`);
    if (node.type === 'NewExpression') return node.callee.name === 'Date' && node.arguments.length === 0;
    return node.type === 'AwaitExpression' || node.async === true || node.type === 'ImportExpression';
  });
}

/** Whether the file declares `name` as a parameter, variable or function, which shadows the global. */
function declares({ nodes }: Source, name: string): boolean {
  return nodes.some(
    (node) =>
      (node.type === 'VariableDeclarator' && node.id.name === name) ||
      (Array.isArray(node.params) && node.params.some((p: Node) => p.name === name)) ||
      (node.type === 'FunctionDeclaration' && node.id?.name === name),
  );
}

it('the core uses no timers, promises, wall clock, randomness or process', () => {
  const wrong = core.flatMap((source) =>
    bannedIn(source)
      .filter((node) => node.type !== 'Identifier' || !declares(source, node.name))
      .map(
        (node) =>
          `${source.path}:${lineOf(source, node.start)} ${source.text.slice(node.start, node.end).slice(0, 40)}`,
      ),
  );
  expect(wrong).toEqual([]);
});

it('no code uses Temporal, which a build of Node.js with the ICU of the system lacks', () => {
  const wrong = sources.flatMap((source) =>
    source.nodes
      .filter(({ name }) => name === 'Temporal')
      .map((node) => `${source.path}:${lineOf(source, node.start)}`),
  );
  expect(wrong).toEqual([]);
});

it('no code outside apis switches on kind', () => {
  const wrong = sources
    .filter(({ module }) => module !== 'kubernetes/apis')
    .flatMap((source) =>
      source.nodes
        .filter(
          (node) =>
            node.type === 'SwitchStatement' &&
            node.discriminant.type === 'MemberExpression' &&
            node.discriminant.property.name === 'kind',
        )
        .filter((node) =>
          node.cases.some((c: Node) => typeof c.test?.value === 'string' && /^[A-Z]/.test(c.test.value)),
        )
        .map((node) => `${source.path}:${lineOf(source, node.start)}`),
    );
  expect(wrong).toEqual([]);
});

/** Returns the expression that a node assigns to, increments, deletes or passes to Object.assign as the target. */
function writeTargetOf(node: Node): Node | undefined {
  if (node.type === 'AssignmentExpression') return node.left.type === 'MemberExpression' ? node.left : undefined;
  if (node.type === 'UpdateExpression' || node.operator === 'delete') return node.argument;
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;
  const { object, property } = node.callee;
  if (object.name === 'Object' && property.name === 'assign') return node.arguments[0];
  return ['push', 'pop', 'shift', 'unshift', 'splice'].includes(property.name) ? object : undefined;
}

it('the kubelet changes sandboxes and containers only through the runtime', () => {
  const runtimeState = /(^|\.)(run|sandbox|exit)\b|\.(last|stopped)\b/;
  const runtimeFunctions = ['exitContainerRun', 'stopSandbox', 'removeContainerLog'];
  const wrong = sources
    .filter(({ module }) => module === 'node/kubelet')
    .flatMap((source) => {
      const textOf = ({ start, end }: Node): string => source.text.slice(start, end);
      return source.nodes
        .filter((node) => {
          if (node.type === 'ImportSpecifier') return runtimeFunctions.includes(node.imported.name);
          if (node.operator === 'delete' && /\.(pods|containers)\[/.test(textOf(node))) return true;
          const written = writeTargetOf(node);
          return written !== undefined && runtimeState.test(textOf(written).replace(/^\(/, ''));
        })
        .map((node) => `${source.path}:${lineOf(source, node.start)} ${textOf(node).slice(0, 40)}`);
    });
  expect(wrong).toEqual([]);
});

/** Sizes are counted in statements, so that line breaks, blank lines, comments, braces and imports cost nothing. */
const countStatements = (nodes: readonly Node[]): number =>
  nodes.filter(({ type }) => /^(?!Block|Import|Export).*(Statement|Declaration)$/.test(type)).length;

describe('sizes', () => {
  it(`no file has more than ${maxFileStatements} statements`, () => {
    expect(sources.filter(({ nodes }) => countStatements(nodes) > maxFileStatements).map(({ path }) => path)).toEqual(
      [],
    );
  });

  it(`no function has more than ${maxFunctionStatements} statements`, () => {
    const wrong = sources.flatMap((source) =>
      source.nodes
        .filter((node) => /Function/.test(node.type) && node.body?.type === 'BlockStatement')
        .filter((node) => countStatements(collectNodes(node.body)) > maxFunctionStatements)
        .map((node) => `${source.path}:${lineOf(source, node.start)}`),
    );
    expect(wrong).toEqual([]);
  });

  it('no declaration packs its values into an array', () => {
    const wrong = sources.flatMap((source) =>
      source.nodes
        .filter(({ id, init }) => id?.type === 'ArrayPattern' && init?.type === 'ArrayExpression')
        .filter(({ init }) => init.elements.every((element: Node) => element.type !== 'SpreadElement'))
        .map((node) => `${source.path}:${lineOf(source, node.start)}`),
    );
    expect(wrong).toEqual([]);
  });

  it('every file starts with a comment that states its purpose', () => {
    expect(sources.filter(({ text }) => !text.startsWith('// ')).map(({ path }) => path)).toEqual([]);
  });
});

it('components are configured only through the readers that check names against lib/settings', () => {
  const isComponent = /^src\/(cluster|linux|node\/(commands|kubelet|runtime|containers\/images\/controlPlane))\//;
  const callers = sources.filter(({ path, text }) => isComponent.test(path) && text.includes('parseArgvFlags('));
  expect(callers.map(({ path }) => path).sort()).toEqual(
    [
      // These two read the flags of add-ons.
      'src/cluster/instances.ts',
      'src/node/kubelet/csiDrivers.ts',
      // These pass on a typed reader, or compare every flag with the declarations.
      'src/cluster/profiles/programs.ts',
      'src/linux/host/flags.ts',
      'src/linux/host/sockets.ts',
      'src/node/containers/images/controlPlane/program.ts',
      'src/node/kubelet/settingNotices.ts',
      'src/node/kubelet/settings.ts',
      'src/node/runtime/settingNotices.ts',
      // This one only rejects invalid values, including those of settings that are not simulated.
      'src/node/kubelet/validation.ts',
    ].sort(),
  );
});

it('each registry entry is one line in its index.ts', () => {
  // A registry lists its directory's exports: imports, then one array or table with one entry per line.
  const registries = sources.filter(
    ({ path, tree }) => path.endsWith('/index.ts') && tree.body.some((node: Node) => entriesOf(node).length > 3),
  );
  const wrong = registries.flatMap((source) =>
    source.tree.body.flatMap((node: Node) => {
      const entries = entriesOf(node);
      const lines = entries.map((entry) => lineOf(source, entry.start));
      // A short list that the formatter keeps on one line is also allowed.
      return [1, lines.length].includes(new Set(lines).size) ? [] : [`${source.path}:${lines[0]}`];
    }),
  );
  expect(wrong).toEqual([]);
});

/** Returns the entries of an exported array of imported values. */
function entriesOf(node: Node): Node[] {
  const value: Node | undefined = node.declaration?.declarations?.[0]?.init;
  if (value?.type === 'ArrayExpression')
    return value.elements.filter(
      (element: Node) => element?.type === 'Identifier' || element?.type === 'SpreadElement',
    );
  return [];
}
