// Documentation examples for Secrets and ServiceAccount tokens.
import { encodeBase64 } from '#lib/formats/base64.ts';
import { mapValues } from '#lib/json.ts';
import {
  container,
  type DocsExamples,
  envFromKey,
  inNamespace,
  mounts,
  object,
  pod,
  readOnlyMount,
} from './builders.ts';

const secretFrom = (name: string, source: string, key: string) => envFromKey(name, 'secret', source, key);
const secret = (name: string, type: string, rest: object) => object('v1', 'Secret', name, { type, ...rest });
const tokenSecret = (name: string, account: string, rest: object = {}) =>
  secret(name, 'kubernetes.io/service-account-token', {
    metadata: { annotations: { 'kubernetes.io/service-account.name': account } },
    ...rest,
  });
const bootstrapToken = {
  'auth-extra-groups': 'system:bootstrappers:kubeadm:default-node-token',
  expiration: '2020-09-13T04:39:10Z',
  'token-id': '5emitj',
  'token-secret': 'kq4gihvszzgn1p0r',
  'usage-bootstrap-authentication': 'true',
  'usage-bootstrap-signing': 'true',
};
const bootstrapSecret = (contents: object) =>
  secret('bootstrap-token-5emitj', 'bootstrap.kubernetes.io/token', { ...inNamespace('kube-system'), ...contents });

export const secretExamples: DocsExamples = {
  'pods/inject/secret': object('v1', 'Secret', 'test-secret', {
    data: { username: 'bXktYXBw', password: 'Mzk1MjgkdmRnN0pi' },
  }),
  'pods/inject/secret-pod': pod(
    'secret-test-pod',
    [
      container('test-container', 'nginx', {
        volumeMounts: [{ name: 'secret-volume', mountPath: '/etc/secret-volume', readOnly: true }],
      }),
    ],
    {
      volumes: [{ name: 'secret-volume', secret: { secretName: 'test-secret' } }],
    },
  ),
  'pods/inject/pod-single-secret-env-variable': pod('env-single-secret', [
    container('envars-test-container', 'nginx', {
      env: [secretFrom('SECRET_USERNAME', 'backend-user', 'backend-username')],
    }),
  ]),
  'pods/inject/pod-multiple-secret-env-variable': pod('envvars-multiple-secrets', [
    container('envars-test-container', 'nginx', {
      env: [
        secretFrom('BACKEND_USERNAME', 'backend-user', 'backend-username'),
        secretFrom('DB_USERNAME', 'db-user', 'db-username'),
      ],
    }),
  ]),
  'pods/inject/pod-secret-envFrom': pod('envfrom-secret', [
    container('envars-test-container', 'nginx', { envFrom: [{ secretRef: { name: 'test-secret' } }] }),
  ]),

  'secret/basicauth-secret': secret('secret-basic-auth', 'kubernetes.io/basic-auth', {
    stringData: { username: 'admin', password: 't0p-Secret' },
  }),
  'secret/bootstrap-token-secret-literal': bootstrapSecret({ stringData: bootstrapToken }),
  'secret/bootstrap-token-secret-base64': bootstrapSecret({
    data: mapValues(bootstrapToken, (value) => encodeBase64(value)),
  }),
  'secret/dockercfg-secret': secret('secret-dockercfg', 'kubernetes.io/dockercfg', {
    data: { '.dockercfg': encodeBase64('{"auths":{"https://example/v1/":{"auth":"opensesame"}}}\n') },
  }),
  'secret/ssh-auth-secret': secret('secret-ssh-auth', 'kubernetes.io/ssh-auth', {
    data: { 'ssh-privatekey': encodeBase64('Pouring6%Emoticon%Scuba') },
  }),
  'secret/tls-auth-secret': secret('secret-tls', 'kubernetes.io/tls', {
    data: { 'tls.crt': 'REPLACE_WITH_BASE64_CERT', 'tls.key': 'REPLACE_WITH_BASE64_KEY' },
  }),
  'secret/serviceaccount-token-secret': tokenSecret('secret-sa-sample', 'sa-name', {
    data: { extra: encodeBase64('bar\n') },
  }),
  'secret/serviceaccount/mysecretname': tokenSecret('mysecretname', 'myserviceaccount'),
  'secret/dotfile-secret': [
    object('v1', 'Secret', 'dotfile-secret', { data: { '.secret-file': encodeBase64('value-2\r\n\r\n') } }),
    pod(
      'secret-dotfiles-pod',
      [
        container('dotfile-test-container', 'registry.k8s.io/busybox', {
          command: ['ls', '-l', '/etc/secret-volume'],
          volumeMounts: [readOnlyMount('secret-volume', '/etc/secret-volume')],
        }),
      ],
      { volumes: [{ name: 'secret-volume', secret: { secretName: 'dotfile-secret' } }] },
    ),
  ],
  'secret/optional-secret': pod(
    'mypod',
    [container('mypod', 'redis', { volumeMounts: [readOnlyMount('foo', '/etc/foo')] })],
    { volumes: [{ name: 'foo', secret: { secretName: 'mysecret', optional: true } }] },
  ),
  'pods/private-reg-pod': pod('private-reg', [container('private-reg-container', '<your-private-image>')], {
    imagePullSecrets: [{ name: 'regcred' }],
  }),
  'pods/pod-projected-svc-token': pod(
    'nginx',
    [container('nginx', 'nginx', mounts(['vault-token', '/var/run/secrets/tokens']))],
    {
      serviceAccountName: 'build-robot',
      volumes: [
        {
          name: 'vault-token',
          projected: {
            sources: [{ serviceAccountToken: { path: 'vault-token', expirationSeconds: 7200, audience: 'vault' } }],
          },
        },
      ],
    },
  ),
};
