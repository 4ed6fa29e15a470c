// Expands labs into the variants that the tests verify.
import { allLabVariants, declaredReleaseOf, type Lab } from '#practice/labs/index.ts';
import { selectableReleases } from '#releases/index.ts';
import { fullTier, type Tier } from '../../sampling.ts';

/** Returns a lab's variants, each with a test name, whether it is the first, and its tier: full, except for the first. */
export function labVariants(shape: Lab): [name: string, lab: Lab, first: boolean, tier: Tier][] {
  const labs = allLabVariants(shape);
  const named = labs.map((lab, i): [string, Lab] => [labs.length > 1 ? `${shape.id}, values ${i + 1}` : shape.id, lab]);
  return [...named, ...variantsOnOtherReleases(shape)].map(([name, lab], i) => [
    name,
    lab,
    i === 0,
    i === 0 ? {} : fullTier(name),
  ]);
}

/** A lab that takes version numbers from the release is also verified on the other releases, with its first values. */
function variantsOnOtherReleases(shape: Lab): [name: string, lab: Lab][] {
  if (!JSON.stringify(shape).includes('__K8S_')) return [];
  return selectableReleases
    .filter((release) => release !== declaredReleaseOf(shape))
    .map(({ name }) => [`${shape.id} on v${name}`, allLabVariants({ ...shape, kubernetes: name })[0] as Lab]);
}
