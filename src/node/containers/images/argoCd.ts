// The Argo CD image, which contains one program per Argo CD component.
import { releaseTags } from './image.ts';
import { createServerProgram, defineServerImage } from './server.ts';
import { formatIsoTime } from './timestamps.ts';

/** The listening port of each program. */
const ports = {
  'argocd-application-controller': 8082,
  'argocd-applicationset-controller': 8080,
  'argocd-notifications': 9001,
  'argocd-repo-server': 8081,
  'argocd-server': 8080,
};

const createProgram = (name: string, port: number) =>
  createServerProgram({
    ports: [port],
    ...(name === 'argocd-application-controller' ? { component: name } : {}),
    log: ({ at }) => [`time="${formatIsoTime(at + 100)}" level=info msg="${name} is listening on :${port}"`],
    answer: () => '<!doctype html><html lang="en"><head><title>Argo CD</title></head></html>',
  });

const programs = Object.fromEntries(
  Object.entries(ports).flatMap(([name, port]) =>
    [name, `/usr/local/bin/${name}`].map((program) => [program, createProgram(name, port)]),
  ),
);

export const argoCd = defineServerImage({
  repositories: { 'quay.io/argoproj/argocd': { tags: releaseTags, megabytes: 170 } },
  system: 'debian',
  bash: true,
  program: 'argocd',
  entrypoint: [],
  command: ['argocd-server'],
  user: 999,
  userName: 'argocd',
  programs,
  idle: [4, 60],
});

/** The identity provider that Argo CD bundles. */
export const dex = defineServerImage({
  repositories: { 'ghcr.io/dexidp/dex': { tags: releaseTags, megabytes: 40 } },
  system: 'alpine',
  program: 'dex',
  user: 1001,
  ports: [5556],
  idle: [1, 20],
  answer: ({ path }) => (path === '/healthz' ? 'Health check passed' : { status: 404, body: '404 page not found\n' }),
});
