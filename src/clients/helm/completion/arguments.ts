// Shell completion for Helm arguments and flag values: releases, revisions, charts and repositories.
import { byCodePoint } from '#kubernetes/apimachinery/index.ts';
import {
  type CompletionCandidates,
  type CompletionWord,
  completionDirectives,
  toCandidates,
} from '../../kubectl/verbs/completion/result.ts';
import type { HelmCall } from '../call.ts';
import { getHelmEnvVars } from '../commands/env.ts';
import { createKubectlFactory } from '../kube/factory.ts';
import { appVersionOf, chartNameOf, sortNewestFirst } from '../releases/release.ts';
import { createReleaseContext } from '../releases/releaseContext.ts';
import { loadRepositories, readCachedIndex } from '../repositories/repositoryConfig.ts';

/** Returns candidates for the word `current`. `call` holds the command line before that word. */
type Completer = (call: HelmCall, current: string) => CompletionCandidates;

const noCandidates = toCandidates([]);
export const fileCompletion: CompletionCandidates = { words: [], directive: completionDirectives.usual };
const withoutFiles = (words: readonly CompletionWord[]): CompletionCandidates => ({
  words,
  directive: completionDirectives.noFiles,
});

/** Completes release names in the namespace, except those already on the command line. */
const releases: Completer = (call) => {
  const newest = new Map(
    sortNewestFirst(createReleaseContext(call).releases.list())
      .reverse()
      .map((release) => [release.name, release]),
  );
  const open = [...newest.values()]
    .filter(({ name }) => !call.args.includes(name))
    .sort((a, b) => byCodePoint(a.name, b.name));
  return withoutFiles(
    open.map((release) => ({ word: release.name, text: `${chartNameOf(release)} -> ${release.info.status}` })),
  );
};

const revisions: Completer = (call) => {
  const history = sortNewestFirst(createReleaseContext(call).releases.history(call.args[0] ?? '')).reverse();
  return withoutFiles(
    history.map((release) => ({
      word: String(release.version),
      text: `App: ${appVersionOf(release)}, Chart: ${chartNameOf(release)}`,
    })),
  );
};

const urlPrefixes: readonly CompletionWord[] = [
  { word: 'oci://', text: 'Chart OCI prefix' },
  { word: 'https://', text: 'Chart URL prefix' },
  { word: 'http://', text: 'Chart URL prefix' },
  { word: 'file://', text: 'Chart local URL prefix' },
];
const paths: readonly CompletionWord[] = [
  { word: './', text: 'Relative path prefix to local chart' },
  { word: '/', text: 'Absolute path prefix to local chart' },
];

/** Completes `repo/chart` names. Repository and URL prefixes are completed without a trailing space. */
const charts =
  (hasFiles: boolean): Completer =>
  (call, current) => {
    const known = loadRepositories(call);
    const within = known.find(({ name }) => current.startsWith(`${name}/`));
    const kind = hasFiles ? completionDirectives.usual : completionDirectives.noFiles;
    if (within)
      return {
        words: Object.keys(readCachedIndex(call, within).entries).map((chart) => ({ word: `${within.name}/${chart}` })),
        directive: kind,
      };

    if (urlPrefixes.some(({ word }) => current.startsWith(word)))
      return { words: [], directive: completionDirectives.noSpace | completionDirectives.noFiles };
    const found = [...known.map(({ name, url }) => ({ word: `${name}/`, text: url })), ...urlPrefixes].filter(
      ({ word }) => word.startsWith(current),
    );
    const here =
      hasFiles && found.length > 0 && current !== ''
        ? call.environment.files.readDir('.').filter((name) => name.startsWith(current))
        : [];
    const hints = hasFiles && current === '' ? paths : [];
    return {
      words: [...found, ...here.map((word) => ({ word })), ...hints],
      directive: found.length > 0 ? kind | completionDirectives.noSpace : kind,
    };
  };

const repositoryNames: Completer = (call) =>
  withoutFiles(
    loadRepositories(call).flatMap(({ name, url }) => (call.args.includes(name) ? [] : [{ word: name, text: url }])),
  );

/** Combines completers by position: one for the first argument, one for the second, and so on. */
const byPosition =
  (...each: readonly Completer[]): Completer =>
  (call, current) =>
    each[call.args.length]?.(call, current) ?? noCandidates;

const noCompletion: Completer = () => noCandidates;
const anyFile: Completer = () => fileCompletion;
const release = byPosition(releases);

const installArguments: Completer = (call, current) =>
  (call.flags.bool('generate-name') ? byPosition(charts(true)) : byPosition(noCompletion, charts(true)))(call, current);

const byCommand: Readonly<Record<string, Completer>> = {
  ...Object.fromEntries(
    ['all', 'hooks', 'manifest', 'metadata', 'notes', 'values'].map((subject) => [`get ${subject}`, release]),
  ),
  ...Object.fromEntries(
    ['all', 'chart', 'crds', 'readme', 'values'].map((subject) => [`show ${subject}`, byPosition(charts(true))]),
  ),
  env: byPosition((call) => toCandidates(Object.keys(getHelmEnvVars(call)))),
  history: release,
  status: release,
  test: release,
  uninstall: releases,
  rollback: byPosition(releases, revisions),
  upgrade: byPosition(releases, charts(true)),
  install: installArguments,
  template: installArguments,
  pull: byPosition(charts(false)),
  'repo remove': repositoryNames,
  'repo update': repositoryNames,
  ...Object.fromEntries(
    [
      'create',
      'push',
      'plugin install',
      'repo index',
      'dependency build',
      'dependency list',
      'dependency update',
      'verify',
    ].map((command) => [command, byPosition(anyFile)]),
  ),
  lint: anyFile,
  package: anyFile,
};

/** Completes a positional argument. Commands without a completer get no candidates, not even files. */
export const completeArgument = (call: HelmCall, current: string): CompletionCandidates =>
  (byCommand[call.path] ?? noCompletion)(call, current);

/** Completes the versions of the chart on the command line. */
const versions: Completer = (call) => {
  const [owner = '', chart = ''] = (call.args.at(-1) ?? '').split('/');
  const repository = loadRepositories(call).find(({ name }) => name === owner);
  const all = repository ? (readCachedIndex(call, repository).entries[chart] ?? []) : [];
  return withoutFiles(all.map(({ version, appVersion = '' }) => ({ word: version, text: `App: ${appVersion}` })));
};

const formats: readonly CompletionWord[] = [
  { word: 'json', text: 'Output result in JSON format' },
  { word: 'table', text: 'Output result in human-readable format' },
  { word: 'yaml', text: 'Output result in YAML format' },
];

const byFlag: Readonly<Record<string, Completer>> = {
  namespace: ({ flags, environment }) =>
    toCandidates(
      createKubectlFactory(flags, environment)
        .request('GET', '/api/v1/namespaces')
        .items.map(({ metadata }: { metadata: { name: string } }) => metadata.name),
    ),
  'kube-context': ({ flags, environment }) =>
    toCandidates([...createKubectlFactory(flags, environment).kubeconfig().config.contexts.keys()].sort()),
  output: () => withoutFiles(formats),
  revision: revisions,
  version: versions,
};

export const completeFlagValue = (call: HelmCall, flag: string, current: string): CompletionCandidates =>
  byFlag[flag]?.(call, current) ?? fileCompletion;
