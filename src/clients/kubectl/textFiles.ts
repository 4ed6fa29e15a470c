// Reads manifests and other YAML input, which is limited in size and may use an encoding other than UTF-8.
import { decodeStrictly, decodeText } from '#lib/formats/encoding.ts';
import { checkManifestSize, maxManifestBytes } from '#lib/limits.ts';
import type { Program } from '#lib/sim/index.ts';
import type { KubectlEnvironment } from './environment.ts';

function readLimited(
  { files }: KubectlEnvironment,
  path: string,
  decode: (bytes: Uint8Array) => string,
  kind?: string,
): string {
  const content = files.readBytes?.(path, maxManifestBytes) ?? files.readFile(path);
  checkManifestSize(path, Buffer.byteLength(content), kind);
  return typeof content === 'string' ? content : decode(content);
}

/** Reads a -f file. Invalid byte sequences become U+FFFD. */
export const readManifestText = (environment: KubectlEnvironment, path: string): string =>
  readLimited(environment, path, decodeText);

/** Reads a file that goes directly to the YAML parser, which rejects invalid UTF-8. `kind` names it in errors. */
export const readYamlText = (environment: KubectlEnvironment, path: string, kind?: string): string =>
  readLimited(environment, path, decodeStrictly, kind);

/** Reads the input of `-f -`. */
export function* readManifestInput(): Program<string> {
  const input = yield { for: 'input', limit: maxManifestBytes };
  const text = typeof input === 'string' ? input : '';
  checkManifestSize('STDIN', Buffer.byteLength(text));
  return text;
}
