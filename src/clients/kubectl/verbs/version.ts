// kubectl version: prints the versions of kubectl, its built-in Kustomize, and the server.

import type { Json } from '#lib/json.ts';
import { toJson, toYaml } from '#lib/yaml/yaml.ts';
import type { KubectlCall, KubectlVerb } from '../call.ts';
import { clientReleaseOf } from '../environment.ts';
import { CommandError } from '../errors.ts';
import { clientVersionInfo } from '../serverVersion.ts';

function print(call: KubectlCall, versions: Json): void {
  const output = call.flags.string('output');
  if (output === 'yaml') call.print(`${toYaml(versions)}\n`);
  else if (output === 'json') call.print(toJson(versions, false, '  '));
  else {
    const server = versions.serverVersion ? `\nServer Version: ${versions.serverVersion.gitVersion}` : '';
    call.print(
      `Client Version: ${versions.clientVersion.gitVersion}\nKustomize Version: ${versions.kustomizeVersion}${server}`,
    );
    if (versions.serverVersion) warnAboutVersionSkew(call, versions.clientVersion, versions.serverVersion);
  }
}

/** Warns if client and server are more than one minor version apart, which is unsupported. */
function warnAboutVersionSkew(call: KubectlCall, client: Json, server: Json): void {
  if (Math.abs(Number.parseInt(client.minor, 10) - Number.parseInt(server.minor, 10)) <= 1) return;
  call.printError(
    `WARNING: version difference between client (${client.major}.${client.minor}) and server (${server.major}.${server.minor}) exceeds the supported minor version skew of +/-1`,
  );
}

export const version: KubectlVerb = {
  command: 'version',
  run(call) {
    if (call.args.length > 0) throw new CommandError(`extra arguments: [${call.args.join(' ')}]`);
    const output = call.flags.string('output');
    if (output !== '' && output !== 'yaml' && output !== 'json')
      throw new CommandError("--output must be 'yaml' or 'json'");

    const versions: Json = {
      clientVersion: clientVersionInfo(call.environment),
      kustomizeVersion: clientReleaseOf(call.environment).tools.kustomize,
    };
    let failure: unknown;
    if (!call.flags.bool('client')) {
      call.factory.access();
      try {
        versions.serverVersion = call.factory.request('GET', '/version');
      } catch (error) {
        failure = error;
      }
    }

    print(call, versions);
    if (failure) throw failure;

    return 0;
  },
};
