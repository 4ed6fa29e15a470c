// esbuild plugin that moves large JSON data into separate files, which are read on first access. Importers still see an
// ordinary object.
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { linesOf } from './entries.mjs';

/** @import { Plugin } from 'esbuild' */

const large = 4096;
/** Objects with more entries than this are parsed per entry, because a command accesses only a few. */
const many = 50;

/** @param {string} place */
const reading = (place) => `
import { readFileSync } from 'node:fs';
const read = () => readFileSync(import.meta.dirname + '/${place}', 'utf8');
`;

/**
 * Source of the stub module for a data file with many entries.
 * @param {string} place
 */
const standInByEntry = (place) => `${reading(place)}
import { entriesOf } from ${JSON.stringify(fileURLToPath(new URL('entries.mjs', import.meta.url)))};
export default entriesOf(read);
`;

/**
 * Source of the stub module for any other data file. The proxy's target only determines whether it counts as an array.
 * @param {string} place
 * @param {boolean} isArray
 */
const standIn = (place, isArray) => `${reading(place)}
let data;
const real = () => (data ??= JSON.parse(read()));
export default new Proxy(${isArray ? '[]' : '{}'}, {
  get: (_, key) => real()[key],
  has: (_, key) => key in real(),
  ownKeys: () => Reflect.ownKeys(real()),
  getOwnPropertyDescriptor: (_, key) => Reflect.getOwnPropertyDescriptor(real(), key),
});
`;

/**
 * The path of a data file in the build output, which mirrors its source path. `node_modules` is renamed because npm
 * does not pack such directories.
 * @param {string} root
 * @param {string} path
 */
const placeOf = (root, path) =>
  `facts/${relative(root, path).replaceAll('\\', '/').replaceAll('node_modules/', 'packages/')}`;

/**
 * @param {string} root
 * @param {string} outdir
 * @returns {Plugin}
 */
export const factsApart = (root, outdir) => {
  /** Maps output paths to source files, to detect collisions. */
  const laid = new Map();
  /** @param {string} path */
  const convert = (path) => {
    const data = JSON.parse(readFileSync(path, 'utf8'));
    if (statSync(path).size < large) return { contents: JSON.stringify(data), loader: 'json' };
    const place = placeOf(root, path);
    if ((laid.get(place) ?? path) !== path) throw new Error(`${path} and ${laid.get(place)} would both be ${place}`);
    laid.set(place, path);
    mkdirSync(dirname(join(outdir, place)), { recursive: true });
    const isByEntry = !Array.isArray(data) && Object.keys(data).length > many;
    writeFileSync(join(outdir, place), isByEntry ? linesOf(data) : JSON.stringify(data));
    return {
      contents: isByEntry ? standInByEntry(place) : standIn(place, Array.isArray(data)),
      loader: 'js',
      resolveDir: dirname(path),
    };
  };
  /** Each file is written once, because the generator reads it while the programs are bundled. */
  const converted = new Map();
  return {
    name: 'facts-apart',
    setup(build) {
      build.onLoad({ filter: /\.json$/ }, ({ path }) => {
        if (!converted.has(path)) converted.set(path, convert(path));
        return converted.get(path);
      });
    },
  };
};
