// Builds a program as several scripts: one that every start needs, and others that are loaded when one of their
// functions is first called. esbuild splits out the shared code. Lazy scripts are loaded with require because the core
// is synchronous.
import { readdirSync, writeFileSync } from 'node:fs';
import { basename, join, posix, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, transform } from 'esbuild';
import { commonChunks, largeModules } from './chunks.mjs';

/** @import { BuildOptions, Metafile, Plugin } from 'esbuild' */
/** @typedef {Metafile['outputs']} Outputs */
/** @typedef {Record<string, (string | RegExp)[]>} Chunks */
/** @typedef {{ path: string, script: string, number: number }} ChunkModule */
/** @typedef {ChunkModule & { exports: object, canDefer: boolean }} LoadedModule */

/**
 * @typedef {object} ProgramBuild
 * @property {string} root
 * @property {string} out
 * @property {string} entry
 * @property {string} name
 * @property {Chunks} later
 * @property {Map<string, object>} exportsByPath
 * @property {BuildOptions & { plugins: Plugin[] }} options
 */

/**
 * Whether an entry of chunks.mjs (a file, a directory or a pattern) covers a source file.
 * @param {string | RegExp} entry
 * @param {string} path
 */
const covers = (entry, path) =>
  entry instanceof RegExp ? entry.test(path) : entry === path || entry === `${posix.dirname(path)}/`;

/**
 * The modules that are loaded on first use, each with its number and its chunk.
 * @param {string} root
 * @param {Chunks} later
 * @returns {ChunkModule[]}
 */
