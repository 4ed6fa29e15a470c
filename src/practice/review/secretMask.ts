// Removes the values of Secrets from the objects and the text of a bug report.
import type { CommandEffects } from '#lib/effects.ts';
import { tryOr } from '#lib/errors.ts';
import { isObject, type Json } from '#lib/json.ts';
import { escapeRegExp } from '#lib/strings.ts';

const omitted = '<omitted>';

/** A shorter value is also part of unrelated words, so it is replaced only where it is a whole word. */
const distinctLength = 8;

/** The fields of bootstrap and ServiceAccount tokens that hold `true` or the name of a namespace. */
const isPublicField = ({ type = '' }: Json, key: string): boolean =>
  /kubernetes\.io\/(?:service-account-)?token$/.test(type) && /^(?:usage-bootstrap-|namespace$)/.test(key);

/** The credentials inside a Docker configuration, whose `auth` is `USER:PASSWORD` in base64. */
function listRegistryCredentials(text: string): string[] {
  const config: Json = tryOr(() => JSON.parse(text), undefined);
  return Object.values<Json>(config?.auths ?? (isObject(config) ? config : {})).flatMap((entry) => {
    const { password, auth, identitytoken, registrytoken } = entry ?? {};
    const decoded =
      typeof auth === 'string' &&
      Buffer.from(auth, 'base64')
        .toString()
        .replace(/^[^:]*:/, '');
    return [password, auth, decoded, identitytoken, registrytoken].filter((value) => typeof value === 'string');
  });
}

function listValues(secret: Json): string[] {
  return Object.entries<string>(secret.data ?? {}).flatMap(([key, encoded]) => {
    const lines = Buffer.from(encoded ?? '', 'base64')
      .toString()
      .trim()
      .split('\n')
      .map((line) => line.trim());
    const isOwnLine = (line: string): boolean => lines.length === 1 || line.length >= distinctLength;
    const text = lines.join('\n');
    return isPublicField(secret, key)
      ? []
      : [encoded ?? '', text, ...lines.filter(isOwnLine), ...listRegistryCredentials(text)];
  });
}

/** Works on lines, because the manifest may be invalid or inside a command, and may never have been applied. */
function maskManifest(document: string): string {
  if (!/kind\W+Secret\b/.test(document)) return document;
  let block: { depth: number; keyDepth?: number } | undefined;
  const maskLine = (line: string): string[] => {
    const depth = line.search(/\S/);
    if (block && depth < 0) return [];
    if (block && depth > block.depth) {
      block.keyDepth ??= depth;
      const key = /^\s*"?[\w.-]+"?:(?=\s|$)/.exec(line)?.[0];
      return key && depth <= block.keyDepth ? [`${key} ${omitted}`] : [];
    }
    const [, field, rest = ''] = /^(.*?\b(?:data|stringData)\\?["']?\s*:)(.*)/s.exec(line) ?? [];
    block = field === undefined ? undefined : { depth };
    return [field === undefined || /^\s*\{?\s*$/.test(rest) ? line : `${field} ${omitted}`];
  };
  return document.split('\n').flatMap(maskLine).join('\n');
}

/** What precedes a value: a password flag, a patch, or the key of a literal, whose flag may be misspelled or missing. */
const literalFlag =
  /(--docker-pa\w*[= ]|\s(?:-p|--patch(?!-))[= ]*|(?:--(?!from-file)[\w-]+=|(?<!--from-file)\s)['"\\]*\w[\w.-]*=)(.*)/s;

/** A command that failed has stored no value. If quotes may be nested, the value's end is unknown, so the line is cut. */
function maskLiterals(line: string): string {
  const found = literalFlag.exec(line);
  if (!found) return line;
  const [, flag = '', rest = ''] = found;
  const before = line.slice(0, found.index) + flag;
  const value = /^\S*/.exec(rest)?.[0] ?? '';
  return before + omitted + (/['"\\]/.test(before + value) ? '' : maskLiterals(rest.slice(value.length)));
}

export class SecretMask {
  /** Longest first, because one value may contain another. */
  private readonly patterns: readonly (string | RegExp)[];

  constructor(secrets: readonly Json[]) {
    const values = [...new Set(secrets.flatMap(listValues))].filter((value) => value !== '');
    this.patterns = values
      .sort((a, b) => b.length - a.length)
      .map((value) =>
        value.length >= distinctLength
          ? value
          : new RegExp(`(?<![a-zA-Z\\d])${escapeRegExp(value)}(?![a-zA-Z\\d])`, 'g'),
      );
  }

  maskText(text: string): string {
    const masked = text
      .replace(/-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*(?:-----END [A-Z ]*-----)?/g, omitted)
      .split(/^(?=---)/m)
      .map(maskManifest)
      .join('')
      .replaceAll(omitted, '\0');
    // The placeholder is inserted last, so that no value matches a part of it.
    return this.patterns
      .reduce<string>((rest, pattern) => rest.replaceAll(pattern, '\0'), masked)
      .replaceAll('\0', omitted);
  }

  /** Also reads the text, because an older record has no effects, and kubectl does not parse a misspelled command. */
  maskCommand(line: string, effects?: CommandEffects): string {
    const writesSecret = effects?.kubectl.some(
      ({ verb, targets }) => verb === 'patch' && targets.some(({ kind }) => kind === 'Secret'),
    );
    const mayWriteSecret = /\b(create|patch)\b.*\bsecrets?\b|\b(generic|docker-registry) /is.test(line);
    return this.maskText(writesSecret || mayWriteSecret ? maskLiterals(line) : line);
  }

  /** A value may have been copied to another object, such as into a Pod's environment. */
  maskObject({ apiVersion, kind, ...fields }: Json): Json {
    const omitValues = (map: Json): Json => Object.fromEntries(Object.keys(map).map((key) => [key, omitted]));
    const masked = this.maskValue(fields);
    if (kind === 'Secret' && fields.data) masked.data = omitValues(fields.data);
    return { apiVersion, kind, ...masked };
  }

  private maskValue(value: Json): Json {
    if (typeof value === 'string') return this.maskText(value);
    if (typeof value === 'number') return this.maskText(String(value)) === omitted ? omitted : value;
    if (Array.isArray(value)) return value.map((item) => this.maskValue(item));
    if (!isObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, this.maskValue(item)]));
  }
}
