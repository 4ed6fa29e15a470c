// The Alpine-based bash image.
import type { Image } from './image.ts';

export const bash: Image = {
  repositories: { bash: { tags: /^(latest|devel|[3-6](\.\d+){0,2})$/, distributions: ['alpine'], megabytes: 6 } },
  system: 'alpine',
  entrypoint: ['docker-entrypoint.sh'],
  command: ['bash'],
  takesWords: true,
  bash: true,
};
