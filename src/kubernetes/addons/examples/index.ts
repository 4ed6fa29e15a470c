// The example files of the pages on kubernetes.io, served at their documented URLs.
import { getOwn } from '#lib/json.ts';
import { toStyledYaml } from '#lib/yaml/yamlPrint.ts';
import { docsExamples } from './catalog.ts';

const exampleUrlPattern =
  /^https:\/\/(?:(?:www\.)?(?:k8s|(?:v1-\d+\.docs\.)?kubernetes)\.io(?:\/docs)?|raw\.githubusercontent\.com\/kubernetes\/website\/(?:refs\/heads\/)?[^/]+\/content\/en)\/examples\/+(.+)$/;

/** Long lines are not folded, because the pages edit the files with line-based tools such as sed. */
const manifestStyle = { listIndent: 0, width: Number.POSITIVE_INFINITY } as const;

/** Returns an example's path under k8s.io/examples, or undefined if the URL is not that of an example. */
export const parseExampleUrl = (url: string): string | undefined => exampleUrlPattern.exec(url)?.[1];

/** Returns the contents of an example file, or undefined if there is no such file. */
export function readExample(path: string): string | undefined {
  const example = getOwn(docsExamples, path) ?? getOwn(docsExamples, path.replace(/\.ya?ml$/, ''));
  if (example === undefined) return undefined;
  if (typeof example === 'string') return Object.hasOwn(docsExamples, path) ? example : undefined;
  if (path.endsWith('.json')) return `${JSON.stringify(example, null, 2)}\n`;
  if (!/\.ya?ml$/.test(path)) return undefined;
  return [example]
    .flat()
    .map((manifest) => toStyledYaml(manifest, manifestStyle))
    .join('---\n');
}
