// esbuild plugin that records which packages are bundled, because their licenses require a notice in every copy.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @import { Plugin } from 'esbuild' */
/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {string} license
 * @property {string | { name: string }} [author]
 * @property {Record<string, string>} [dependencies]
 */

/**
 * @param {string} folder
 * @returns {Manifest}
 */
const manifestOf = (folder) => JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/**
 * Returns the directory of the package that contains a file; undefined for the project's own files.
 * @param {string} path
 */
const packageOf = (path) => /^.*\bnode_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0];

/**
 * Resolves a package's dependency to its directory, as Node does.
 * @param {string} root
 * @param {string} from
 * @param {string} name
 */
function found(root, from, name) {
  for (let folder = from; ; folder = dirname(folder)) {
    const place = join(folder, 'node_modules', name);
    if (existsSync(join(place, 'package.json'))) return place;
    if (folder === root || folder === dirname(folder)) return undefined;
  }
}

/** @param {Manifest} manifest */
const mit = ({
  name,
  author,
}) => `Copyright (c) ${(typeof author === 'object' ? author.name : author) ?? `the authors of ${name}`}

Permission is hereby granted, free of charge, to any person obtaining a copy of this software and associated documentation files (the "Software"), to deal in the Software without restriction, including without limitation the rights to use, copy, modify, merge, publish, distribute, sublicense, and/or sell copies of the Software, and to permit persons to whom the Software is furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY, FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM, OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE SOFTWARE.`;

const apache = () => readFileSync(new URL('../LICENSE', import.meta.url), 'utf8').trim();

/** Fallback texts for packages that declare a license but do not include its text. */
const texts = new Map(Object.entries({ MIT: mit, 'Apache-2.0': apache }));

/** The API type and field descriptions in descriptions.json are copied from Kubernetes. */
const kubernetes = `Copyright The Kubernetes Authors\n\n${apache()}`;

/** @param {string} folder */
function textOf(folder) {
  const files = readdirSync(folder).filter((name) => /^(?:licen[cs]e|copying|notice)/i.test(name));
  if (files.length > 0)
    return files.map((name) => readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n').trim()).join('\n\n');
  const manifest = manifestOf(folder);
  const formatText = texts.get(manifest.license);
  if (!formatText)
    throw new Error(`${folder} has no text of its licence (${manifest.license}), which the programs have to bring`);
  return formatText(manifest);
}

/**
 * @param {string} root
 * @returns {{ plugin: Plugin, write(file: string): void }}
 */
export function notices(root) {
  const folders = new Set();
  /**
   * Include dependencies, because a package may have been published with them bundled in.
   * @param {string | undefined} folder
   */
  const add = (folder) => {
    if (!folder || folders.has(folder)) return;
    folders.add(folder);
    for (const name of Object.keys(manifestOf(folder).dependencies ?? {})) add(found(root, folder, name));
  };
  return {
    plugin: {
      name: 'notices',
      setup(build) {
        build.initialOptions.metafile = true;
        build.onEnd(({ metafile }) => {
          const used = Object.values(metafile?.outputs ?? {}).flatMap(({ inputs }) =>
            Object.entries(inputs).filter(([, { bytesInOutput }]) => bytesInOutput > 0),
          );
          for (const [path] of used) add(packageOf(join(root, path).replaceAll('\\', '/')));
        });
      },
    },
    write(file) {
      const namesByText = new Map([[kubernetes, ['Kubernetes 1.36, the descriptions of its API']]]);
      for (const folder of [...folders].sort()) {
        const { name, version } = manifestOf(folder);
        const text = textOf(folder);
        namesByText.set(text, [...(namesByText.get(text) ?? []), `${name} ${version}`]);
      }
      const parts = [...namesByText].map(([text, names]) => `${[...new Set(names)].join(', ')}\n\n${text}\n`);
      writeFileSync(
        file,
        `The programs of cka-lab contain code and texts of these packages.\n\n${parts.join(`\n${'-'.repeat(80)}\n\n`)}`,
      );
    },
  };
}
