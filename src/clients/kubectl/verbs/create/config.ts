// kubectl create configmap, secret generic, secret tls, secret docker-registry.
import { withErrorPrefix } from '#lib/errors.ts';
import { encodeBase64 } from '#lib/formats/base64.ts';
import type { Json } from '#lib/json.ts';
import { validateKeyPair } from '#lib/pki/keyPair.ts';
import { CommandError, type KubectlCall, type KubectlVerb } from '../../call.ts';
import { configMapHash, secretHash } from './hash.ts';
import { buildObjectMeta, defineCreateSubcommand } from './shared.ts';
import { addFileSources, collectKeyValueData, configMapData, type KeyValueData } from './sources.ts';

function appendHash(call: KubectlCall, object: Json, hash: (object: Json) => string): Json {
  return call.flags.bool('append-hash')
    ? { ...object, metadata: { ...object.metadata, name: `${object.metadata.name}-${hash(object)}` } }
    : object;
}

export const configmap: KubectlVerb = defineCreateSubcommand({
  command: 'create configmap',
  refusesEmptyName: true,
  failure: 'failed to create configmap: ',
  build(call, name) {
    const data = configMapData(collectKeyValueData(call, { kind: 'ConfigMap', name }), encodeBase64);
    const object = {
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: buildObjectMeta(call, name),
      ...data,
    };
    return appendHash(call, object, configMapHash);
  },
});

function secretOf(call: KubectlCall, name: string, type: string, data: KeyValueData): Json {
  const encoded = Object.fromEntries([...data].map(([key, bytes]) => [key, encodeBase64(bytes)]));
  const object = {
    kind: 'Secret',
    apiVersion: 'v1',
    metadata: buildObjectMeta(call, name),
    ...(data.size > 0 ? { data: encoded } : {}),
    ...(type ? { type } : {}),
  };
  return appendHash(call, object, secretHash);
}

const failure = 'failed to create secret ';

export const secretGeneric: KubectlVerb = defineCreateSubcommand({
  command: 'create secret generic',
  refusesEmptyName: true,
  failure,
  build: (call, name) =>
    secretOf(call, name, call.flags.string('type'), collectKeyValueData(call, { kind: 'Secret', name })),
});

function readFor(call: KubectlCall, path: string): string {
  return withErrorPrefix(`Cannot read file ${path}, `, () => call.environment.files.readFile(path), CommandError);
}

export const secretTls: KubectlVerb = defineCreateSubcommand({
  command: 'create secret tls',
  failure,
  check(call) {
    if (!call.flags.string('key') || !call.flags.string('cert'))
      throw new CommandError('key and cert must be specified');
  },
  build(call, name) {
    const certificate = readFor(call, call.flags.string('cert'));
    const key = readFor(call, call.flags.string('key'));
    const keyPairProblem = validateKeyPair(certificate, key);
    if (keyPairProblem !== undefined) throw new CommandError(keyPairProblem);
    const encode = new TextEncoder();
    return secretOf(
      call,
      name,
      'kubernetes.io/tls',
      new Map([
        ['tls.crt', encode.encode(certificate)],
        ['tls.key', encode.encode(key)],
      ]),
    );
  },
});

export const secretDockerRegistry: KubectlVerb = defineCreateSubcommand({
  command: 'create secret docker-registry',
  refusesEmptyName: true,
  failure,
  check({ flags }) {
    const complete =
      flags.string('docker-username') && flags.string('docker-password') && flags.string('docker-server');
    if (flags.list('from-file').length === 0 && !complete)
      throw new CommandError(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );
  },
  build(call, name) {
    const { flags } = call;
    const type = 'kubernetes.io/dockerconfigjson';
    const data: KeyValueData = new Map();
    addFileSources(call, data, { kind: 'Secret', name }, '.dockerconfigjson');
    if (data.size > 0) return secretOf(call, name, type, data);

    const username = flags.string('docker-username');
    const password = flags.string('docker-password');
    const email = flags.string('docker-email');
    const auth = Buffer.from(`${username}:${password}`).toString('base64');
    const config = {
      auths: { [flags.string('docker-server')]: { username, password, ...(email ? { email } : {}), auth } },
    };
    return secretOf(
      call,
      name,
      type,
      new Map([['.dockerconfigjson', new TextEncoder().encode(JSON.stringify(config))]]),
    );
  },
});
