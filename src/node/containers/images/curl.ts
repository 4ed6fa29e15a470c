// Images that provide curl.
import type { Image } from './image.ts';

export const curl: Image = {
  repositories: { 'curlimages/curl': { tags: /^(latest|[7-9]\.\d+\.\d+)$/, megabytes: 9.5 } },
  system: 'alpine',
  entrypoint: ['/entrypoint.sh'],
  command: ['curl'],
  takesWords: true,
  has: ['curl'],
  user: 100,
  userName: 'curl_user',
};

/** The entrypoint is curl itself, so running a shell requires `--entrypoint` or a `command` in the Pod spec. */
export const alpineCurl: Image = {
  ...curl,
  repositories: {
    'alpine/curl': { tags: /^(latest|3\.14|[7-9]\.\d+\.\d+)$/, megabytes: 5.5 },
    'byrnedo/alpine-curl': { tags: /^(latest|0\.1\.\d)$/, megabytes: 3 },
  },
  entrypoint: ['/usr/bin/curl'],
  command: [],
  user: 0,
  userName: undefined,
};

/** A curl image whose default command is a shell. */
export const curlShell: Image = {
  ...curl,
  repositories: { 'tutum/curl': { tags: /^(latest|alpine|trusty)$/, megabytes: 80 } },
  entrypoint: [],
  command: ['bash'],
  bash: true,
  user: 0,
  userName: undefined,
};
