// Locates kubeconfig files and merges them. Mirrors clientcmd.ClientConfigLoadingRules.
import { errorCode, errorMessage, succeeds, withErrorPrefix } from '#lib/errors.ts';
import { deepCopy } from '#lib/json.ts';
import { memoizeByText } from '#lib/memoize.ts';
import { hasLength } from '#lib/tuples.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import { readKubeconfigText } from '../textFiles.ts';
import { validateKubeconfigFile } from './check.ts';
import { decodeKubeconfig, emptyConfig, type KubeconfigModel, kubeconfigSections, pathFields } from './config.ts';
import { directoryOf, join, splitPathList, toSlashes } from './paths.ts';

/** The kubeconfig files to load. `explicit` is the value of --kubeconfig. */
export interface LoadingRules {
  explicit: string;
  /** In order of precedence. */
  files: readonly string[];
  /** The file to which new entries are written. */
  defaultFile: string;
}

export function exists(environment: KubectlEnvironment, path: string): boolean {
  return succeeds(() => environment.files.stat(path));
}

export function loadingRules(environment: KubectlEnvironment, explicit: string): LoadingRules {
  if (explicit) {
    const file = toSlashes(environment, explicit);
    return { explicit: file, files: [file], defaultFile: file };
  }
  const list = [...new Set(splitPathList(environment, 'KUBECONFIG'))];
  if (!environment.env.KUBECONFIG) {
    const file = `${environment.home}/.kube/config`;
    return { explicit: '', files: [file], defaultFile: file };
  }
  const defaultFile = hasLength(list, 1)
    ? list[0]
    : (list.find((path) => exists(environment, path)) ?? list.at(-1) ?? '');
  return { explicit: '', files: list, defaultFile };
}

/** Cached, because a script or a lab's setup runs many commands with the same kubeconfig. */
const parseShared = memoizeByText((text: string) => parseYaml(text));

/** Reads one file without merging. Returns an empty config if the file does not exist. */
export function readConfigFile(environment: KubectlEnvironment, path: string): KubeconfigModel {
  let text: string;
  try {
    text = readKubeconfigText(environment, path);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return emptyConfig();
    throw new Error(`error loading config file "${path}": ${errorMessage(error)}`);
  }
  return withErrorPrefix(`error loading config file "${path}": `, () => {
    const raw = deepCopy(parseShared(text));
    validateKubeconfigFile(raw);
    return decodeKubeconfig(raw, path);
  });
}

/** Makes the file paths in the config absolute. */
function resolvePaths(config: KubeconfigModel, environment: KubectlEnvironment): void {
  for (const section of kubeconfigSections) {
    for (const entry of config[section].values()) {
      const directory = join(environment.cwd, directoryOf(entry.origin ?? ''));
      for (const field of pathFields[section])
        if (entry.value[field]) entry.value[field] = join(directory, entry.value[field]);
    }
  }
}

function merge(configs: readonly KubeconfigModel[]): KubeconfigModel {
  const merged = emptyConfig();
  for (const config of configs) {
    for (const section of kubeconfigSections) merged[section] = new Map([...config[section], ...merged[section]]);
    merged.currentContext ||= config.currentContext;
    merged.preferences ??= config.preferences;
    merged.extensions ??= config.extensions;
  }
  if (merged.preferences === undefined) delete merged.preferences;
  if (merged.extensions === undefined) delete merged.extensions;
  return merged;
}

/** Merges all files for the `kubectl config` commands. Paths are left as written. */
export const loadRawConfig = (environment: KubectlEnvironment, rules: LoadingRules): KubeconfigModel =>
  merge(rules.files.map((path) => readConfigFile(environment, path)));

/**
 * Merges all files for connecting to a server. The file given with --kubeconfig must exist, and paths are made
 * absolute.
 */
export function loadConfig(environment: KubectlEnvironment, rules: LoadingRules): KubeconfigModel {
  if (rules.explicit) environment.files.stat(rules.explicit);
  const config = loadRawConfig(environment, rules);
  resolvePaths(config, environment);
  return config;
}
