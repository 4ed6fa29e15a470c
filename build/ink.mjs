// The esbuild plugin that patches Ink, for the build and the tests. Ink then draws and starts faster, and works with the
// code cache (start.js needs a script, and scripts cannot use top-level await). Each patch throws if the package source
// has changed.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

/** @import { Plugin } from 'esbuild' */
/** @typedef {(path: string) => string | Promise<string>} Patch */

/**
 * @param {string} text
 * @param {string} path
 * @param {RegExp} pattern
 * @param {string} by
 */
function replaced(text, path, pattern, by) {
  if (!pattern.test(text)) throw new Error(`${path} is not what build/ink.mjs expects: ${pattern}`);
  return text.replace(pattern, by);
}

/**
 * Instantiates Yoga's WebAssembly synchronously from its bytes instead of fetching a data URL, which would load an HTTP
 * client.
 */
const yoga = `
import loadYoga from '../binaries/yoga-wasm-base64-esm.js';
import wrapAssembly from './wrapAssembly.js';
export * from './generated/YGEnums.js';
const assembly = {
  instantiateWasm(imports, done) {
    const instance = new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(loadYoga.bytes, 'base64')), imports);
    done(instance);
    return instance.exports;
  },
};
loadYoga(assembly);
export default wrapAssembly(assembly);
`;

const data = /"data:application\/octet-stream;base64,([\w+/=]+)"/;

/** @param {string} path */
async function yogaBytes(path) {
  const text = await readFile(path, 'utf8');
  const bytes = data.exec(text)?.[1];
  const emptied = replaced(
    replaced(text, path, data, '"data:application/octet-stream;base64,"'),
    path,
    /export default loadYoga;?/,
    '',
  );
  return `${emptied}\nloadYoga.bytes = "${bytes}";\nexport default loadYoga;`;
}

/**
 * Removes the developer tools that Ink imports at load time.
 * @param {string} path
 */
async function withoutDevtools(path) {
  return replaced(await readFile(path, 'utf8'), path, /^if \(process\.env\['DEV'\] === 'true'\) \{.*?^\}$/gms, '');
}

/**
 * @param {string} name
 * @param {string} file
 */
const exportAsDefault = (name, file) => async () => `export { ${name} as default } from ${JSON.stringify(file)};`;

/**
 * @param {string} root
 * @returns {[RegExp, Patch][]}
 */
const drawingPatches = (root, widthModule = join(root, 'src/app/ui/text/width.ts')) => [
  // Per-character compositing is the largest part of the latency from keystroke to screen.
  [/ink\/build\/output\.js$/, exportAsDefault('Frame', join(root, 'build/frame.ts'))],
  // Ink lets control characters and OSC sequences through, with which a name in the cluster could control the terminal.
  [
    /ink\/build\/sanitize-ansi\.js$/,
    exportAsDefault('printableWithStyles', join(root, 'src/lib/formats/printable.ts')),
  ],
  // The emoji tables of string-width cost more than all of the app's rendering.
  [/string-width\/index\.js$/, exportAsDefault('widthOf', widthModule)],
];

/**
 * esbuild matches a filter against the native path, which has backslashes on Windows.
 * @param {RegExp} pattern
 */
const withAnySeparator = ({ source }) => new RegExp(source.replaceAll('\\/', '[\\\\/]'));

/**
 * @param {string} root
 * @returns {Plugin}
 */
export const inkAtOnce = (root) => ({
  name: 'ink-at-once',
  setup(build) {
    /**
     * @param {RegExp} filter
     * @param {Patch} contents
     */
    const load = (filter, contents) =>
      build.onLoad({ filter: withAnySeparator(filter) }, async ({ path }) => ({
        contents: await contents(path),
        loader: 'js',
        resolveDir: dirname(path),
      }));
    load(/yoga-layout\/dist\/src\/index\.js$/, () => yoga);
    load(/yoga-layout\/dist\/binaries\/yoga-wasm-base64-esm\.js$/, yogaBytes);
    load(/ink\/build\/reconciler\.js$/, withoutDevtools);
    for (const [filter, contents] of drawingPatches(root)) load(filter, contents);
  },
});
