// kubectl kuberc view and set: show and modify the user's preferences.

import { errorCode, errorMessage } from '#lib/errors.ts';
import type { Json } from '#lib/json.ts';
import type { Program } from '#lib/sim/index.ts';
import { toYaml } from '#lib/yaml/yamlPrint.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { clientReleaseOf } from '../../environment.ts';
import { CommandError } from '../../errors.ts';
import { directoryOf } from '../../kubeconfig/paths.ts';
import { kubercFile, listKubercVersions, parseRawPreferences } from '../../preferences/file.ts';
import { objectPrinter } from '../../printers/index.ts';
import { buildKubercChange } from './change.ts';

const fileOf = (call: KubectlCall): { path: string; explicit: boolean } | undefined =>
  kubercFile(call.environment, call.flags.string('kuberc'));
const disabledError = (): CommandError => new CommandError('KUBERC is disabled via KUBERC=off environment variable');

/** Returns the file's contents; undefined if it does not exist. */
function readKuberc(call: KubectlCall, path: string): string | undefined {
  try {
    return call.environment.files.readFile(path);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw new CommandError(`error reading kuberc file: ${errorMessage(error)}`);
  }
}

function save(call: KubectlCall, path: string, preference: Json): void {
  const { files } = call.environment;
  files.mkdir(directoryOf(path), 0o755);
  files.writeFile(path, toYaml(preference), 0o644);
  call.print(`Updated ${path}`);
}

/** A kubectl with `v1` converts the file to it. */
const preferenceOf = ({ environment }: KubectlCall, raw: Json): Json => ({
  kind: raw?.kind ?? 'Preference',
  apiVersion:
    (!clientReleaseOf(environment).features.kubercHasV1 && raw?.apiVersion) || listKubercVersions(environment)[0],
  defaults: raw?.defaults ?? null,
  aliases: raw?.aliases ?? null,
  ...(raw?.credentialPluginPolicy ? { credentialPluginPolicy: raw.credentialPluginPolicy } : {}),
  ...(raw?.credentialPluginAllowlist?.length ? { credentialPluginAllowlist: raw.credentialPluginAllowlist } : {}),
});

const recommended = {
  defaults: [
    { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
    { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
  ],
};

function* offerDefaultKuberc(call: KubectlCall, path: string): Program<number> {
  call.environment.stdout(
    `kuberc file not found at ${path}\nWould you like to generate a default kuberc file with recommended options? (y/N): `,
  );
  const reply = yield { for: 'line' };
  if (typeof reply === 'string' && reply.toLowerCase() === 'y') save(call, path, preferenceOf(call, recommended));
  return 0;
}

export const view: KubectlVerb = {
  command: 'kuberc view',
  *run(call) {
    const file = fileOf(call);
    if (!file) throw disabledError();

    const text = readKuberc(call, file.path);
    if (text === undefined && file.explicit) throw new CommandError(`kuberc file not found at ${file.path}`);
    if (text === undefined) return yield* offerDefaultKuberc(call, file.path);

    const preference = preferenceOf(call, parseRawPreferences(text));
    objectPrinter(call, '', { keepOrder: true }).print(
      { ...preference, defaults: preference.defaults ?? [], aliases: preference.aliases ?? [] },
      (out) => call.environment.stdout(out),
    );

    return 0;
  },
};

export const set: KubectlVerb = {
  command: 'kuberc set',
  run(call) {
    const file = fileOf(call);
    if (!file) throw disabledError();
    const change = buildKubercChange(call.flags);
    const text = readKuberc(call, file.path);
    save(call, file.path, change(preferenceOf(call, text ? parseRawPreferences(text) : undefined)));
    return 0;
  },
};
