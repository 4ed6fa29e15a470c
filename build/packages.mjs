// esbuild plugin that moves rarely used packages into separate scripts (splitBundle.mjs) and loads them, and rarely used Node
// modules, on first use. Loading uses require because the core is synchronous.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build as bundle } from 'esbuild';

/** @import { Plugin } from 'esbuild' */

const require = createRequire(import.meta.url);
/** @param {string} name */
const fileName = (name) => `${name.replace(/[^a-z0-9]+/g, '-').replace(/^-/, '')}.cjs`;

/** Optional dependencies of bundled packages. They need native compilation, so they are never installed here. */
export const optional = ['bufferutil', 'utf-8-validate'];

/** @param {string} name */
const locationOf = (name) => (name.startsWith('node:') ? name : `./packages/${fileName(name)}`);

/**
 * For CommonJS packages, Node also exposes the key `module.exports`, which is not a valid export
 * identifier.
 * @param {string} key
 */
const isName = (key) => key !== 'default' && /^[\w$]+$/.test(key);

/**
 * Source of a stub module whose functions load the real package on first call, construction or property access.
 * @param {string} name
 * @param {object} values
 */
const standIn = (name, values) => `
// esbuild leaves alone what it cannot read.
const name = ['${locationOf(name)}'];
let loaded;
const load = () => (loaded ??= require(name[0]));
// A module of Node is its own default.
const value = (key) => load()[key] ?? load();
const lazy = (key) => new Proxy(function () {}, {
  apply: (_, self, args) => Reflect.apply(value(key), self, args),
  construct: (_, args) => Reflect.construct(value(key), args),
  get: (_, property) => value(key)[property],
  has: (_, property) => property in value(key),
});
${Object.entries(values)
  .filter(([key, value]) => isName(key) && ['function', 'string', 'number', 'boolean'].includes(typeof value))
  .map(
    ([key, value]) =>
      `export const ${key} = ${typeof value === 'function' ? `lazy('${key}')` : JSON.stringify(value)};`,
  )
  .join('\n')}
export default lazy('default');
`;

/**
 * Source of the equivalent stub for callers that use require.
 * @param {string} name
 */
const required = (name) => `
// esbuild leaves alone what it cannot read.
const name = ['${locationOf(name)}'];
let loaded;
module.exports = new Proxy({}, { get: (_, property) => (loaded ??= require(name[0]))[property] });
`;

/**
 * @param {string[]} names
 * @param {string} outdir
 * @param {Plugin[]} plugins
 * @returns {Plugin}
 */
export const packagesApart = (names, outdir, plugins) => ({
  name: 'packages-apart',
  setup(build) {
    const clash = names.find((name, i) => names.findIndex((other) => locationOf(other) === locationOf(name)) < i);
    if (clash) throw new Error(`the package ${clash} would lie where another one does: ${locationOf(clash)}`);
    const used = new Set();
    const filter = new RegExp(`^(?:${names.join('|')})$`);
    build.onResolve({ filter }, ({ path, kind }) => {
      used.add(path);
      return { path, namespace: kind === 'require-call' ? 'packages-required' : 'packages-apart' };
    });
    // CommonJS importers need a separate stub. The ES module stub would be initialized only when required, after
    // scripts have already exported it by value (splitBundle.mjs).
    build.onLoad({ filter: /./, namespace: 'packages-required' }, ({ path }) => ({
      contents: required(path),
      loader: 'js',
    }));
    build.onLoad({ filter: /./, namespace: 'packages-apart' }, async ({ path }) => {
      const values = await import(path);
      return { contents: standIn(path, values), loader: 'js' };
    });
    build.onEnd(async () => {
      await Promise.all(
        [...used]
          .filter((name) => !name.startsWith('node:'))
          .map((name) =>
            bundle({
              entryPoints: [require.resolve(name)],
              bundle: true,
              platform: 'node',
              target: 'node26',
              format: 'cjs',
              minify: true,
              supported: { 'dynamic-import': false },
              external: optional,
              plugins,
              banner: { js: '(function (require, module, exports) {' },
              footer: { js: '})' },
              outfile: join(outdir, 'packages', fileName(name)),
              logLevel: 'warning',
            }),
          ),
      );
    });
  },
});
