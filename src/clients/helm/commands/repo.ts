// helm repo: adds, lists, removes, updates and indexes chart repositories.

import { toYaml } from '#kubernetes/apimachinery/index.ts';
import { errorMessage } from '#lib/errors.ts';
import { toJson } from '#lib/go/json.ts';
import { deepEqual, type Json } from '#lib/json.ts';
import { atLeast, exactly, type HelmCall, type HelmCommand, type Program } from '../call.ts';
import { formatUiTable, parseOutputFormat, printOutput } from '../output.ts';
import { readIndex, sortIndex } from '../repositories/index.ts';
import { indexDirectory, mergeIndexes } from '../repositories/indexDirectory.ts';
import {
  type HelmRepository,
  loadRepositories,
  removeCachedIndex,
  saveRepositories,
  updateIndex,
  updateIndexes,
  withRepositoryError,
} from '../repositories/repositoryConfig.ts';

/** Discontinued repositories and their replacements. */
const deprecatedRepositories: Readonly<Record<string, string>> = {
  '//kubernetes-charts.storage.googleapis.com': 'https://charts.helm.sh/stable',
  '//kubernetes-charts-incubator.storage.googleapis.com': 'https://charts.helm.sh/incubator',
};

function rejectDeprecatedRepository({ flags }: HelmCall, url: string): void {
  const [, instead] = Object.entries(deprecatedRepositories).find(([old]) => url.includes(old)) ?? [];
  if (instead && !flags.bool('allow-deprecated-repos'))
    throw new Error(`repo ${JSON.stringify(url)} is no longer available; try ${JSON.stringify(instead)} instead`);
}

function* readPassword({ flags, print }: HelmCall): Program<string> {
  if (flags.string('password') || !flags.string('username')) return flags.string('password');
  if (flags.bool('password-stdin')) return String((yield { for: 'input' }) ?? '').replace(/\r?\n$/, '');
  print('Password: ');
  const typed = yield { for: 'line', silent: true };
  print('\n');
  return typeof typed === 'string' ? typed : '';
}

const add: HelmCommand = {
  path: 'repo add',
  takes: exactly(2),
  *run(call) {
    const { args, flags, print } = call;
    const [name = '', url = ''] = args;
    rejectDeprecatedRepository(call, url);

    const all = loadRepositories(call);
    const password = yield* readPassword(call);
    if (name.includes('/'))
      throw new Error(`repository name (${name}) contains '/', please specify a different name without '/'`);

    const repository: HelmRepository = {
      caFile: flags.string('ca-file'),
      certFile: flags.string('cert-file'),
      insecure_skip_tls_verify: flags.bool('insecure-skip-tls-verify'),
      keyFile: flags.string('key-file'),
      name,
      pass_credentials_all: flags.bool('pass-credentials'),
      password,
      url,
      username: flags.string('username'),
    };
    const before = all.find((each) => each.name === name);
    if (before && !flags.bool('force-update')) {
      if (!deepEqual(before as Json, repository as Json))
        throw new Error(`repository name (${name}) already exists, please specify a different name`);
      return print(`${JSON.stringify(name)} already exists with the same configuration, skipping\n`);
    }

    if (!/^https?:\/\//.test(url))
      throw new Error(`could not find protocol handler for: ${/^([a-z]+):/.exec(url)?.[1] ?? ''}`);
    withRepositoryError(url, () => updateIndex(call, repository));
    saveRepositories(call, before ? all.map((each) => (each === before ? repository : each)) : [...all, repository]);
    print(`${JSON.stringify(name)} has been added to your repositories\n`);
  },
};

const list: HelmCommand = {
  path: 'repo list',
  takes: exactly(0),
  run(call) {
    const all = loadRepositories(call).map(({ name, url }) => ({ name, url }));
    if (all.length === 0 && parseOutputFormat(call) === 'table') return call.printError('no repositories to show\n');
    printOutput(call, all, () =>
      formatUiTable([
        ...(call.flags.bool('no-headers') ? [] : [['NAME', 'URL']]),
        ...all.map(({ name, url }) => [name, url]),
      ]),
    );
  },
};

const remove: HelmCommand = {
  path: 'repo remove',
  takes: atLeast(1),
  run(call) {
    if (loadRepositories(call).length === 0) throw new Error('no repositories configured');
    for (const name of call.args) {
      const all = loadRepositories(call);
      const left = all.filter((each) => each.name !== name);
      if (left.length === all.length) throw new Error(`no repo named ${JSON.stringify(name)} found`);
      saveRepositories(call, left);
      removeCachedIndex(call, name);
      call.print(`${JSON.stringify(name)} has been removed from your repositories\n`);
    }
  },
};

const update: HelmCommand = {
  path: 'repo update',
  takes: atLeast(0),
  run(call) {
    const { args, print } = call;
    const all = loadRepositories(call);
    if (all.length === 0) throw new Error('no repositories found. You must add one before updating');

    const unknown = args.find((name) => !all.some((each) => each.name === name));
    if (unknown !== undefined) throw new Error(`no repositories found matching '${unknown}'.  Nothing will be updated`);

    print('Hang tight while we grab the latest from your chart repositories...\n');
    const failed = updateIndexes(
      call,
      all.filter(({ name }) => args.length === 0 || args.includes(name)),
    );
    if (failed.length > 0)
      throw new Error(`failed to update the following repositories: [${failed.map(({ url }) => url).join(' ')}]`);

    print('Update Complete. ⎈Happy Helming!⎈\n');
  },
};

const index: HelmCommand = {
  path: 'repo index',
  takes: exactly(1),
  run({ args, flags, environment }) {
    const [directory = ''] = args;
    const { files } = environment;
    const inFormat = (value: Json): string => (flags.bool('json') ? toJson(value, false, '  ') : toYaml(value));
    let found = indexDirectory(environment, directory, flags.string('url'));
    const other = flags.string('merge');
    if (other) {
      let text: string | undefined;
      try {
        text = files.readFile(other);
      } catch {
        files.writeFile(other, inFormat({ apiVersion: 'v1', entries: {}, generated: found.generated }));
      }
      try {
        if (text !== undefined) found = mergeIndexes(found, readIndex(text));
      } catch (error) {
        throw new Error(`merge failed: error loading ${other}: ${errorMessage(error)}`);
      }
    }
    files.writeFile(`${directory}/index.yaml`, inFormat(sortIndex(found) as Json));
  },
};

export const repo: readonly HelmCommand[] = [add, index, list, remove, update];
