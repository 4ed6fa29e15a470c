// Loads an AdmissionConfiguration and the configurations of its plugins (upstream: apiserver/pkg/admission/config.go).

import { toCompactJson } from '#lib/go/json.ts';
import type { Json } from '#lib/json.ts';
import { parseYaml } from '#lib/yaml/yaml.ts';
import { FieldPath, invalidValue } from '../apimachinery/fieldErrors.ts';
import { decodeConfig } from './decode.ts';
import { ConfigFileError, type FileReader, parseWith, readRequired, throwIfInvalid, wrapError } from './errors.ts';
import { loadKubeconfig, resolvePath } from './kubeconfig.ts';

const podSecurityLevels = ['privileged', 'baseline', 'restricted'];

function checkPodSecurity(text: string): void {
  const { defaults = {} } = decodeConfig(text, 'PodSecurityConfiguration');
  const invalid = ['enforce', 'warn', 'audit'].filter(
    (mode) => defaults[mode] && !podSecurityLevels.includes(defaults[mode]),
  );
  throwIfInvalid(
    invalid.map((mode) =>
      invalidValue(
        FieldPath.root('defaults').child(mode),
        defaults[mode],
        `must be one of ${podSecurityLevels.join(', ')}`,
      ),
    ),
  );
}

function checkImagePolicy(text: string | undefined, read: FileReader): void {
  if (text === undefined) throw new ConfigFileError('no config specified');
  const path = wrapError('error converting YAML to JSON', () => parseWith(parseYaml, text))?.imagePolicy
    ?.kubeConfigFile;
  if (typeof path === 'string' && path) loadKubeconfig(path, read);
}

function readPlugins(path: string, read: FileReader): Json[] {
  const text = wrapError(
    (message) => `unable to read admission control configuration from ${JSON.stringify(path)} [${message}]`,
    () => readRequired(read, path),
  );
  // Two plugins still accept a file that has no kind and contains only their own settings.
  const document = parseWith(parseYaml, text);
  const isLegacy =
    !document?.kind && (document?.imagePolicy !== undefined || document?.podNodeSelectorPluginConfig !== undefined);
  return isLegacy
    ? ['ImagePolicyWebhook', 'PodNodeSelector'].map((name) => ({ name, path }))
    : (decodeConfig(text, 'AdmissionConfiguration').plugins ?? []);
}

/** `enabled` lists the plugins that are turned on. The configuration of any other plugin is not read. */
export function checkAdmissionConfig(path: string | undefined, enabled: readonly string[], read: FileReader): void {
  const plugins = path ? wrapError('failed to read plugin config', () => readPlugins(path, read)) : [];
  for (const name of enabled) {
    const { configuration, path: own } = plugins.find((plugin) => plugin.name === name) ?? {};
    const text = configuration
      ? toCompactJson(configuration)
      : own && path
        ? readRequired(read, resolvePath(own, path))
        : undefined;
    wrapError(`couldn't init admission plugin ${JSON.stringify(name)}`, () => {
      if (name === 'ImagePolicyWebhook') checkImagePolicy(text, read);
      else if (name === 'PodSecurity' && text) checkPodSecurity(text);
    });
  }
}
