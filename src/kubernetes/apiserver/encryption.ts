// Encryption at rest (--encryption-provider-config): selects which etcd values are encrypted with which key, and
// decrypts them. An encrypted value is a latin1 byte string after a prefix that names the provider and the key.
import { createCipheriv, createDecipheriv, createHash } from 'node:crypto';
import type { Json } from '#lib/json.ts';
import { internalError } from '../apimachinery/status.ts';
import { formatGroupResource, type ResourceDefinition } from '../apis/resources.ts';
import { parseEncryptionConfig } from '../componentconfig/encryption.ts';

interface Provider {
  /** For example, `k8s:enc:aescbc:v1:key1:`. Empty for the identity provider. */
  prefix: string;
  seal(text: string, nonce: Buffer): Buffer;
  open(sealed: Buffer): string;
}

interface Rule {
  resources: readonly string[];
  providers: readonly Provider[];
}

const tagLength = 16;

const wrongKeyErrors: Readonly<Record<string, string>> = {
  aesgcm: 'cipher: message authentication failed',
  secretbox: 'output array was not large enough for encryption',
};

/** Authenticated encryption: the nonce, then the ciphertext, then the tag. */
function createAeadCipher(algorithm: 'aes-256-gcm' | 'chacha20-poly1305', key: Buffer): Omit<Provider, 'prefix'> {
  // The cast selects a single overload; both algorithms take the same options.
  const named = (algorithm === 'aes-256-gcm' ? `aes-${key.length * 8}-gcm` : algorithm) as 'aes-256-gcm';
  return {
    seal(text, nonce) {
      const iv = nonce.subarray(0, 12);
      const cipher = createCipheriv(named, key, iv, { authTagLength: tagLength });
      return Buffer.concat([iv, cipher.update(text, 'utf8'), cipher.final(), cipher.getAuthTag()]);
    },
    open(sealed) {
      const decipher = createDecipheriv(named, key, sealed.subarray(0, 12), { authTagLength: tagLength });
      decipher.setAuthTag(sealed.subarray(-tagLength));
      return Buffer.concat([decipher.update(sealed.subarray(12, -tagLength)), decipher.final()]).toString('utf8');
    },
  };
}

function createCbcCipher(key: Buffer): Omit<Provider, 'prefix'> {
  const algorithm = `aes-${key.length * 8}-cbc`;
  return {
    seal(text, nonce) {
      const cipher = createCipheriv(algorithm, key, nonce.subarray(0, 16));
      return Buffer.concat([nonce.subarray(0, 16), cipher.update(text, 'utf8'), cipher.final()]);
    },
    open(sealed) {
      const decipher = createDecipheriv(algorithm, key, sealed.subarray(0, 16));
      return Buffer.concat([decipher.update(sealed.subarray(16)), decipher.final()]).toString('utf8');
    },
  };
}

const ciphers: Readonly<Record<string, (key: Buffer) => Omit<Provider, 'prefix'>>> = {
  aescbc: createCbcCipher,
  aesgcm: (key) => createAeadCipher('aes-256-gcm', key),
  secretbox: (key) => createAeadCipher('chacha20-poly1305', key),
};

const identity: Provider = { prefix: '', seal: (text) => Buffer.from(text), open: (sealed) => sealed.toString() };

/** Returns one Provider per key. The first key encrypts, and any key can decrypt. */
function parseProviders(entry: Json): Provider[] {
  const [name = ''] = Object.keys(entry ?? {});
  if (name === 'identity') return [identity];
  return (entry[name]?.keys ?? []).map((key: Json) => ({
    prefix: `k8s:enc:${name}:v1:${key.name}:`,
    ...ciphers[name]?.(Buffer.from(key.secret ?? '', 'base64')),
  }));
}

function parseRules(text: string): Rule[] {
  const config = parseEncryptionConfig(text);
  return (config?.resources ?? []).map(({ resources = [], providers = [] }: Json) => ({
    resources,
    providers: providers.flatMap(parseProviders),
  }));
}

const rulesCache = new Map<string, Rule[]>();

function rulesOf(text: string): Rule[] {
  return rulesCache.getOrInsertComputed(text, () => parseRules(text));
}

const covers = (rule: Rule, info: ResourceDefinition): boolean =>
  [formatGroupResource(info), `*.${info.group}`, '*.*'].some((name) => rule.resources.includes(name));

function providersFor(config: string | undefined, info: ResourceDefinition): readonly Provider[] {
  return (
    (config === undefined ? undefined : rulesOf(config).find((rule) => covers(rule, info))?.providers) ?? [identity]
  );
}

/** Returns the value to store in etcd: the object itself, or its encrypted form. */
export function encryptForStorage(
  config: string | undefined,
  info: ResourceDefinition,
  key: string,
  revision: number,
  object: Json,
): unknown {
  const [provider = identity] = providersFor(config, info);
  if (provider === identity) return object;
  const nonce = createHash('sha256').update(`${key} ${revision}`).digest();
  return provider.prefix + provider.seal(JSON.stringify(object), nonce).toString('latin1');
}

/**
 * Decrypts a stored value. Throws an InternalError if no configured key matches its prefix, or if it is not encrypted
 * and the identity provider is not configured.
 */
export function decryptFromStorage(
  config: string | undefined,
  info: ResourceDefinition,
  key: string,
  value: unknown,
): Json {
  const providers = providersFor(config, info);
  if (typeof value !== 'string' && providers.includes(identity)) return value;
  const unreadable = (reason: string): Error =>
    internalError(`unable to transform key ${JSON.stringify(key)}: ${reason}`);
  if (typeof value !== 'string') throw unreadable('no matching prefix found');
  const provider = providers.find(({ prefix }) => prefix !== '' && value.startsWith(prefix));
  if (!provider) throw unreadable('no matching prefix found');
  try {
    return JSON.parse(provider.open(Buffer.from(value.slice(provider.prefix.length), 'latin1')));
  } catch {
    // The key has the name of the one that encrypted the value, but a different secret.
    throw unreadable(wrongKeyErrors[provider.prefix.split(':')[2] ?? ''] ?? 'invalid padding on input');
  }
}

/** Whether the value was not written with the provider and key that would be used now. */
export function isStaleValue(config: string | undefined, info: ResourceDefinition, value: unknown): boolean {
  const [{ prefix } = identity] = providersFor(config, info);
  return prefix === '' ? typeof value === 'string' : !(typeof value === 'string' && value.startsWith(prefix));
}
