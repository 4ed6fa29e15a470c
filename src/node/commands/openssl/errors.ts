// openssl's errors for missing files and unexpected content. Library error lines start with a thread ID.
import { fnv32 } from '#lib/sim/index.ts';
import type { CommandCall } from '#linux/shell/index.ts';

/** A fatal openssl error. In the message, `@` is a placeholder for the thread ID. */
export class OpensslError extends Error {}

const missing = 'No such file or directory';
/** Requests and configuration files are opened as plain files; everything else goes through OpenSSL's store API. */
const plainFiles: Readonly<Record<string, string>> = {
  'certificate request': 'X509 request',
  'certificate request input': 'certificate request input',
};

const formatFopenError = (path: string, mode: 'r' | 'w', reason: string): string =>
  `Can't open "${path}" for ${mode === 'r' ? 'reading' : 'writing'}, ${reason}
@:error:80000002:system library:BIO_new_file:${reason}:../crypto/bio/bss_file.c:67:calling fopen(${path}, ${mode})
@:error:10000080:BIO routines:BIO_new_file:no such file:../crypto/bio/bss_file.c:75:`;

const unableToLoadSuffix = (what: string): string => (what.includes('certificate') ? `\nUnable to load ${what}` : '');

export function cannotOpenError(what: string, path: string, reason: string): OpensslError {
  const request = plainFiles[what];
  if (request) return new OpensslError(`${formatFopenError(path, 'r', reason)}\nUnable to load ${request}`);
  if (what === 'data')
    return new OpensslError(
      `${path}: ${reason}\n@:error:80000002:system library:file_ctrl:${reason}:../crypto/bio/bss_file.c:297:calling fopen(${path}, r)\n@:error:10080002:BIO routines:file_ctrl:system lib:../crypto/bio/bss_file.c:300:`,
    );
  const scheme =
    reason === missing
      ? '@:error:16000069:STORE routines:ossl_store_get0_loader_int:unregistered scheme:../crypto/store/store_register.c:237:scheme=file\n'
      : '';
  return new OpensslError(
    `Could not open file or uri for loading ${what} from ${path}\n${scheme}@:error:80000002:system library:file_open:${reason}:../providers/implementations/storemgmt/file_store.c:266:calling stat(${path})${unableToLoadSuffix(what)}`,
  );
}

/** The error for a plain file that cannot be opened for reading or writing. */
export const fopenError = (path: string, mode: 'r' | 'w', reason: string): OpensslError =>
  new OpensslError(formatFopenError(path, mode, reason));

/** The error for a file that exists but does not contain the expected object. */
export function cannotReadError(what: string, path: string): OpensslError {
  const request = plainFiles[what];
  if (request)
    return new OpensslError(
      `Unable to load ${request}\n@:error:0480006C:PEM routines:get_name:no start line:../crypto/pem/pem_lib.c:760:Expecting: CERTIFICATE REQUEST`,
    );
  const line =
    path === '<stdin>'
      ? ''
      : '\n@:error:1608010C:STORE routines:ossl_store_handle_load_result:unsupported:../crypto/store/store_result.c:149:';
  return new OpensslError(`Could not read ${what} from ${path}${line}${unableToLoadSuffix(what)}`);
}

export function formatOpensslError({ args, shell }: CommandCall, error: Error): string {
  const thread = `40${fnv32(`${args.join(' ')} ${shell.machine.now()}`)
    .toString(16)
    .toUpperCase()
    .padStart(8, '0')}7F0000`;
  return `${error.message.replace(/^@(?=:error:)/gm, thread)}\n`;
}
