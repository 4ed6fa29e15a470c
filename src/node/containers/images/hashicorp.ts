// The Consul and Vault images, which start in development mode by default.
import { defineServerImage } from './server.ts';

const tags = /^(latest|[0-2](\.\d+){1,2}(-ent)?)$/;

export const consul = defineServerImage({
  repositories: {
    consul: { tags: /^(latest|1(\.\d+){1,2})$/, megabytes: 50 },
    'hashicorp/consul': { tags, megabytes: 60 },
  },
  system: 'alpine',
  program: 'consul',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['consul', 'agent', '-dev', '-client', '0.0.0.0'],
  takesWords: true,
  ports: [8300, 8301, 8500, 8600],
  mute: [8300, 8301, 8600],
  idle: [4, 45],
  log: () => ['==> Consul agent running!'],
  answer: ({ path, start }) =>
    path === '/v1/status/leader'
      ? `"${start.ip}:8300"`
      : path === '/'
        ? { status: 301, body: '', headers: { Location: '/ui/' } }
        : '{}',
});

export const vault = defineServerImage({
  repositories: {
    vault: { tags: /^(latest|1(\.\d+){1,2})$/, megabytes: 75 },
    'hashicorp/vault': { tags, megabytes: 160 },
  },
  system: 'alpine',
  program: 'vault',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['vault', 'server', '-dev'],
  takesWords: true,
  ports: [8200],
  idle: [4, 90],
  log: () => ['==> Vault server started! Log data will stream in below:'],
  answer: ({ path }) =>
    path === '/v1/sys/health'
      ? '{"initialized":true,"sealed":false,"standby":false}\n'
      : { status: 307, body: '', headers: { Location: '/ui/' } },
});
