// openssl commands that generate, inspect and convert keys.
import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto';
import { ecKeyPair } from '#lib/pki/x509.ts';
import { type CommandCall, fromBytes, type ShellProgram, toBytes, write } from '#linux/shell/index.ts';
import {
  generateRsaKeyForPath,
  parseOpensslOptions,
  readOpensslInput,
  toOutputFormat,
  writeOpensslOutput,
} from './common.ts';
import { cannotReadError, OpensslError } from './errors.ts';
import { checkCurve, refuseUnsimulatedAlgorithm } from './keyTypes.ts';
import { computeHexDigest, modulusOf } from './x509Text.ts';

const ecKey = (path: string): string =>
  ecKeyPair(Buffer.from(computeHexDigest('sha256', Buffer.from(path)), 'hex')).privateKey;

export function* genrsa(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'out rand writerand', 'traditional verbose f4 3 help');
  const [size] = options.words;
  if (size !== undefined && !/^\d+$/.test(size)) throw new OpensslError(`genrsa: Can't parse "${size}" as a number`);
  const path = options.value('out');
  const key = generateRsaKeyForPath(path ?? '');
  yield* writeOpensslOutput(
    call,
    path,
    options.has('traditional') ? createPrivateKey(key).export({ format: 'pem', type: 'pkcs1' }).toString() : key,
    true,
  );
}

export function* genpkey(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'out algorithm pkeyopt outform', 'text quiet help');
  const algorithm = (options.value('algorithm') ?? '').toUpperCase();
  const path = options.value('out');
  refuseUnsimulatedAlgorithm('genpkey -algorithm ', options.value('algorithm') ?? '');
  for (const setting of options.values('pkeyopt')) {
    const [name, curve = ''] = setting.split(':');
    if (name === 'ec_paramgen_curve' || name === 'group')
      checkCurve(`genpkey -pkeyopt ${name}:`, curve, 'genpkey: Error generating EC key');
  }
  if (!['RSA', 'EC'].includes(algorithm))
    throw new OpensslError(
      algorithm === '' ? 'genpkey: Use -help for summary.' : `genpkey: Error initializing ${algorithm} context`,
    );
  const key =
    algorithm === 'EC'
      ? createPrivateKey(ecKey(path ?? ''))
          .export({ format: 'pem', type: 'pkcs8' })
          .toString()
      : generateRsaKeyForPath(path ?? '');
  yield* writeOpensslOutput(call, path, key, true);
}

export function* ecparam(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'name out in', 'genkey noout list_curves text help');
  const name = options.value('name') ?? '';
  if (options.has('list_curves')) {
    yield* write(call.out, '  prime256v1: X9.62/SECG curve over a 256 bit prime field\n');
    return;
  }

  checkCurve('ecparam -name ', name, `ecparam: unknown curve name (${name})`);
  if (options.has('genkey'))
    yield* writeOpensslOutput(
      call,
      options.value('out'),
      (options.has('noout') ? '' : '-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n') +
        ecKey(options.value('out') ?? ''),
      true,
    );
}

function parseKey(text: string, path: string, isPublic: boolean): KeyObject {
  try {
    return isPublic ? createPublicKey(text) : createPrivateKey(text);
  } catch {
    throw cannotReadError(`${isPublic ? 'public' : 'private'} key`, path);
  }
}

function formatKeyHeading(key: KeyObject, isEcCommand: boolean): string {
  const bits = isEcCommand ? 0 : modulusOf(key).length * 8;
  if (key.type !== 'private') return `Public-Key: (${bits} bit)`;
  return isEcCommand ? 'Private-Key: (256 bit)' : `Private-Key: (${bits} bit, 2 primes)`;
}

function exportKey(key: KeyObject, isPublic: boolean, isTraditional: boolean): string {
  if (isPublic) {
    const publicKey = key.type === 'private' ? createPublicKey(key) : key;
    return publicKey.export({ format: 'pem', type: 'spki' }).toString();
  }
  const traditionalType = key.asymmetricKeyType === 'ec' ? 'sec1' : 'pkcs1';
  return key.export({ format: 'pem', type: isTraditional ? traditionalType : 'pkcs8' }).toString();
}

/** Implements the rsa, ec and pkey commands. */
export function* runKeyCommand(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(
    call,
    'in out inform outform passin',
    'noout check text modulus pubin pubout traditional help',
  );
  const path = options.value('in') ?? '<stdin>';
  const found = parseKey(
    yield* readOpensslInput(call, options.value('in'), options.has('pubin') ? 'public key' : 'private key'),
    path,
    options.has('pubin'),
  );
  const kind = call.args[0];
  if (kind !== 'pkey' && found.asymmetricKeyType !== kind) throw new OpensslError(`Not an ${kind?.toUpperCase()} key`);

  let out = '';
  if (options.has('text')) out += `${formatKeyHeading(found, kind === 'ec')}\n`;
  if (options.has('modulus')) out += `Modulus=${modulusOf(found).toString('hex').toUpperCase()}\n`;
  if (options.has('check')) out += kind === 'rsa' ? 'RSA key ok\n' : 'Key is valid\n';
  if (!options.has('noout')) {
    if (kind !== 'pkey') call.err.push(`writing ${kind?.toUpperCase()} key\n`);
    const isPublic = options.has('pubout') || options.has('pubin');
    out += toOutputFormat(exportKey(found, isPublic, options.has('traditional') || kind === 'ec'), options);
  }

  yield* writeOpensslOutput(call, options.value('out'), out);
}

const digests: Readonly<Record<string, string>> = {
  sha256: 'SHA2-256',
  sha512: 'SHA2-512',
  sha384: 'SHA2-384',
  sha1: 'SHA1',
  md5: 'MD5',
};

/** Implements dgst and the commands named after a digest, such as sha256. */
export function* dgst(call: CommandCall): ShellProgram<void> {
  const options = parseOpensslOptions(call, 'out', `${Object.keys(digests).join(' ')} hex binary r c help`);
  const name = Object.keys(digests).find((one) => options.has(one) || call.args[0] === one) ?? 'sha256';
  for (const path of options.words.length > 0 ? options.words : [undefined]) {
    const hex = computeHexDigest(name, toBytes(yield* readOpensslInput(call, path, 'data')));
    if (options.has('binary')) {
      yield* writeOpensslOutput(call, options.value('out'), fromBytes(Buffer.from(hex, 'hex')));
      continue;
    }
    yield* writeOpensslOutput(
      call,
      options.value('out'),
      options.has('r') ? `${hex} *${path ?? 'stdin'}\n` : `${digests[name]}(${path ?? 'stdin'})= ${hex}\n`,
    );
  }
}
