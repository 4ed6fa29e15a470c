// Gives the tests src/ as one native module. Vite would take half a minute to transform its files, each worker
// would load them one by one, and every call between two of them would pass through a getter.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { build, stop } from 'esbuild';
import type { Plugin } from 'vitest/config';
import { inkAtOnce } from '../../build/ink.mjs';
import { bundlePath } from './bundlePath.ts';
import { type ConditionSettings, defineRecorder, recordConditions } from './conditions.ts';

/** Returns an import as seen from the root, if the bundle serves it. That includes Ink, because it is patched. */
function toBundledId(id: string): string | undefined {
  if (/^#.*(?<!\.d)\.tsx?$|^ink(-testing-library)?$/.test(id)) return id;
  return /^(\.\.\/)+(node_modules\/ink\/|build\/frame\.ts$)/.test(id) ? id.replace(/^(\.\.\/)+/, './') : undefined;
}

/** The tests import these too, or they keep state that must exist only once. */
const sharedPackages = ['react', 'chalk', 'lowdb', 'yaml', 'marked', 'commander', 'cross-spawn', 'cli-table3'];

// esbuild keeps nearly all that it allocates, so it collects garbage only near this limit.
process.env.GOGC ??= 'off';
process.env.GOMEMLIMIT ??= '768MiB';

const listPaths = (root: string, directories: string[]): string[] =>
  directories.flatMap((directory) =>
    readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' }).map((name) =>
      join(root, directory, name),
    ),
  );

/** Exports each module that a test imports, under the name of its import. A missing one fails only its own test. */
function createEntry(root: string): string {
  const ids = listPaths(root, ['test', 'scripts'])
    .filter((path) => /\.tsx?$/.test(path))
    .flatMap((path) =>
      [...readFileSync(path, 'utf8').matchAll(/(?:from |import\()'([^']+)'/g)].map(([, id = '']) => toBundledId(id)),
    );
  return [...new Set(ids)]
    .filter((id) => id && (id[0] !== '#' || existsSync(join(root, 'src', id.slice(1)))))
    .sort()
    .map((id) => `export * as '${id}' from '${id}';`)
    .join('\n');
}

/** Another run in the same checkout may be reading the file. */
function replaceFile(path: string, contents: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, contents);
  renameSync(`${path}.${process.pid}`, path);
}

const defineRequire = "const require = (await import('node:module')).createRequire(import.meta.url);";

/** Builds the bundle, unless it is up to date. */
export async function bundleForTests(root: string): Promise<void> {
  const entry = createEntry(root);
  const inputs = [...listPaths(root, ['src', 'build']), join(root, 'package-lock.json')];
  const times = inputs.map((path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs);
  const { TEST_CONDITIONS: settings } = process.env;
  const conditions: ConditionSettings | undefined = settings && JSON.parse(readFileSync(settings, 'utf8'));
  const stamp = [root, times.join(), entry, settings].join('\n');
  const stampPath = join(root, `${bundlePath}.inputs`);
  if (existsSync(stampPath) && readFileSync(stampPath, 'utf8') === stamp) return;
  const { outputFiles } = await build({
    absWorkingDir: root,
    stdin: { contents: entry, resolveDir: root },
    outfile: bundlePath,
    write: false,
    bundle: true,
    platform: 'node',
    format: 'esm',
    // Without a link to the map, only stacks.ts reads it.
    sourcemap: 'external',
    sourcesContent: false,
    logLevel: 'error',
    external: sharedPackages,
    alias: { 'react-devtools-core': join(root, 'build/devtools.mjs') },
    banner: { js: defineRequire + (conditions ? defineRecorder(conditions) : '') },
    plugins: [inkAtOnce(root), ...(conditions ? [recordConditions(root, conditions)] : [])],
  });
  await stop();
  for (const { path, contents } of outputFiles) replaceFile(path, contents);
  replaceFile(stampPath, stamp);
}

const prefix = '\0bundled:';

/** A Vite plugin. The module that replaces an import copies the exports, because the source never reassigns one. */
export const resolveToBundle = (root: string): Plugin => ({
  name: 'resolve-to-bundle',
  enforce: 'pre',
  resolveId: (id) => toBundledId(id) && `${prefix}${encodeURIComponent(toBundledId(id) ?? '')}.js`,
  load(path) {
    if (!path.startsWith(prefix)) return undefined;
    const id = JSON.stringify(decodeURIComponent(path.slice(prefix.length, -'.js'.length)));
    return `import * as all from ${JSON.stringify(join(root, bundlePath).replaceAll('\\', '/'))};
if (!all[${id}]) throw new Error('Cannot find module ' + ${id});
Object.assign(__vite_ssr_exports__, all[${id}]);`;
  },
});
