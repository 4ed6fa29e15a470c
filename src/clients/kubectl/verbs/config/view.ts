// kubectl config view: prints the effective kubeconfig.
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import {
  encodeKubeconfig,
  type KubeconfigEntry,
  type KubeconfigModel,
  type KubeconfigSection,
} from '../../kubeconfig/config.ts';
import { readConfigFile } from '../../kubeconfig/load.ts';
import { directoryOf, join } from '../../kubeconfig/paths.ts';
import { objectPrinter } from '../../printers/index.ts';
import { loadingRulesOf, startingConfig } from './access.ts';

const omitted: Readonly<Record<string, string>> = {
  'certificate-authority-data': 'DATA+OMITTED',
  'client-certificate-data': 'DATA+OMITTED',
  'client-key-data': 'DATA+OMITTED',
  token: 'REDACTED',
  password: 'REDACTED',
};

/** Redacts credentials and certificate data. Mirrors ShortenConfig. */
function shorten(config: KubeconfigModel): void {
  for (const section of ['clusters', 'users'] as const) {
    for (const entry of config[section].values())
      for (const field of Object.keys(omitted)) if (entry.value[field]) entry.value[field] = omitted[field];
  }
}

/** Embeds the contents of referenced files. Mirrors FlattenConfig. */
function flatten(call: KubectlCall, config: KubeconfigModel): void {
  const fields: readonly [KubeconfigSection, readonly string[]][] = [
    ['users', ['client-certificate', 'client-key']],
    ['clusters', ['certificate-authority']],
  ];
  for (const [section, names] of fields) {
    for (const entry of config[section].values()) {
      for (const name of names) {
        if (!entry.value[name] || entry.value[`${name}-data`]) continue;
        const path = join(join(call.environment.cwd, directoryOf(entry.origin ?? '')), entry.value[name]);
        entry.value[`${name}-data`] = Buffer.from(call.environment.files.readFile(path)).toString('base64');
        delete entry.value[name];
      }
    }
  }
}

function keepOnly(
  subject: string,
  entries: ReadonlyMap<string, KubeconfigEntry>,
  name: string,
): Map<string, KubeconfigEntry> {
  if (!name) return new Map();
  const entry = entries.get(name);
  if (!entry) throw new CommandError(`cannot locate ${subject} ${name}`);
  return new Map([[name, entry]]);
}

/** Keeps only the entries that the current context uses. Mirrors MinifyConfig. */
function minify(config: KubeconfigModel): void {
  const name = config.currentContext;
  if (name === '') throw new CommandError('current-context must exist in order to minify');

  const context = config.contexts.get(name);
  if (!context) throw new CommandError(`cannot locate context ${name}`);

  config.contexts = new Map([[name, context]]);
  const { cluster, user } = context.value;
  config.clusters = keepOnly('cluster', config.clusters, cluster);
  config.users = keepOnly('user', config.users, user);
}

function load(call: KubectlCall): KubeconfigModel {
  if (call.flags.bool('merge')) return startingConfig(call);
  const rules = loadingRulesOf(call);
  if (!rules.explicit) throw new CommandError('if merge==false a precise file must be specified');
  return readConfigFile(call.environment, rules.explicit);
}

function viewConfig(call: KubectlCall): number {
  const { args, flags } = call;
  if (args.length > 0) throw new CommandError(`unexpected arguments: [${args.join(' ')}]`);

  const config = structuredClone(load(call));
  if (flags.bool('minify')) {
    config.currentContext = flags.string('context') || config.currentContext;
    minify(config);
  }

  if (flags.bool('flatten')) flatten(call, config);
  else if (!flags.bool('raw')) shorten(config);
  const object: Json = encodeKubeconfig(config);
  objectPrinter(call, '', { keepOrder: true }).print(object, (text) => call.environment.stdout(text));
  return 0;
}

export const view: KubectlVerb = { command: 'config view', run: viewConfig };
