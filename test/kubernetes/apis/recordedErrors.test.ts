// Tests that each kind's validation reproduces the errors that a real API server returned for the same files.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatFieldError } from '#kubernetes/apimachinery/fieldErrors.ts';
import { applySchemaDefaults, decode } from '#kubernetes/apis/decode.ts';
import { builtInApiOf } from '#kubernetes/apis/resources.ts';
import { validateMetadata } from '#kubernetes/apis/validation/metadata.ts';
import type { Json } from '#lib/json.ts';
import { parseYamlDocuments } from '#lib/yaml/yaml.ts';
import { baselineRelease } from '#releases/index.ts';

const recorded = new URL('../../recorded/', import.meta.url);

interface RecordedRejection {
  session: string;
  file: string;
  message: string;
}

/**
 * Returns every `kubectl apply -f FILE` in a session that failed with `... is invalid: ...`, together with the file.
 */
function recordedRejectionsOf(session: string): (RecordedRejection & { document: Json })[] {
  const text = readFileSync(new URL(`${session}.session`, recorded), 'utf8');
  const [steps = '', ...parts] = text.split(/^-- (\S+) --\n/m);
  const files = new Map<string, string>();
  for (let i = 0; i < parts.length; i += 2) files.set(parts[i] as string, parts[i + 1] as string);
  return [...steps.matchAll(/^\$ kubectl apply -f (\S+)\n((?:2> .*\n)+)/gm)].flatMap(([, file = '', stderr = '']) => {
    const message = stderr.replace(/^2> /gm, '').trimEnd();
    return message.includes(' is invalid: ')
      ? [{ session, file, message, document: parseYamlDocuments(files.get(file) ?? '')[0] }]
      : [];
  });
}

function gvkOf({ apiVersion, kind }: Json): { group: string; version: string; kind: string } {
  const [version, group = ''] = apiVersion.split('/').reverse();
  return { group, version, kind };
}

/** Returns the output of `kubectl apply` for a rejected create. */
function formatRejection(document: Json): string {
  const info = builtInApiOf(baselineRelease).findByKind(gvkOf(document));
  if (!info) throw new Error(`no kind ${document.kind}`);
  const object = {
    ...decode(document, info.typeName, info.schema).value,
    apiVersion: document.apiVersion,
    kind: document.kind,
  };
  applySchemaDefaults(object, info.schema);
  const { logic } = info;
  if (info.namespaced) object.metadata.namespace ??= 'default';
  logic.applyDefaults?.(object);
  logic.prepareForCreate?.(object, { now: 0, user: 'kubernetes-admin' });
  const metadata = validateMetadata(object, {
    nameRule: logic.nameRule ?? 'dns1123subdomain',
    namespaced: info.namespaced,
  });
  const errors = [...new Set([...metadata, ...(logic.validate?.(object) ?? [])].map(formatFieldError))];
  const listed = errors.length === 1 ? errors[0] : errors.map((error) => `\n* ${error}`).join('');
  return `The ${document.kind} "${object.metadata.name}" is invalid: ${listed}`;
}

const sessions = [
  'errors/config-validation',
  'network/service-validation',
  'network/ingress',
  'network/network-policies',
  'storage/validation',
  'security/limit-range',
  'security/rbac-errors',
  'misc/crd-errors',
];
/** Files whose errors come from an expression compiler or from another module. */
const validatedElsewhere = ['pod-mount.yaml', 'pod-dup.yaml'];

describe.each(sessions)('%s', (session) => {
  test.each(recordedRejectionsOf(session).filter(({ file }) => !validatedElsewhere.includes(file)))(
    '$file',
    ({ document, message }) => {
      expect(formatRejection(document)).toBe(message);
    },
  );
});
