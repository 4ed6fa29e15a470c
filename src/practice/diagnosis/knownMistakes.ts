// Reads the descriptions of a lab's `wrong` and `also` scripts.
import type { Lab } from '../labs/index.ts';

/** Separates the comment at the start of each script from its commands. Omits scripts that are not for learners. */
export const describeScripts = (scripts: Lab['wrong']): { description: string; script: string }[] =>
  Object.values(scripts).flatMap((text) => {
    const [, comment, script = ''] = /^((?:#[^\n]*\n)+)(.*)$/s.exec(text.replace(/^#!.*\n/, '')) ?? [];
    if (!comment || comment.startsWith('# Proof only:')) return [];
    return [{ description: comment.replace(/(^#|\n#?| )+/g, ' ').trim(), script }];
  });
