// Tests the images in public registries: which ones exist, and that each starts with its default command.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Image } from '#node/containers/images/image.ts';
import * as images from '#node/containers/images/index.ts';
import { isStartFailure, lookUpImage, resolveContainerCommand, startProgram } from '#node/containers/index.ts';

const canBePulled = (name: string): boolean => 'digest' in lookUpImage(name);

test('99% of the image references in exercise books can be pulled', () => {
  const lines = readFileSync(new URL('mentions.txt', import.meta.url), 'utf8').matchAll(/^(\d+) (\S+)$/gm);
  const mentions = [...lines].map(([, count, name = '']) => ({ count: Number(count), name }));
  const sum = (of: typeof mentions): number => of.reduce((all, { count }) => all + count, 0);
  expect(sum(mentions)).toBeGreaterThan(8000);
  expect(sum(mentions.filter(({ name }) => canBePulled(name))) / sum(mentions)).toBeGreaterThanOrEqual(0.99);
});

describe('image lookup across registries', () => {
  test.each([
    'nginx',
    'docker.io/nginx',
    'docker.io/library/nginx:1.29',
    'public.ecr.aws/docker/library/nginx',
    'public.ecr.aws/nginx/nginx:1.27',
    'mirror.gcr.io/library/nginx',
    'k8s.gcr.io/pause:3.9',
    'gcr.io/google_containers/pause:3.1',
    'quay.io/prometheus/prometheus',
    'nginx:1.30',
    'nginx:1.31.2-alpine3.23-slim',
    'nginx:alpine-slim',
    'nginx:trixie',
    'nginxinc/nginx-unprivileged:1.27-alpine3.21',
    'busybox:1.40',
    'postgres:19-forky',
    'redis:9-alpine',
    'node:24-bookworm-slim',
    'memcached:1.6-trixie',
    'rancher/kubectl:v1.38.0',
  ])('%s', (name) => expect(canBePulled(name)).toBe(true));

  test.each(['nginx:1.92', 'nginx:1.29-alpne', 'nginx:1.99-alpine3.21', 'busybox:1.63', 'mysql:8-alpine', 'redis:99'])(
    'has no tag %s',
    (name) => expect(canBePulled(name)).toBe(false),
  );

  test.each(['nginx:1.99', 'nginx:latst', 'bitnami/kubectl:1.29', 'registry.k8s.io/httpd', 'myapp:1.0'])(
    'does not find %s',
    (name) => {
      expect(lookUpImage(name)).toMatchObject({ error: expect.stringMatching(/: not found$|pull access denied/) });
    },
  );
});

/** Some images do not start without these environment variables. */
const requiredEnv = { POSTGRES_PASSWORD: 'x', MYSQL_ROOT_PASSWORD: 'x', ECHO_TEXT: 'x' };

/** An OCI artifact can be mounted as a volume, but not run. */
const runnableImages = (Object.entries(images) as [string, Image][]).filter(([name]) => name !== 'crioArtifact');

test.each(runnableImages)('%s starts with its default command', (_, image) => {
  for (const [repository, { tags }] of Object.entries(image.repositories)) {
    const tag = [
      'latest',
      '1.0.0',
      '1.0',
      'v1.36.2',
      '3.9',
      '1.27',
      'v1.0.0',
      'v0.27.4',
      'v1.8.0-flannel1',
      'v0.0.32',
    ].find((each) => tags.test(each));
    const name = tag === undefined ? repository : `${repository}:${tag}`;
    const { argv } = resolveContainerCommand(name, undefined, undefined);
    const started = startProgram({
      image: name,
      argv,
      env: requiredEnv,
      at: 0,
      hostname: 'p',
      ip: '10.244.1.2',
      file: () => undefined,
      key: ['k'],
    });
    expect(isStartFailure(started) ? started.startError : 'started').toBe('started');
  }
});
