// Resolves the paths that a lab writes as `~/NAME`, so that no other code has to know this form.
import type { Json } from '#lib/json.ts';

/** Without a host, a relative path already means the user's home or working directory. */
export const withoutHomePrefix = (path: string): string => path.replace(/^~\/+(?=[^/])/, '');

/** Rejects the other forms that a shell expands, because no answer could ever be found there. */
export const validateAnswerPath = (path: string): string[] =>
  /^(~[^/]*\/|~$|~\\|\$\{?HOME\b)/.test(withoutHomePrefix(path)) ? ['path must be ~/NAME or an absolute path'] : [];

/** The `~` of a string in a CEL expression that is a key of `host.files` or `old`. */
const homeInExpression =
  /(?<=\b(?:files|old)\[\??\s*["'])~(?=\/)|(?<=["'])~(?=\/[^"']*["']\s+in\s+(?:host\.files|old)(?![\w[.]))/g;

/** Replaces the values of those keys that are set, and each item if the value is a list. */
function mapFields(owner: Json, keys: readonly string[], replace: (value: Json) => Json): Json {
  const replaced = keys
    .filter((key) => owner[key] !== undefined)
    .map((key) => [key, Array.isArray(owner[key]) ? owner[key].map(replace) : replace(owner[key])]);
  return replaced.length > 0 ? { ...owner, ...Object.fromEntries(replaced) } : owner;
}

export function resolveHomePaths<Owner extends { login?: string }>(lab: Owner): Owner {
  const home = lab.login === undefined ? '/home/candidate' : '/root';
  const toAbsolute = (path: string): string => path.replace(/^~\/+/, `${home}/`);
  const resolveCondition = (condition: Json): Json =>
    mapFields(condition, ['that', 'found'], (text) => text.replace(homeInExpression, home));
  const resolveCheck = (check: Json): Json => {
    if (['host', 'reboot'].includes(check.kind))
      return mapFields(mapFields(check, ['remember'], toAbsolute), ['conditions'], resolveCondition);
    return ['file', 'output', 'unchanged'].includes(check.kind)
      ? mapFields(check, ['path', 'paths'], check.host === undefined ? withoutHomePrefix : toAbsolute)
      : check;
  };
  const resolvePage = (page: Json): Json =>
    mapFields(mapFields(page, ['given'], withoutHomePrefix), ['checks'], resolveCheck);
  const withPages = mapFields(resolvePage(lab), ['intro', 'steps', 'finish'], resolvePage);
  const withFiles = mapFields(withPages, ['hostFiles'], (entry) => mapFields(entry, ['path'], toAbsolute));
  return mapFields(withFiles, ['logDirectory'], toAbsolute);
}
