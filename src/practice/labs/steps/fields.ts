// Finds the manifest fields in a script. It scans text, because a script has fragments that no YAML parser accepts.

/** The keys below these fields are chosen by the user. */
const freeFormMap =
  /^(labels|matchLabels|annotations|data|stringData|nodeSelector|requests|limits|hard|capacity|parameters)$/;

const blockKey = /^( *(?:- +)*)([\w./-]+):(?= |$)/;
/** A brace, a key in JSON, or a key in flow style or in an argument of `echo` or `sed`. */
const inlineToken = /[{}]|"([\w./-]+)\\?" *:|(?<=(?:[{,'"/\\]|\\n) *(?:- )?)([a-z][\w.-]*):(?=[ '"\\]|$)/g;
const jsonPatchTarget = /"?op"?: *"?\w+"?, *"?path"?: *"?([\w/~.-]+)"?(?:, *"?value"?:)?/g;

/** Returns the path of each key in a part of a line. `base` is the path of the key that precedes it. */
function listInlinePaths(text: string, base: readonly string[]): string[][] {
  const parents: (readonly string[])[] = [];
  const paths: string[][] = [];
  let last = base;
  for (const [token, quoted, plain] of text.matchAll(inlineToken)) {
    if (token === '{') parents.push(last);
    else if (token === '}') last = parents.pop() ?? base;
    else {
      const path = [...(parents.at(-1) ?? base), quoted ?? plain ?? ''];
      paths.push(path);
      last = path;
    }
  }
  return paths;
}

/** Rewrites the operations of a JSON patch as nested keys. */
const expandJsonPatch = (line: string): string =>
  line.replace(jsonPatchTarget, (_, path: string) =>
    path
      .split('/')
      .flatMap((key) => (/^[a-z]/.test(key) ? `"${key}":` : []))
      .join('{'),
  );

function listPaths(text: string): string[][] {
  let parents: { indent: number; key: string }[] = [];
  return text.split('\n').flatMap((line) => {
    const [start = '', prefix = '', key] = blockKey.exec(line) ?? [];
    const indent = key ? prefix.length : (/^[ -]*/.exec(line)?.[0].length ?? 0);
    if (line.trim() !== '') parents = parents.filter((parent) => parent.indent < indent);
    if (key) parents.push({ indent, key });
    const path = parents.map((parent) => parent.key);
    return [...(key ? [path] : []), ...listInlinePaths(expandJsonPatch(line.slice(start.length)), path)];
  });
}

/** The selector of a Service is a map of labels, whereas that of a controller has fields. */
const isUserKey = (path: readonly string[]): boolean =>
  path.slice(0, -1).some((key) => freeFormMap.test(key)) ||
  (path.at(-2) === 'selector' && !path.at(-1)?.startsWith('match'));

/** All probes have the same fields. */
const nameParent = (key = ''): string => key.replace(/^\w+Probe$/, 'probe');

export interface ManifestField {
  /** `PARENT.FIELD`, such as `ports.name`, or `.FIELD` if the text does not show the parent. */
  name: string;
  /** As much of the path as the text shows, such as `.spec.ports.name`. */
  path: string;
}

export const extractFields = (text: string): ManifestField[] =>
  listPaths(text.replace(/^\s*#.*$/gm, '')).flatMap((keys) =>
    isUserKey(keys) ? [] : { name: `${nameParent(keys.at(-2))}.${keys.at(-1)}`, path: `.${keys.join('.')}` },
  );
