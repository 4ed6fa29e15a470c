// A generated NetworkPolicy task limited the score for any excess of traffic. That limit now applies only to harm.
import { mapValues } from '#lib/json.ts';
import type { Lab } from '#practice/labs/index.ts';
import type { Migration } from '../savedKinds.ts';

function limitOnlyHarm(lab: Lab): Lab {
  if (lab.source || !lab.id.startsWith('gen-network-policy-')) return lab;

  const checks = lab.checks.map((check) => {
    const { maxPoints, ...rest } = check;
    return check.id === 'denied' && maxPoints !== undefined ? { ...rest, maxPointsIfHarmful: maxPoints } : check;
  });
  return { ...lab, checks };
}

export const limitOnlyHarmfulTraffic: Migration = { labs: (labs) => mapValues(labs, limitOnlyHarm) };
