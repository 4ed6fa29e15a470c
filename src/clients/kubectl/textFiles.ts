// Reads manifests and other YAML input, which is limited in size and may be UTF-16.
import { fromBytes, toBytes } from '#lib/formats/bytes.ts';
import { decodeText, decodeValidText } from '#lib/formats/encoding.ts';
import { checkManifestSize, maxManifestBytes } from '#lib/limits.ts';
import type { Program } from '#lib/sim/index.ts';
import type { KubectlEnvironment } from './environment.ts';

export function readLimited({ files }: KubectlEnvironment, path: string, kind?: string): Uint8Array {
  const bytes = files.readBytes?.(path, maxManifestBytes) ?? toBytes(files.readFile(path));
  checkManifestSize(path, bytes.length, kind);
  return bytes;
}

/** Reads a -f file of kubectl. Invalid byte sequences become U+FFFD. */
export const readManifestText = (environment: KubectlEnvironment, path: string): string =>
  decodeText(readLimited(environment, path));

/** Reads a file that the real tool rejects if it is invalid UTF-8. */
export const readYamlText = (environment: KubectlEnvironment, path: string): string =>
  decodeValidText(readLimited(environment, path), path);

export function readKubeconfigText(environment: KubectlEnvironment, path: string): string {
  const bytes = readLimited(environment, path, 'kubeconfig');
  // Every command reads the lab's own kubeconfig, and loading the decoder would take 3 ms.
  return environment.isLabKubeconfig?.(path) ? fromBytes(bytes) : decodeValidText(bytes, 'the file');
}

/** Reads the input of `-f -`. */
export function* readManifestInput(): Program<Uint8Array> {
  const input = yield { for: 'input', limit: maxManifestBytes };
  const bytes = toBytes(typeof input === 'string' ? input : '');
  checkManifestSize('STDIN', bytes.length);
  return bytes;
}
