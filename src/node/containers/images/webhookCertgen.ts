// kube-webhook-certgen: creates a webhook's serving certificate and patches the CA bundle into the webhook
// configurations.
import type { KubeObject } from '#kubernetes/apimachinery/object.ts';
import { ApiError } from '#kubernetes/apimachinery/status.ts';
import type { Client } from '#kubernetes/client/index.ts';
import { encodeBase64 } from '#lib/formats/base64.ts';
import { mapValues } from '#lib/json.ts';
import { parseArgvFlags } from '#linux/host/index.ts';
import { type ShellCommand, syncCommand } from '#linux/shell/index.ts';
import { worldOf } from '../shell/tools/common.ts';
import { generateSelfSignedCerts } from './certificates.ts';
import type { Image } from './image.ts';
import { createInClusterClient } from './kubectl/connect.ts';

/** Generates a CA and a certificate that it signs for the hosts, as base64-encoded Secret data. */
function generateSecretData(
  hosts: readonly string[],
  at: number,
  key: readonly (string | number)[],
): Record<string, string> {
  const secrets = generateSelfSignedCerts({
    authority: { CN: 'nil1', O: ['nil1'] },
    subject: { CN: 'nil2', O: ['nil2'] },
    hosts,
    at,
    key,
  });
  return mapValues(secrets, (text) => encodeBase64(text));
}

type Flags = ReadonlyMap<string, string>;

function patchWebhooks(client: Client, flags: Flags, caBundle: string | undefined): void {
  const name = flags.get('webhook-name') ?? '';
  for (const sort of ['validating', 'mutating']) {
    if (flags.get(`patch-${sort}`) === 'false') continue;
    const resource = `${sort}webhookconfigurations.admissionregistration.k8s.io`;
    client.update(resource, client.get(resource, name), (draft: KubeObject) => {
      for (const webhook of draft.webhooks ?? []) {
        webhook.clientConfig.caBundle = caBundle;
        if (flags.has('patch-failure-policy')) webhook.failurePolicy = flags.get('patch-failure-policy');
      }
    });
  }
}

const certgen: ShellCommand = syncCommand((call) => {
  const { args, err, env } = call;
  const world = worldOf(call);
  const log = (level: string, msg: string): number => {
    err.push(`${JSON.stringify({ level, msg, time: `${new Date(world.clock).toISOString().slice(0, 19)}Z` })}\n`);
    return level === 'fatal' ? 1 : 0;
  };
  const [subcommand = ''] = args;
  const flags = parseArgvFlags(args);
  const client = createInClusterClient(world, env, 'kube-webhook-certgen');
  if (!client) return log('fatal', 'error building kubernetes config');

  const namespace = flags.get('namespace') ?? '';
  const name = flags.get('secret-name') ?? '';
  try {
    const known = client.find('secrets', name, namespace);
    if (subcommand === 'patch') {
      if (!known) return log('fatal', `no secret with '${name}' in '${namespace}'`);
      patchWebhooks(client, flags, known.data?.ca);
      return log('info', 'Patched hook(s)');
    }
    if (known) return log('info', 'secret already exists');
    client.create('secrets', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace },
      data: generateSecretData((flags.get('host') ?? '').split(','), world.clock, world.start.key),
    });
    return log('info', 'creating new secret');
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return log('fatal', error.message);
  }
});

export const webhookCertgen: Image = {
  repositories: {
    'registry.k8s.io/ingress-nginx/kube-webhook-certgen': { tags: /^(v1\.\d+(\.\d+)?|v\d{8}-[\w.-]+)$/, megabytes: 20 },
    'jettech/kube-webhook-certgen': { tags: /^v1\.\d\.\d$/, megabytes: 18 },
  },
  system: 'scratch',
  entrypoint: ['/kube-webhook-certgen'],
  commands: { '/kube-webhook-certgen': certgen },
};
