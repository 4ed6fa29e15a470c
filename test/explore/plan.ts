import { parseGeneratedId } from '#practice/families/id.ts';
import { Choices } from '../practice/diagnosis/mutation/random.ts';
import { seedOfGenerated, toTaskId } from '../tasks/catalog.ts';
import type { Property, PropertyCase } from './property.ts';

const seedLimit = 1_000_000;

const listFiniteSeeds = ({ ignoresSeed, listSeeds }: Property, subject: string): readonly number[] | undefined =>
  ignoresSeed ? [0] : listSeeds?.(subject);

/** Yields each case at most once. One in five returns to a subject that has had a fault, and the others take turns. */
function* drawCasesOf(
  property: Property,
  regressions: readonly PropertyCase[],
  choices: Choices,
): Generator<PropertyCase> {
  const subjects = choices.shuffle(property.listSubjects());
  const suspects = subjects.filter((subject) => regressions.some((each) => each.subject === subject));
  const seeds = new Map<string, Iterator<number>>();

  function* drawSeeds(subject: string): Generator<number> {
    const isEndless = property.hasEndlessSeeds?.(subject);
    const finite = isEndless ? undefined : listFiniteSeeds(property, subject);
    if (finite) yield* choices.shuffle(finite);
    // The step is prime, so no seed returns.
    else for (let seed = choices.below(seedLimit); ; seed = (seed + 7919) % seedLimit) yield seed;
  }

  while (subjects.length > 0) {
    const isSuspect = suspects.length > 0 && choices.oneIn(5);
    const subject = isSuspect ? suspects[choices.below(suspects.length)]! : subjects.shift()!;
    if (!seeds.has(subject)) seeds.set(subject, drawSeeds(subject));

    const { done, value: seed } = seeds.get(subject)!.next();
    if (done) continue;
    if (!isSuspect) subjects.push(subject);
    yield { property: property.name, subject, seed };
  }
}

/** Draws cases that take about `seconds` together. A property gets more of the time for each fault that it has found. */
export function drawCases(
  properties: readonly Property[],
  regressions: readonly PropertyCase[],
  seed: number,
  seconds: number,
): PropertyCase[] {
  const choices = new Choices(seed);
  const queue = choices.shuffle(properties).map((property) => {
    const weight = Math.sqrt(1 + regressions.filter((each) => each.property === property.name).length);
    const interval = property.seconds / weight;
    const source = drawCasesOf(property, regressions, choices);
    return { property, source, interval, due: (interval * choices.below(100)) / 100 };
  });

  const cases: PropertyCase[] = [];
  for (let planned = 0; planned < seconds && queue.length > 0;) {
    const next = queue.reduce((a, b) => (b.due < a.due ? b : a));
    const { done, value } = next.source.next();
    if (done) {
      queue.splice(queue.indexOf(next), 1);
      continue;
    }

    cases.push(value);
    next.due += next.interval;
    planned += next.property.seconds;
  }
  return cases;
}

/** Lists every variant and property of a task. The ID can also be that of a family, or of one generated task. */
export function listCasesOf(properties: readonly Property[], id: string, seed: number): PropertyCase[] {
  const generated = parseGeneratedId(id);
  const prefix = `${toTaskId(id)}/`;
  return properties.flatMap(({ name, listSubjects, listSeeds = () => [seed] }) =>
    listSubjects()
      .filter((subject) => `${subject}/`.startsWith(prefix))
      .flatMap((subject) =>
        (generated ? [seedOfGenerated(generated)] : listSeeds(subject)).map((each) => ({
          property: name,
          subject,
          seed: each,
        })),
      ),
  );
}

const quote = (word: string): string => (/^[\w/.-]+$/.test(word) ? word : `"${word}"`);

export const formatRepeatCommand = ({ property, subject, seed, kubernetes }: PropertyCase): string =>
  `npm run explore -- ${quote(subject)} --property ${property} --seed ${seed}${kubernetes ? ` --kubernetes ${kubernetes}` : ''}`;
