// kubectl config set and unset: modify one value by its property path.
import { goQuote } from '#lib/go/goFormat.ts';
import { parseBool } from '#lib/go/strconv.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import type { KubeconfigModel } from '../../kubeconfig/config.ts';
import { changeConfig, requireArgs } from './access.ts';
import { type PropertyPath, parsePropertyPath } from './path.ts';

function parseDataValue(call: KubectlCall, text: string): string {
  if (call.flags.bool('set-raw-bytes')) return Buffer.from(text).toString('base64');
  const wrong = /[^A-Za-z0-9+/]/.exec(text.replace(/=+$/, ''));
  if (wrong || text.length % 4 !== 0)
    throw new CommandError(
      `error decoding input value: illegal base64 data at input byte ${wrong?.index ?? text.length - (text.length % 4)}`,
    );
  return text;
}

function newList(old: readonly string[], text: string): string[] {
  const items = text.replace(/^[+-]|-$/g, '').split(',');
  if (text.startsWith('+')) return [...old, ...items];
  if (text.startsWith('-') || text.endsWith('-')) return old.filter((each) => !items.includes(each));
  return items;
}

function newValue(call: KubectlCall, path: Extract<PropertyPath, { field: string }>, old: Json, text: string): Json {
  if (path.kind === 'bool') return parseBool(text);
  if (path.kind === 'data') return parseDataValue(call, text);
  if (path.field === 'as-groups') return newList(old ?? [], text);
  if (path.kind === 'json')
    throw new CommandError(`unable to parse one or more field values of ${path.section}.${path.name}.${path.field}`);
  return text;
}

/** Formats a section as Go prints a map of pointers. */
const formatGoMap = (config: KubeconfigModel, path: Extract<PropertyPath, { section: string }>): string =>
  `map[${[...config[path.section].keys()]
    .sort()
    .map((name) => `${name}:0xc000000000`)
    .join(' ')}]`;

function set(call: KubectlCall, config: KubeconfigModel, path: PropertyPath, text: string): void {
  if ('top' in path) {
    if (path.top === 'current-context') config.currentContext = text;
    return;
  }
  if ('preference' in path) {
    config.preferences = { ...config.preferences, [path.preference]: parseBool(text) };
    return;
  }
  if (!('field' in path)) throw new CommandError(`can't set a map to a value: ${formatGoMap(config, path)}`);
  const old = config[path.section].get(path.name);
  config[path.section].set(path.name, {
    ...old,
    value: { ...old?.value, [path.field]: newValue(call, path, old?.value[path.field], text) },
  });
}

export const setProperty: KubectlVerb = {
  command: 'config set',
  run(call) {
    requireArgs(call, 2);
    const [name = '', text = ''] = call.args;
    if (name === '') throw new CommandError('you must specify a property');
    const path = parsePropertyPath(name);
    changeConfig(call, (config) => set(call, config, path, text), 'typed');
    call.print(`Property ${goQuote(name)} set.`);
    return 0;
  },
};

function unset(config: KubeconfigModel, path: PropertyPath): void {
  if ('top' in path) {
    if (path.top === 'current-context') config.currentContext = '';
    return;
  }
  if ('preference' in path) {
    const { [path.preference]: _, ...preferences } = config.preferences ?? {};
    config.preferences = preferences;
    return;
  }
  if (!('name' in path)) {
    config[path.section].clear();
    return;
  }
  if (!('field' in path)) {
    config[path.section].delete(path.name);
    return;
  }
  const entry = config[path.section].get(path.name);
  if (!entry) throw new CommandError(`current map key \`${path.name}\` is invalid`);
  delete entry.value[path.field];
}

export const unsetProperty: KubectlVerb = {
  command: 'config unset',
  run(call) {
    requireArgs(call, 1);
    const [name = ''] = call.args;
    const path = parsePropertyPath(name);
    changeConfig(call, (config) => unset(config, path), 'typed');
    call.print(`Property ${goQuote(name)} unset.`);
    return 0;
  },
};
