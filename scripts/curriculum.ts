// Generates the curriculum of the generated tasks from labs/skills.yaml. The core cannot read that file, and the compiler
// checks the skill IDs of every goal against the result.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSkills } from '#app/content/labs.ts';

const skills = readSkills();
const rows = [...new Map(skills.map(({ competency, domain }) => [competency, domain]))].map(([competency, domain]) => [
  domain,
  competency,
  skills.filter((skill) => skill.competency === competency).map(({ id }) => id),
]);

writeFileSync(
  join(import.meta.dirname, '..', 'src', 'practice', 'families', 'curriculum.ts'),
  `// Generated from labs/skills.yaml by \`npx tsx scripts/curriculum.ts\`. Do not edit.
export const curriculum = ${JSON.stringify(rows)} as const;
`,
);
