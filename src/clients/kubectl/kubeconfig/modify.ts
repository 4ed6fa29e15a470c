// Writes each kubeconfig change to the file that contains the changed entry. Mirrors clientcmd.ModifyConfig.
import { deepEqual } from '#lib/json.ts';
import { toYaml } from '#lib/yaml/yaml.ts';
import type { KubectlEnvironment } from '../environment.ts';
import {
  encodeKubeconfig,
  type KubeconfigEntry,
  type KubeconfigModel,
  type KubeconfigSection,
  kubeconfigSections,
  pathFields,
} from './config.ts';
import { exists, type LoadingRules, readConfigFile } from './load.ts';
import { directoryOf, join, relative } from './paths.ts';

function writeConfigFile(environment: KubectlEnvironment, path: string, config: KubeconfigModel): void {
  const directory = directoryOf(path);
  if (!exists(environment, directory)) environment.files.mkdir(directory, 0o755);
  environment.files.writeFile(path, toYaml(encodeKubeconfig(config)), 0o600);
}

function relativizePaths(
  environment: KubectlEnvironment,
  section: KubeconfigSection,
  entry: KubeconfigEntry,
  file: string,
): KubeconfigEntry {
  const value = { ...entry.value };
  const directory = join(environment.cwd, directoryOf(file));
  for (const field of pathFields[section]) {
    if (!value[field] || field === 'tokenFile') continue;
    const absolute = join(directory, value[field]);
    const relativePath = relative(directory, absolute);
    value[field] = relativePath.startsWith('..') ? absolute : relativePath;
  }
  return { value, origin: file };
}

/** Buffers edits so that each file is read once and written once. */
class KubeconfigEditBuffer {
  private readonly changed = new Map<string, KubeconfigModel>();

  constructor(private readonly environment: KubectlEnvironment) {}

  edit(path: string): KubeconfigModel {
    return this.changed.getOrInsertComputed(path, () => readConfigFile(this.environment, path));
  }

  write(): void {
    for (const [path, config] of this.changed) writeConfigFile(this.environment, path, config);
  }
}

function changeCurrentContext(
  environment: KubectlEnvironment,
  rules: LoadingRules,
  files: KubeconfigEditBuffer,
  name: string,
): void {
  if (rules.explicit || name !== '') {
    files.edit(rules.defaultFile).currentContext = name;
    return;
  }
  const holder = rules.files.find((path) => readConfigFile(environment, path).currentContext !== '');
  if (holder) files.edit(holder).currentContext = '';
}

/** Writes the differences between `before` and `after` to the kubeconfig files. */
export function modifyConfig(
  environment: KubectlEnvironment,
  rules: LoadingRules,
  before: KubeconfigModel,
  after: KubeconfigModel,
  paths: 'relative' | 'typed' = 'relative',
): void {
  const files = new KubeconfigEditBuffer(environment);
  if (before.currentContext !== after.currentContext)
    changeCurrentContext(environment, rules, files, after.currentContext);
  if (!deepEqual(before.preferences, after.preferences)) files.edit(rules.defaultFile).preferences = after.preferences;
  for (const section of kubeconfigSections) {
    for (const [name, entry] of after[section]) {
      const old = before[section].get(name);
      if (old && deepEqual(old.value, entry.value)) continue;
      const file = entry.origin ?? rules.defaultFile;
      files
        .edit(file)
        [section].set(
          name,
          paths === 'typed' ? { ...entry, origin: file } : relativizePaths(environment, section, entry, file),
        );
    }
    for (const [name, entry] of before[section]) {
      if (!after[section].has(name)) files.edit(entry.origin ?? rules.defaultFile)[section].delete(name);
    }
  }
  files.write();
}
