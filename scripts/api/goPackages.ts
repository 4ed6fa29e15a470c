// Reads the type declarations of k8s.io/api and k8s.io/apimachinery. It relies on the layout that gofmt produces.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface CommentedLine {
  line: string;
  comment: string[];
}

export interface GoType {
  wrappers: string[];
  name: string;
}

export interface GoField {
  name: string;
  omitsEmpty: boolean;
  type: GoType;
  tags: Record<string, string>;
  comment: string[];
}

export interface GoConstant {
  name: string;
  type: string;
  value: string;
  comment: string[];
}

interface GoDeclaration {
  comment: string[];
  fields?: GoField[];
  underlying?: GoType;
}

interface GoPackage {
  types: Map<string, GoDeclaration>;
  constants: GoConstant[];
}

export type TypeFinder = (name: string) => (GoDeclaration & Pick<GoPackage, 'constants'>) | undefined;

const isSource = (name: string): boolean => name.endsWith('.go') && !/_test\.go$|generated/.test(name);

const isDirective = (remark: string): boolean => /^[a-z0-9]+:[a-z0-9]/.test(remark);

/** Returns a file's lines of code, each with the comment above it. Like go/ast, it merges empty comment lines. */
function commentedLines(text: string): CommentedLine[] {
  const lines = [];
  let comment: string[] = [];
  for (const line of text.split('\n')) {
    const [, remark] = /^\s*\/\/(.*)$/.exec(line) ?? [];
    if (remark === undefined) {
      lines.push({ line, comment });
      comment = [];
    } else if (!isDirective(remark) && (remark !== '' || comment.at(-1) !== ''))
      comment.push(remark.replace(/^ /, '').trimEnd());
  }
  return lines;
}

/** Parses a type such as `[]*metav1.Time` into its wrappers, such as `[]`, and its fully qualified name. */
function parseType(text: string, path: string, imports: Map<string | undefined, string>): GoType {
  const [, wrappers = '', alias, name = ''] = /^((?:\*|\[\]|map\[[\w.]+\])*)(?:(\w+)\.)?(\w+)/.exec(text) ?? [];
  const isBuiltIn = !alias && /^[a-z]/.test(name);
  return {
    wrappers: wrappers.match(/\*|\[\]|map/g) ?? [],
    name: isBuiltIn ? name : `${alias ? imports.get(alias) : path}.${name}`,
  };
}

function parseField({ line, comment }: CommentedLine, parse: (type: string) => GoType): GoField[] {
  const [, type, tagText = ''] = /^\t(?:\w+ +)?(\S+) +`(.*)`/.exec(line) ?? [];
  if (!type) return [];
  const tags = Object.fromEntries([...tagText.matchAll(/(\w+):"([^"]*)"/g)].map(([, key, value]) => [key, value]));
  const [name, ...options] = (tags.json ?? '').split(',');
  if (name === '-') return [];
  return [{ name, omitsEmpty: options.includes('omitempty'), type: parse(type), tags, comment }];
}

function parseFile(text: string, path: string, { types, constants }: GoPackage): void {
  const imports = new Map(
    [...text.matchAll(/^(?:import |\t)(?:(\w+) )?"([\w./-]+)"$/gm)].map(([, alias, from = '']) => [
      alias ?? from.split('/').at(-1),
      from,
    ]),
  );
  const parse = (type: string): GoType => parseType(type, path, imports);
  let fields: GoField[] | undefined;
  for (const each of commentedLines(text)) {
    const { line, comment } = each;
    const [, name, underlying = ''] = /^type (\w+) (?:= )?(\S+)/.exec(line) ?? [];
    const [, constant, type, conversion, value = ''] =
      /^(?:const |\t)(\w+) +(\w*) *= (?:(\w+)\()?"(.*?)"/.exec(line) ?? [];
    if (name && underlying.startsWith('struct')) {
      types.set(`${path}.${name}`, { comment, fields: [] });
      fields = line.endsWith('{') ? types.get(`${path}.${name}`)?.fields : undefined;
    } else if (name) types.set(`${path}.${name}`, { comment, underlying: parse(underlying) });
    else if (line === '}') fields = undefined;
    else if (fields) fields.push(...parseField(each, parse));
    else if (constant) constants.push({ name: constant, type: `${path}.${conversion ?? type}`, value, comment });
  }
}

/**
 * Returns a function that looks up a type by a name such as `k8s.io/api/core/v1.Pod`, with the constants of its
 * package. `root` contains checkouts named `api` and `apimachinery`.
 */
export function openGoPackages(root: string): TypeFinder {
  const packages = new Map<string, GoPackage>();
  return (name) => {
    const path = name.slice(0, name.lastIndexOf('.'));
    if (!packages.has(path)) {
      const directory = join(root, path.replace('k8s.io/', ''));
      const parsed = { types: new Map(), constants: [] };
      for (const file of readdirSync(directory).filter(isSource))
        parseFile(readFileSync(join(directory, file), 'utf8'), path, parsed);
      packages.set(path, parsed);
    }
    const { types, constants } = packages.get(path)!;
    return types.has(name) ? { ...types.get(name)!, constants } : undefined;
  };
}
