// The Argo CD image, which contains one program per Argo CD component.
import { generateSelfSignedCerts } from './certificates.ts';
import { type ProgramFactory, releaseTags } from './image.ts';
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

const createPlainProgram = (name: string, port: number): ProgramFactory =>
  createServerProgram({
    ports: [port],
    ...(name === 'argocd-application-controller' ? { component: name } : {}),
    log: ({ at }) => [`time="${formatIsoTime(at + 100)}" level=info msg="${name} is listening on :${port}"`],
    answer: () => '<!doctype html><html lang="en"><head><title>Argo CD</title></head></html>',
  });

/** argocd-server accepts both HTTP and TLS on its port, with a self-signed certificate. */
const withTls =
  (run: ProgramFactory): ProgramFactory =>
  (start) => {
    const program = run(start);
    const subject = { CN: 'argocd-server', O: ['Argo CD'] };
    const options = {
      authority: subject,
      subject,
      hosts: ['localhost', 'argocd-server'],
      at: start.at,
      key: start.key,
    };
    return {
      ...program,
      ports: program.ports.map((port) => ({ ...port, tls: true })),
      converse: (_port, _at, { method }) =>
        method === 'tls' ? { status: 200, body: generateSelfSignedCerts(options).cert } : { status: 0, body: '' },
    };
  };

const createProgram = (name: string, port: number): ProgramFactory =>
  name === 'argocd-server' ? withTls(createPlainProgram(name, port)) : createPlainProgram(name, port);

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
