// kubectl config set-cluster.
import { errorMessage } from '#lib/errors.ts';
import { goQuote } from '#lib/go/goFormat.ts';
import type { Json } from '#lib/json.ts';
import type { KubectlCall, KubectlVerb } from '../../call.ts';
import { CommandError } from '../../errors.ts';
import { join } from '../../kubeconfig/paths.ts';
import { changeConfig, requireArgs } from './access.ts';

/** Reads a file as base64 for embedding in a kubeconfig. */
export function readEmbeddedFile(call: KubectlCall, subject: string, path: string): string {
  try {
    return Buffer.from(call.environment.files.readFile(path)).toString('base64');
  } catch (error) {
    throw new CommandError(`could not stat ${subject} file ${path}: ${errorMessage(error).replace(/^open /, 'stat ')}`);
  }
}

function validateFlags({ flags }: KubectlCall): void {
  const caFile = flags.string('certificate-authority');
  if (flags.bool('insecure-skip-tls-verify') && caFile)
    throw new CommandError('you cannot specify a certificate authority and insecure mode at the same time');
  if (flags.bool('embed-certs') && !caFile)
    throw new CommandError('you must specify a --certificate-authority to embed');
}

function applyFlags(call: KubectlCall, old: Record<string, Json>): Record<string, Json> {
  const { flags } = call;
  const value = { ...old };
  // The old TLS server name does not apply to a new server.
  if (flags.changed('server')) delete value['tls-server-name'];
  for (const field of ['server', 'tls-server-name', 'proxy-url'])
    if (flags.changed(field)) value[field] = flags.string(field);
  if (flags.changed('insecure-skip-tls-verify')) {
    value['insecure-skip-tls-verify'] = flags.bool('insecure-skip-tls-verify');
    if (value['insecure-skip-tls-verify']) {
      delete value['certificate-authority'];
      delete value['certificate-authority-data'];
    }
  }
  if (flags.changed('certificate-authority')) {
    const path = flags.string('certificate-authority');
    delete value['certificate-authority'];
    delete value['certificate-authority-data'];
    if (flags.bool('embed-certs')) {
      value['certificate-authority-data'] = readEmbeddedFile(call, 'certificate-authority', path);
      delete value['insecure-skip-tls-verify'];
    } else if (path) {
      value['certificate-authority'] = join(call.environment.cwd, path);
      delete value['insecure-skip-tls-verify'];
    }
  }
  return value;
}

export const setCluster: KubectlVerb = {
  command: 'config set-cluster',
  run(call) {
    requireArgs(call, 1);
    const [name = ''] = call.args;
    validateFlags(call);
    changeConfig(call, (config) => {
      const old = config.clusters.get(name);
      config.clusters.set(name, { ...old, value: applyFlags(call, old?.value ?? {}) });
    });
    call.print(`Cluster ${goQuote(name)} set.`);
    return 0;
  },
};
