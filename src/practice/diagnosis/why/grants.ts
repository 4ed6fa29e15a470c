// A task grades a role and its binding separately, so neither check has a request that `why` could follow.
import { listRequiredAccess } from '../../labs/checks/authz.ts';
import type { CheckSpec } from '../../labs/checks/kind.ts';
import type { Lab } from '../../labs/index.ts';
import { followChain } from '../../why/index.ts';
import type { Chain, WhyContext } from '../../why/types.ts';
import { gradesRole, isAuthz } from './awaited.ts';

/** The requests that a role of the task must allow, with the subject and the namespace that its constraints tolerate. */
function listGrantedAccess({ checks }: Lab) {
  const specs = checks.filter(isAuthz);
  const rules = specs.flatMap(({ role }) => role?.grants ?? []);
  const isRequired = (verb: string, resource: string): boolean =>
    rules.some(({ verbs, resources }) => verbs?.includes(verb) && resources?.includes(resource));

  return specs.flatMap((spec) => {
    const own = [...(spec.mayGain ?? []), ...(spec.mayHave ?? [])].filter(({ user, group }) => !user && !group);
    const allow = own.flatMap(({ verbs = [], resources = [], ...scope }) =>
      resources.map((each) => ({ ...scope, resources: [each], verbs: verbs.filter((verb) => isRequired(verb, each)) })),
    );
    return listRequiredAccess({ ...spec, allow });
  });
}

/** Yields the causes in a role for the check of a role, and the others for the check of a binding. */
export function* askAboutGrant(spec: CheckSpec, lab: Lab, context: WhyContext): Generator<Chain> {
  for (const attributes of listGrantedAccess(lab)) {
    const chain = followChain({ about: 'access', attributes }, context);
    const [first] = chain.cause?.where ?? [];
    const isInRole = first !== undefined && 'kind' in first && ['Role', 'ClusterRole'].includes(first.kind);
    if (isInRole === gradesRole(spec)) yield chain;
  }
}