function modulesIn(root, later) {
  const paths = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => `src/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.ts'))
    .sort();
  const unused = Object.values(later)
    .flat()
    .filter((entry) => !paths.some((path) => covers(entry, path)));
  if (unused.length > 0) throw new Error(`build/chunks.mjs: no source file matches ${unused.join(', ')}`);
  return paths
    .flatMap((path) => {
      const script = Object.keys(later).find((each) => later[each]?.some((entry) => covers(entry, path)));
      return script ? [{ path, script }] : [];
    })
    .map((module, number) => ({ ...module, number }));
}

/**
 * Re-exports each module as a separate namespace.
 * @param {ChunkModule[]} modules
 */
const namespaces = (modules) =>
  modules.map(({ path, number }) => `export * as m${number} from './${path}';`).join('\n');

/**
 * Generates a script's entry point from known exports. It uses plain objects because a namespace takes ten times as
 * long to create.
 * @param {LoadedModule[]} modules
 */
const entryOf = (modules) =>
  modules
    .map(({ path, number, exports }) => {
      const names = Object.keys(exports);
      const imported = names.map((name) => `${name} as m${number}_${name}`).join(', ');
      return `import { ${imported} } from './${path}';\nexport const m${number} = { ${names.map((name) => `${name}: m${number}_${name}`).join(', ')} };`;
    })
    .join('\n');

/** @param {unknown} value */
const isClass = (value) => typeof value === 'function' && /^class\b/.test(Function.prototype.toString.call(value));

/** @param {unknown} value */
const isPlain = (value) => ['string', 'number', 'boolean'].includes(typeof value);

/**
 * Returns the source of a module that exports every module in `chunks`.
 * @param {string} root
 * @param {Chunks} chunks
 */
export const formatChunkExports = (root, chunks) => namespaces(modulesIn(root, chunks));

/**
 * Runs a bundle of `formatChunkExports`, and returns the exports of each module, by path.
 * @param {string} root
 * @param {Chunks} chunks
 * @param {string} bundle
 * @returns {Promise<Map<string, object>>}
 */
export async function loadChunkExports(root, chunks, bundle) {
  const modules = modulesIn(root, chunks);
  const loaded = await import(pathToFileURL(bundle).href);
  return new Map(modules.map(({ path, number }) => [path, loaded[`m${number}`]]));
}

/**
 * A module can be loaded lazily only if every export is a function or a primitive.
 * @param {ChunkModule} module
 * @param {object} exports
 * @returns {LoadedModule}
 */
const withExports = (module, exports) => ({
  ...module,
  exports,
  canDefer: Object.values(exports).every((value) => typeof value === 'function' || isPlain(value)),
});

/**
 * A directory or a pattern selects whichever of its modules can be deferred, but a file that is listed must be.
 * @param {LoadedModule[]} modules
 * @param {Chunks} later
 */
function assertDeferred(modules, later) {
  const entries = Object.values(later).flat();
  const eager = modules.filter(({ path, canDefer }) => !canDefer && entries.includes(path)).map(({ path }) => path);
  if (eager.length > 0)
    throw new Error(
      `build/chunks.mjs: cannot defer ${eager.join(', ')}. Export only functions, classes and primitive values.`,
    );
}

/**
 * Replaces lazy modules with stub functions of the same names. Modules in the same script import each other directly. A
 * dynamic import loads the whole module.
 * @param {string} root
 * @param {LoadedModule[]} modules
 * @param {(script: string) => string} fileOf
 * @returns {Plugin}
 */
const standIns = (root, modules, fileOf) => ({
  name: 'stand-ins',
  setup({ onResolve, onLoad }) {
    const known = new Map(modules.map((module) => [join(root, module.path), module]));
    /** @param {ChunkModule} module */
    const required = ({ script, number }) => `module.require('./${fileOf(script)}').m${number}`;
    // Each match is a round trip from esbuild's process, so the filter lists the file names.
    const fileNames = new Set(modules.map(({ path }) => basename(path, '.ts')));
    const filter = new RegExp(`^[.#].*/(?:${[...fileNames].sort().join('|')})\\.ts$`);
    onResolve({ filter }, ({ path, resolveDir, importer, kind, namespace }) => {
      const found = path.startsWith('#') ? join(root, 'src', path.slice(1)) : resolve(resolveDir, path);
      const module = known.get(found);
      if (!module) return undefined;
      if (kind === 'dynamic-import') return { path: found, namespace: 'whole' };
      const from = known.get(importer);
      const isOneOfThem = namespace === 'entry' || (from?.canDefer && from.script === module.script);
      return module.canDefer && !isOneOfThem ? { path: found, namespace: 'later' } : undefined;
    });
    onResolve({ filter: /^later:/ }, ({ path }) => ({ path: path.slice('later:'.length), namespace: 'entry' }));
    onLoad({ filter: /./, namespace: 'entry' }, ({ path }) => ({
      contents: entryOf(modules.filter(({ script }) => script === path)),
      resolveDir: root,
      loader: 'ts',
    }));
    onLoad({ filter: /./, namespace: 'later' }, ({ path }) => {
      const module = known.get(path);
      if (!module) return undefined;
      /**
       * @param {string} name
       * @param {unknown} value
       */
      const standIn = (name, value) => {
        if (isPlain(value)) return JSON.stringify(value);
        return isClass(value)
          ? `module.classLater(() => __load().${name})`
          : `(...args) => (__loaded ?? __load()).${name}(...args)`;
      };
      const lines = Object.entries(module.exports).map(
        ([name, value]) => `export const ${name} = ${standIn(name, value)};`,
      );
      const loader = `let __loaded; const __load = () => (__loaded ??= ${required(module)});`;
      return { contents: [loader, ...lines].join('\n'), loader: 'js' };
    });
    onLoad({ filter: /./, namespace: 'whole' }, ({ path }) => {
      const module = known.get(path);
      if (!module) return undefined;
      return {
        contents: `export const { ${Object.keys(module.exports).join(', ')} } = ${required(module)};`,
        loader: 'js',
      };
    });
  },
});

/**
 * Copies the imports from other chunks into variables. esbuild would look up a property of the other chunk's exports at
 * every use, and each such place is slow on its first runs.
 * @param {string} text
 */
const withCopiedImports = (text) =>
  text.replace(
    /\bimport\s*\{([\w$,\s]+)\}\s*from\s*("\.\/[\w-]+\.cjs");|\bimport\s*("\.\/[\w-]+\.cjs");/g,
    (_, names, path, barePath) =>
      barePath ? `require(${barePath});` : `var { ${names.replaceAll(' as ', ': ')} } = require(${path});`,
  );

/**
 * Converts a module to the script format that start.js runs, without dynamic import(). Exports are copied by value at
 * the end, which is safe because the project never reassigns them.
 * @param {string} text
 */
