// The Alpine Linux image.
import type { Image } from './image.ts';

export const alpine: Image = {
  repositories: {
    alpine: { tags: /^(latest|edge|[34](\.\d+){0,2})$/, megabytes: 3.8 },
    'lerndevops/alpine': { tags: /^(latest|ping)$/, megabytes: 3.8 },
  },
  system: 'alpine',
  command: ['/bin/sh'],
};