async function asScript(text) {
  const [, own = '', names = ''] = /^(.*?)(?:export\s*\{([^{}]*)\};\s*)?$/s.exec(text) ?? [];
  const values = names.split(',').flatMap((each) => (each.trim() ? [each.trim().split(' as ')] : []));
  const exported = `module.exports = { ${values.map(([local, name = local]) => `${name}: ${local}`).join(', ')} };`;
  const { code } = await transform(`${withCopiedImports(own)}${exported}`, {
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    minify: true,
    legalComments: 'none',
    supported: { 'dynamic-import': false },
  });
  return `(function (require, module) {${code}})`;
}

/**
 * Returns a script followed by its transitive static imports.
 * @param {Outputs} outputs
 * @param {string} path
 * @param {Set<string>} found
 */
function neededBy(outputs, path, found = new Set()) {
  if (found.has(path)) return found;
  found.add(path);
  for (const each of outputs[path]?.imports ?? [])
    if (each.kind === 'import-statement' && !each.external) neededBy(outputs, each.path, found);
  return found;
}

/**
 * One import from a module that is not deferred is enough to load a large one in every command.
 * @param {Outputs} outputs
 * @param {string} entry
 */
function assertNoLargeModules(outputs, entry) {
  const loaded = [...neededBy(outputs, entry)].flatMap((script) => Object.keys(outputs[script]?.inputs ?? {}));
  const eager = largeModules.filter((prefix) => loaded.some((path) => path.startsWith(prefix)));
  if (eager.length > 0)
    throw new Error(`build/chunks.mjs: ${basename(entry)} loads ${eager.join(', ')}. Defer its importer.`);
}

/**
 * Groups scripts into files, because each file read takes time. Startup dependencies go in the program's file, and a
 * chunk used by only one other script goes in that script's file.
 * @param {Outputs} outputs
 * @param {string} first
 */
function filesOf(outputs, first) {
  const entries = Object.keys(outputs).filter((path) => outputs[path]?.entryPoint !== undefined);
  const needed = new Map(entries.map((path) => [path, neededBy(outputs, path)]));
  /** @type {Map<string, string[]>} */
  const files = new Map(Object.keys(outputs).map((path) => [path, []]));
  for (const path of Object.keys(outputs)) {
    const users = needed.get(first)?.has(path) ? [first] : entries.filter((entry) => needed.get(entry)?.has(path));
    files.get((users.length === 1 && users[0]) || path)?.push(path);
  }
  return [...files].filter(([, scripts]) => scripts.length > 0);
}

/**
 * `later` maps each lazily loaded script to the path patterns of its modules. Writes `name`.cjs and everything it loads
 * to `out`.
 * @param {ProgramBuild} program
 */
export async function buildInChunks({ root, out, entry, name, later, exportsByPath, options }) {
  const modules = modulesIn(root, later).map((module) => withExports(module, exportsByPath.get(module.path) ?? {}));
  assertDeferred(modules, later);
  /** @param {string} script */
  const fileOf = (script) => `${name}-${script}.cjs`;
  const { outputFiles, metafile } = await build({
    ...options,
    metafile: true,
    entryPoints: {
      [name]: entry,
      ...Object.fromEntries(Object.keys(later).map((script) => [`${name}-${script}`, `later:${script}`])),
    },
    outdir: out,
    outExtension: { '.js': '.cjs' },
    chunkNames: `${name}-[hash]`,
    format: 'esm',
    splitting: true,
    write: false,
    external: Object.keys(later).map((script) => `./${fileOf(script)}`),
    define: { ...options.define, 'import.meta.url': 'module.url', 'import.meta.dirname': 'module.path' },
    plugins: [standIns(root, modules, fileOf), ...options.plugins],
  });
  /** @param {string} file */
  const outputPathOf = (file) => relative(root, join(out, file)).replaceAll('\\', '/');
  const first = outputPathOf(`${name}.cjs`);
  for (const path of [first, ...commonChunks.map(fileOf).map(outputPathOf)])
    assertNoLargeModules(metafile.outputs, path);
  const scripts = new Map(
    await Promise.all(
      outputFiles.map(async ({ path, text }) => /** @type {const} */ ([basename(path), await asScript(text)])),
    ),
  );
  for (const [file, paths] of filesOf(metafile.outputs, first)) {
    writeFileSync(
      join(root, file),
      `({${paths.map((path) => `"./${basename(path)}":${scripts.get(basename(path))}`).join(',\n')}})`,
    );
  }
}
